package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One line of a push/pull: what the sender believes of a member.
 *
 * @param node name of the member
 * @param incarnation 0 to 2^32 - 1
 * @param address where the member listens
 * @param meta the member's metadata, at most 512 bytes
 * @param versions the protocol versions it speaks
 * @param state what the sender believes
 */
public record MemberClaim(
        String node, long incarnation, Address address, Bytes meta, Versions versions, MemberState state) {
    // Written out, because linking a record's own methods costs a new JVM dozens of generated classes.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MemberClaim that
                && node.equals(that.node)
                && incarnation == that.incarnation
                && address.equals(that.address)
                && meta.equals(that.meta)
                && versions.equals(that.versions)
                && state == that.state;
    }

    @Override
    public int hashCode() {
        return Objects.hash(node, incarnation, address, meta, versions, state);
    }
}
