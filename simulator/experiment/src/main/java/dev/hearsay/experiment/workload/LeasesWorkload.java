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
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Every process competes for one lease and one claim, holds each for a while, and competes again. The checker demands that
 *
 * <ul>
 *   <li>the lease never has two holders, and each has a higher token than the last, unless a wall clock was set;
 *   <li>it has a holder within 10 s whenever a majority of the voters runs and no fault is active. Longer terms and
 *       strays add their waits, and a stray that is down excuses the voters;
 *   <li>a stray never gets the lease;
 *   <li>the claim has one holder and rising tokens while no member is cut off or stalled;
 *   <li>in the end, members that know each other list the claim's one holder.
 * </ul>
 */
public final class LeasesWorkload implements WorkloadType {
    private static final String NAME = "job";
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    /** How long after a fault members may still take each other for failed. */
    private static final Duration AFTERMATH = Duration.ofMinutes(3);

    /**
     * The keys of a scenario file.
     *
     * @param voters how many of the first machines vote
     * @param hold the longest that a holder keeps its name
     * @param maxTermSeconds the longest term that a process chooses
     * @param strays how many of the last machines that do not vote have a typo in their voters
     */
    record Settings(int voters, Duration hold, int maxTermSeconds, int strays) implements Plan {
        @Override
        public boolean isStray(int machine, int machines) {
            return machine >= Math.max(voters, machines - strays);
        }

        @Override
        public Duration maxLeaseTerm() {
            return Duration.ofSeconds(maxTermSeconds);
        }

        /** Voters that start beside a stray need two rounds, and then wait out a term. */
        Duration recovery() {
            return RECOVERY.plus(maxLeaseTerm()).minus(Leases.TERM).plusSeconds(strays > 0 ? 2 : 0);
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
                keys.count("strays", 0, 0, 9));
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
                dice.pick("0", "0", "1"));
    }

    private record Holding<G extends Grant>(Instance instance, G grant) {
        boolean lasts() {
            return instance.isUp() && grant.isHeld();
        }
    }

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final Settings settings;
        private final List<Holding<Lease>> leases = new ArrayList<>();
        private final List<Holding<Claim>> claims = new ArrayList<>();
        private long leaseToken;
        private long claimToken;

        /** The last time at which the lease was held, or need not be. */
        private Duration excused = Duration.ZERO;

        Run(Stage stage, Settings settings) {
            this.stage = stage;
            this.settings = settings;
            Conditions.watch(stage, Duration.ofMillis(250), this::checkRecovery);
        }

        @Override
        public void started(Instance instance) {
            instance.scheduler().execute(() -> {
                competeForLease(instance);
                competeForClaim(instance);
            });
        }

        private void competeForLease(Instance instance) {
            Duration term = instance.machine() % 2 == 0 ? settings.maxLeaseTerm() : Leases.TERM;
            var unused = Leases.of(instance.cluster())
                    .withTerm(term)
                    .hold(NAME)
                    .thenAccept(lease -> instance.scheduler().execute(() -> {
                        onLease(instance, lease);
                        keep(instance, lease, () -> competeForLease(instance));
                    }));
        }

        private void competeForClaim(Instance instance) {
            var unused = Leases.of(instance.cluster())
                    .claim(List.of(NAME))
                    .thenAccept(claim -> instance.scheduler().execute(() -> {
                        onClaim(instance, claim);
                        keep(instance, claim, () -> competeForClaim(instance));
                    }));
        }

        /** After the work has ended, the last holders stay. */
        private void keep(Instance instance, Grant grant, Runnable again) {
            Future<?> unused = grant.ended()
                    .thenRun(() -> instance.scheduler().execute(() -> {
                        if (instance.phase() == Instance.Phase.RUNNING) {
                            again.run();
                        }
                    }));
            Runnable release = () -> {
                if (stage.working()) {
                    grant.close();
                }
            };
            long millis = stage.dice().spread(1, Math.max(1, settings.hold.toMillis()));
            unused = instance.scheduler().schedule(release, millis, TimeUnit.MILLISECONDS);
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
            if (!leases.isEmpty()) {
                throw stage.violation(instance, "it has got the lease that " + leases.get(0).instance + " holds");
            }
            if (lease.token() <= leaseToken && !votersClockWasSet()) {
                throw stage.violation(instance, "its lease has the token " + lease.token() + " after " + leaseToken);
            }
            leaseToken = lease.token();
            leases.add(new Holding<>(instance, lease));
            excused = stage.now();
        }

        /** Returns whether a voter has started since its wall clock was set, which the promises exclude. */
        private boolean votersClockWasSet() {
            return IntStream.range(0, settings.voters(stage.machines()))
                    .anyMatch(voter -> stage.disturbances().stream()
                            .filter(each ->
                                    each.kind() == Kind.CLOCK && each.machines().contains(voter))
                            .anyMatch(clock -> stage.disturbedSince(
                                    clock.from(),
                                    each -> each.kind() == Kind.START
                                            && each.machines().contains(voter))));
        }

        private void checkRecovery() {
            int voters = settings.voters(stage.machines());
            List<Instance> voting = stage.active().stream()
                    .filter(instance -> instance.machine() < voters)
                    .toList();
            // A process that has only just started, or has moved, is out of reach until it has joined.
            boolean majority = voting.stream()
                    .anyMatch(one ->
                            voting.stream().filter(other -> reaches(one, other)).count() > voters / 2);
            boolean straysAnswer = IntStream.range(0, stage.machines())
                    .filter(machine -> settings.isStray(machine, stage.machines()))
                    .allMatch(machine -> stage.active().stream()
                            .anyMatch(stray -> stray.machine() == machine
                                    && voting.stream().allMatch(voter -> reaches(voter, stray))));
            if (!majority
                    || !straysAnswer
                    || leases.stream().anyMatch(Holding::lasts)
                    || stage.disturbedSince(stage.now().minusMillis(250), any -> true)
                    || votersClockWasSet()) {
                excused = stage.now();
            } else if (stage.now().minus(excused).compareTo(settings.recovery()) > 0 && stage.alone()) {
                throw stage.violation(
                        null,
                        "the lease has had no holder for " + settings.recovery().toSeconds() + " s without a fault");
            }
        }

        private static boolean reaches(Instance one, Instance other) {
            return hasAddress(one, other) && hasAddress(other, one);
        }

        private static boolean hasAddress(Instance one, Instance other) {
            return one.cluster()
                    .member(other.name())
                    .filter(known ->
                            known.address().equals(other.cluster().self().address()))
                    .isPresent();
        }

        private void onClaim(Instance instance, Claim claim) {
            if (!claim.isHeld()) {
                return;
            }
            claims.removeIf(holding -> !holding.lasts());
            boolean calm = stage.now().compareTo(AFTERMATH) > 0 || claim.agreed() == stage.machines();
            calm &= !stage.disturbedSince(stage.now().minus(AFTERMATH), any -> true);
            if (calm && claims.stream().anyMatch(other -> other.grant.agreed() == stage.machines())) {
                throw stage.violation(instance, "it has got the claim that " + claims.get(0).instance + " holds");
            }
            if (calm && claim.token() <= claimToken) {
                throw stage.violation(instance, "its claim has the token " + claim.token() + " after " + claimToken);
            }
            claimToken = calm ? claim.token() : 0;
            claims.add(new Holding<>(instance, claim));
        }

        @Override
        public void verify() {
            List<Instance> all = stage.active();
            boolean together = all.stream()
                    .allMatch(one -> all.stream()
                            .allMatch(other ->
                                    Conditions.knows(one, other) && stage.connected(one.machine(), other.machine())));
            if (!together || all.isEmpty() || stage.disturbedSince(stage.now().minus(RECOVERY), any -> true)) {
                return;
            }
            List<String> holders = claims.stream()
                    .filter(Holding::lasts)
                    .map(holding -> holding.instance.name())
                    .sorted()
                    .toList();
            for (Instance instance : all) {
                List<String> listed = Leases.of(instance.cluster()).claims().stream()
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
