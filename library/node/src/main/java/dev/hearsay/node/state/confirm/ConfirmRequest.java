package dev.hearsay.node.state.confirm;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Onward;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks a member to merge and store entries.
 *
 * @param member who is asked. Any other receiver forwards the request to that member
 * @param confirmers the sender's {@link Confirmers#digest}, if the sender has to hear of members that it lacks; otherwise 0
 * @param wanted a map's key whose version the reply must carry; null for none
 * @param onward what the member does with the entries
 */
record ConfirmRequest(
        String member, long confirmers, @Nullable EntryId wanted, List<Entry> entries, Onward onward) {}
