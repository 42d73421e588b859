package dev.hearsay.api.lease;

/**
 * Who holds a lease or a claimed name.
 *
 * @param name what is held
 * @param member who holds it
 * @param token the holder's fencing token; the names of one claim share it
 * @param agreed for a lease, the voters that report it; for a claim, see {@link Claim#agreed}
 */
public record Holder(String name, String member, long token, int agreed) {}
