package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.router.IdFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The default ids of one implementation. A topic recognizes them, and still translates for neighbors of the others.
 *
 * @param ids the preset that computes them
 * @param format how they are spelled
 */
record AuthorIds(MessageIds ids, IdFormat format) {
    private static final List<AuthorIds> PRESETS = List.of(
            new AuthorIds(MessageIds.GO, IdFormat.GO),
            new AuthorIds(MessageIds.JAVASCRIPT, IdFormat.JAVASCRIPT),
            new AuthorIds(MessageIds.RUST, IdFormat.RUST));

    /** Returns null unless the function is one of these presets. */
    static @Nullable AuthorIds recognize(@Nullable MessageIds ids) {
        for (AuthorIds preset : PRESETS) {
            if (preset.ids.equals(ids)) {
                return preset;
            }
        }
        return null;
    }
}
