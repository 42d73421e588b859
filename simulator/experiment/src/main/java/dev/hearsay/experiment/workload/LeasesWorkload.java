package dev.hearsay.experiment.workload;

import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Every process competes for one lease and one claim, holds each for a while, and competes again. The checker demands that
 *
 * <ul>
 *   <li>the lease never has two holders, and each has a higher token than the last, unless a wall clock was set;
 *   <li>in the end it has a holder, and gets another after a release, if a majority of the voters runs;
 *   <li>a stray never gets the lease;
 *   <li>the claim has one holder and rising tokens among members that list each other;
 *   <li>in the end, all members list the claim's one holder.
 * </ul>
 */
public final class LeasesWorkload implements WorkloadType {
    private static final String NAME = "job";

    /** The time that a grant may take without a fault. */
    private static final Duration NEXT_GRANT = Duration.ofMinutes(1);

    /**
     * The keys of a scenario file.
     *
     * @param voters how many of the first machines vote
     * @param hold the longest that a holder keeps its name
     * @param maxTermSeconds the longest term that a process chooses
     * @param strays how many of the last machines that do not vote have a typo in their voters
     * @param cooldowns whether to run the {@link CooldownChecks}
     */
    record Settings(int voters, Duration hold, int maxTermSeconds, int strays, boolean cooldowns) implements Plan {
        @Override
        public boolean isStray(int machine, int machines) {
            return machine >= Math.max(voters, machines - strays);
        }

        @Override
        public Duration maxLeaseTerm() {
            return Duration.ofSeconds(maxTermSeconds);
        }

        @Override
        public WorkloadRun begin(Stage stage) {
            return new Run(stage, this);
        }

        @Override
        public int voters(int machines) {
            return Math.min(voters, machines);
        }
    }

    @Override
    public String key() {
        return "leases";
    }

    @Override
    public Plan read(Keys keys) {
        return new Settings(
                keys.count("voters", 3, 1, 9),
                keys.duration("hold", Duration.ofSeconds(10)),
                keys.count("max_term_seconds", 5, 5, 300),
                keys.count("strays", 0, 0, 9),
                keys.flag("cooldowns", false));
    }

    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.CUT, Kind.PAUSE, Kind.CRASH, Kind.CLOCK);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of(
                "voters",
                dice.pick("3", "3", "3", "5"),
                "hold",
                dice.millis(1000, 60_000),
                "max_term_seconds",
                dice.pick("5", "5", "12", "30"),
                "strays",
                dice.pick("0", "0", "1"),
                "cooldowns",
                "true");
    }

    private record Holding<G extends Grant>(Instance instance, G grant, Duration grantedAfter) {
        boolean lasts() {
            return instance.isUp() && grant.isHeld();
        }
    }

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final Settings settings;
        private final CooldownChecks cooldowns;
        private final List<Holding<Lease>> leases = new ArrayList<>();
        private final List<Holding<Claim>> claims = new ArrayList<>();
        private long leaseToken;

        /** The highest wall clock with which a voter has started, in milliseconds. Tokens resume from there. */
        private long latestVotersStart;

        private Duration leaseGranted = Duration.ZERO;
        private @Nullable Holding<Claim> lastClaim;

        Run(Stage stage, Settings settings) {
            this.stage = stage;
            this.settings = settings;
            this.cooldowns = new CooldownChecks(stage, settings);
        }

        @Override
        public void started(Instance instance) {
            cooldowns.started(instance);
            if (instance.machine() < settings.voters(stage.machines())) {
                latestVotersStart = Math.max(latestVotersStart, instance.clock().millis());
            }
            instance.scheduler().execute(() -> {
                competeForLease(instance);
                competeForClaim(instance);
            });
        }

        private void competeForLease(Instance instance) {
            Duration term = instance.machine() % 2 == 0 ? settings.maxLeaseTerm() : Leases.TERM;
            var _ = instance.cluster()
                    .leases()
                    .withTerm(term)
                    .hold(NAME)
                    .thenAccept(lease -> instance.scheduler().execute(() -> {
                        onLease(instance, lease);
                        keep(instance, lease, () -> competeForLease(instance));
                    }));
        }

        private void competeForClaim(Instance instance) {
            var _ = instance.cluster()
                    .leases()
                    .claim(List.of(NAME))
                    .thenAccept(claim -> instance.scheduler().execute(() -> {
                        onClaim(instance, claim);
                        keep(instance, claim, () -> competeForClaim(instance));
                    }));
        }

        /** After the work has ended, the last holders stay. */
        private void keep(Instance instance, Grant grant, Runnable again) {
            var _ = grant.ended()
                    .thenRun(() -> instance.scheduler().execute(() -> {
                        if (instance.phase() == Instance.Phase.RUNNING) {
                            again.run();
                        }
                    }));
            Runnable release = () -> {
                if (stage.working()) {
                    grant.release();
                }
            };
            long millis = stage.dice().spread(1, Math.max(1, settings.hold.toMillis()));
            var _ = instance.scheduler().schedule(release, millis, TimeUnit.MILLISECONDS);
        }

        private void onLease(Instance instance, Lease lease) {
            if (settings.isStray(instance.machine(), stage.machines())) {
                throw stage.violation(instance, "it has got the lease with a wrong list of voters");
            }
            // A slow executor may deliver a lease that has already ended.
            if (!lease.isHeld()) {
                return;
            }
            leases.removeIf(holding -> !holding.lasts());
            stage.checks(Promise.LEASE_EXCLUSIVE);
            if (!leases.isEmpty()) {
                throw stage.violation(instance, "it has got the lease that " + leases.get(0).instance + " holds");
            }
            if (stage.owes(Promise.TOKEN_RISES, votersClockWasSet()) && lease.token() <= leaseToken) {
                throw stage.violation(instance, "its lease has the token " + lease.token() + " after " + leaseToken);
            }
            leaseToken = lease.token();
            leaseGranted = Conditions.causeOfCallback(stage, instance);
            leases.add(new Holding<>(instance, lease, leaseGranted));
        }

        /** A voter that restarts forgets the last token, and relies on its wall clock until the next grant. */
        private Excuse votersClockWasSet() {
            return Excuse.WRONG_CLOCK.when(stage.disturbedSince(
                    leaseGranted.minus(settings.maxLeaseTerm()),
                    start -> start.kind() == Kind.START
                            && start.machines().get(0) < settings.voters(stage.machines())
                            && stage.disturbances().stream()
                                    .anyMatch(clock -> clock.kind() == Kind.CLOCK
                                            && clock.machines().containsAll(start.machines())
                                            && clock.from().compareTo(start.from()) <= 0)));
        }

        @Override
        public void probe() {
            checkHeld();
            leases.stream().filter(Holding::lasts).toList().forEach(holding -> holding.grant.release());
            stage.after(NEXT_GRANT, this::checkHeld);
        }

        private void checkHeld() {
            int voters = settings.voters(stage.machines());
            List<Instance> voting = stage.instances().stream()
                    .filter(instance -> instance.machine() < voters)
                    .toList();
            Excuse excuse = Excuse.ENDED
                    .when(voting.size() <= voters / 2)
                    .or(Excuse.WRONG_CLOCK.when(voting.stream()
                            .anyMatch(voter -> voter.clock().millis() - NEXT_GRANT.toMillis() < latestVotersStart)));
            if (stage.owes(Promise.LEASE_HELD, excuse) && leases.stream().noneMatch(Holding::lasts)) {
                throw stage.violation(null, "the lease has no holder in a settled cluster");
            }
        }

        @SuppressWarnings("ReferenceEquality")
        private void onClaim(Instance instance, Claim claim) {
            if (!claim.isHeld()) {
                return;
            }
            claims.removeIf(holding -> !holding.lasts());
            Duration granted = Conditions.causeOfCallback(stage, instance);
            for (Instance other : stage.instances()) {
                if (other != instance
                        && stage.owes(Promise.CLAIM_EXCLUSIVE, Conditions.unlisted(stage, instance, other, granted))
                        && claims.stream().anyMatch(holding -> holding.instance == other)) {
                    throw stage.violation(instance, "it has got the claim that " + other + " holds");
                }
            }
            Holding<Claim> last = lastClaim;
            if (last != null
                    && last.instance.isUp()
                    && Conditions.unlisted(stage, instance, last.instance, last.grantedAfter)
                                    .or(Conditions.unlisted(stage, instance, last.instance, granted))
                            == Excuse.NONE
                    && claim.token() <= last.grant.token()) {
                throw stage.violation(
                        instance, "its claim has the token " + claim.token() + " after " + last.grant.token());
            }
            lastClaim = new Holding<>(instance, claim, granted);
            claims.add(lastClaim);
        }

        @Override
        public void verify() {
            List<Instance> all =
                    stage.instances().stream().filter(Instance::isStaying).toList();
            if (all.isEmpty() || stage.disturbedSince(stage.now().minus(NEXT_GRANT), any -> true)) {
                return;
            }
            stage.checks(Promise.CLAIM_LISTED);
            List<String> holders = claims.stream()
                    .filter(Holding::lasts)
                    .map(holding -> holding.instance.name())
                    .sorted()
                    .toList();
            for (Instance instance : all) {
                List<String> listed = instance.cluster().leases().claims().stream()
                        .map(Holder::member)
                        .toList();
                if (holders.size() != 1 || !listed.equals(holders)) {
                    throw stage.violation(
                            instance, "it does not list the claim's one holder\n" + listed + " instead of " + holders);
                }
            }
        }
    }
}
