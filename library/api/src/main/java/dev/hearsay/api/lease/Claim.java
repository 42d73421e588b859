package dev.hearsay.api.lease;

import java.util.List;

/**
 * Names that the live members have given to this member. <b>Members that take this one for failed give them to another</b>,
 * as in a network partition or a long pause. When the two holders meet, the claim with the lower token ends.
 *
 * <p>Tokens rise among members that stay in touch. Across a network partition they follow the wall clocks, and may be
 * equal.
 */
public interface Claim extends Grant {
    /** Returns the names in order. Immutable. */
    List<String> names();

    /** Returns how many members agreed, this one included. Fewer than usual suggests a network partition. */
    int agreed();
}
