package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import dev.hearsay.core.Identity;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configured rules for members' addresses and names. An application's vetoes may follow, and see only what the
 * rules let pass.
 *
 * <p>The allow-list is about the addresses that members announce, as in memberlist; it filters no packets. Beyond
 * memberlist, a packet cannot make this node send to an address outside the list. Immutable.
 *
 * @param allowed where members may live; null for anywhere (memberlist {@code CIDRsAllowed})
 * @param validateNames whether a name has to consist of 1 to {@value #MAX_NAME_LENGTH} of {@code A-Z a-z 0-9 - .}
 *     (Serf {@code ValidateNodeNames})
 * @param next decides about what these rules let pass
 */
public record AdmissionRules(@Nullable AllowList allowed, boolean validateNames, AdmissionCheck next)
        implements AdmissionCheck {
    /** Most characters of a name that is validated (Serf {@code MaxNodeNameLength}). */
    public static final int MAX_NAME_LENGTH = 128;

    /** Admits any member from any address. */
    public static final AdmissionRules NONE = new AdmissionRules(null, false);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9.-]{1," + MAX_NAME_LENGTH + "}");

    /** Makes rules that no others follow. */
    public AdmissionRules(@Nullable AllowList allowed, boolean validateNames) {
        this(allowed, validateNames, ANYBODY);
    }

    /** Returns these rules, followed by others. */
    public AdmissionRules followedBy(AdmissionCheck others) {
        return new AdmissionRules(allowed, validateNames, others);
    }

    /**
     * Checks that this node obeys its own rules. Other members with the same rules would otherwise never list it.
     *
     * @throws IllegalArgumentException naming the setting, the value and the rule
     */
    public void check(Identity self) {
        if (allowed != null && !allowed.contains(self.address())) {
            throw new IllegalArgumentException("allowed networks are [" + allowed
                    + "]: one must contain this member's own address "
                    + self.address().host()
                    + ", the one it listens on or advertises");
        }
        if (validateNames && !NAME.matcher(self.name()).matches()) {
            throw new IllegalArgumentException("name '" + self.name() + "' is refused because names are validated: it "
                    + "must consist of 1 to " + MAX_NAME_LENGTH + " of A-Z, a-z, 0-9, '-' and '.'");
        }
    }

    @Override
    public @Nullable String refuse(MemberClaim claim) {
        String broken = broken(claim);
        return broken != null ? broken : next.refuse(claim);
    }

    /**
     * Refuses a join in which every live member breaks the rules, so that a newcomer with a bad name or address hears
     * why. Otherwise the following rules decide, and members are checked one by one.
     */
    @Override
    public @Nullable String refuseMerge(List<MemberClaim> claims) {
        String first = null;
        for (MemberClaim claim : claims) {
            if (claim.state().live()) {
                String broken = broken(claim);
                if (broken == null) {
                    return next.refuseMerge(claims);
                }
                first = first == null ? broken : first;
            }
        }
        return first == null ? next.refuseMerge(claims) : first;
    }

    @Override
    public boolean reaches(Address address) {
        return (allowed == null || allowed.contains(address)) && next.reaches(address);
    }

    /**
     * Returns the rule that a claim breaks, or null. The text goes to strangers, so it does not reveal the allowed
     * networks.
     */
    private @Nullable String broken(MemberClaim claim) {
        if (validateNames && !NAME.matcher(claim.node()).matches()) {
            return "the name '" + printable(claim.node()) + "' must consist of 1 to " + MAX_NAME_LENGTH
                    + " of A-Z, a-z, 0-9, '-' and '.'";
        }
        if (allowed != null && !allowed.contains(claim.address())) {
            return "the address " + claim.address().host() + " of '" + printable(claim.node())
                    + "' is in no allowed network";
        }
        return null;
    }

    /** Masks control characters, because a stranger chose the name and it will appear in a log. */
    private static String printable(String name) {
        return name.replaceAll("\\p{Cntrl}", "?");
    }
}
