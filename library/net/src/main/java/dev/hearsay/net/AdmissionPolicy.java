package dev.hearsay.net;

import dev.hearsay.api.Admission;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.Address;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.runtime.Traffic;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may become a member: first by the node's {@link Confinement} and rules, then by the application's
 * {@link Admission}. It logs refusals. The application is called in the middle of a turn, so its exception counts as a
 * refusal.
 */
final class AdmissionPolicy implements AdmissionCheck {
    private static final Logger log = LoggerFactory.getLogger(AdmissionPolicy.class);

    private final String node;
    private final Confinement confinement;
    private final AdmissionCheck rules;
    private final Traffic traffic;
    private final LogLimit refusedMembers = new LogLimit();
    private final LogLimit refusedMerges = new LogLimit();
    private final LogLimit failures = new LogLimit();

    AdmissionPolicy(NodeSettings settings, Traffic traffic) {
        Admission application = settings.admission;
        this.node = settings.name;
        this.confinement = settings.confinement;
        this.rules = application == null ? settings.rules : settings.rules.followedBy(new Vetoes(application));
        this.traffic = traffic;
    }

    @Override
    public @Nullable String refuse(MemberClaim claim) {
        String reason = confinement.allows(claim.address()) ? rules.refuse(claim) : beyondLoopback(claim);
        if (reason != null && refusedMembers.pass(System.nanoTime())) {
            log.warn(
                    "member '{}' does not admit the member at {}: {}{}",
                    node,
                    claim.address(),
                    reason,
                    refusedMembers.takeHeldBack());
        }
        return reason;
    }

    @Override
    public @Nullable String refuseMerge(List<MemberClaim> claims) {
        // One member elsewhere is enough, because it could never reach this one.
        String reason = claims.stream()
                .filter(claim -> claim.state().live() && !confinement.allows(claim.address()))
                .findFirst()
                .map(AdmissionPolicy::beyondLoopback)
                .orElseGet(() -> rules.refuseMerge(claims));
        if (reason != null && refusedMerges.pass(System.nanoTime())) {
            log.warn(
                    "member '{}' does not merge with {} members: {}{}",
                    node,
                    claims.size(),
                    reason,
                    refusedMerges.takeHeldBack());
        }
        return reason;
    }

    @Override
    public boolean reaches(Address address) {
        return confinement.allows(address) && rules.reaches(address);
    }

    private static String beyondLoopback(MemberClaim claim) {
        return Confinement.refusal("the member at " + claim.address());
    }

    /** Asks the application. */
    private final class Vetoes implements AdmissionCheck {
        private final Admission application;

        Vetoes(Admission application) {
            this.application = application;
        }

        @Override
        public @Nullable String refuse(MemberClaim claim) {
            return ask(() -> application.refuse(shown(claim)));
        }

        @Override
        public @Nullable String refuseMerge(List<MemberClaim> claims) {
            List<ClusterMember> members = claims.stream().map(Vetoes::shown).toList();
            return ask(() -> application.refuseMerge(members));
        }

        private @Nullable String ask(Supplier<Optional<String>> question) {
            try {
                return question.get().orElse(null);
            } catch (RuntimeException | Error e) {
                traffic.count(Traffic.Kind.VETOES_FAILED);
                if (failures.pass(System.nanoTime())) {
                    log.error(
                            "the application of member '{}' failed to decide about another member, which is refused{}",
                            node,
                            failures.takeHeldBack(),
                            e);
                }
                return "it could not be decided";
            }
        }

        private static ClusterMember shown(MemberClaim claim) {
            return ApiConversion.toApi(new Member(claim, false, 0));
        }
    }
}
