package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a {@link ConfirmRequest}.
 *
 * @param members the names in the sender's {@link Confirmers}, if the request had another digest
 * @param entries the sender's version of the wanted key, if it has one
 * @param spreads whether the sender spreads the request's entries in the writer's place
 */
record ConfirmReply(Standing standing, List<String> members, List<Entry> entries, boolean spreads) {
    static ConfirmReply of(Standing standing) {
        return of(standing, null);
    }

    static ConfirmReply of(Standing standing, @Nullable Entry version) {
        return new ConfirmReply(standing, List.of(), version == null ? List.of() : List.of(version), false);
    }
}
