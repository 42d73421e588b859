package dev.hearsay.experiment.workload;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.experiment.Dice;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Processes register instances of one service, report their checks, and deregister. Some announce a restart instead of
 * leaving. The checker demands that
 *
 * <ul>
 *   <li>a catalog follows its node's member list: it has instances of live members only, and their {@code serfHealth}
 *       passes unless they are leaving;
 *   <li>the instances of a process that was seen to stop never pass again;
 *   <li>in the end each catalog has exactly the instances of the running processes, with their last status, and each
 *       watcher has heard the last list.
 * </ul>
 */
public final class ServicesWorkload implements WorkloadType {
    private static final String NAME = "web";
    private static final String PROCESS = "process";

    /** No check expires within a run. */
    private static final Duration TTL = Duration.ofDays(1);

    @Override
    public String key() {
        return "services";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofSeconds(2));
        int instances = keys.count("instances", 2, 1, Services.MAX_SERVICES);
        double announced = keys.share("announced-restarts", 0);
        return stage -> new Run(stage, every, instances, announced);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of(
                "every", dice.millis(500, 20_000),
                "instances", dice.pick("1", "2", "10"),
                "announced-restarts", dice.pick("0 %", "50 %", "100 %"));
    }

    /** What one process offers, and what it has heard. */
    private static final class Provider {
        final Map<String, HealthStatus> offers = new TreeMap<>();
        final Set<String> seenToStop = new HashSet<>();
        List<ServiceInstance> watched = List.of();
        long firstIncarnation;
    }

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final int instances;
        private final double announced;
        private final Map<Instance, Provider> providers = new LinkedHashMap<>();

        /** The first incarnations of the processes that were told to stop. */
        private final Map<String, Long> toldToStop = new TreeMap<>();

        Run(Stage stage, Duration every, int instances, double announced) {
            this.stage = stage;
            this.instances = instances;
            this.announced = announced;
            stage.work(every, this::change);
            Conditions.aroundFaults(stage, () -> stage.active().forEach(this::change));
            Conditions.watch(stage, Duration.ofSeconds(1), () -> stage.active().forEach(this::checkCatalog));
        }

        @Override
        public void started(Instance instance) {
            Provider provider = new Provider();
            provider.firstIncarnation = instance.cluster().self().incarnation();
            providers.put(instance, provider);
            Services services = instance.cluster().services();
            services.watch(NAME, list -> provider.watched = list);
            services.watchAll(names -> checkStopped(instance, provider));
            if (stage.dice().chance(70)) {
                change(instance);
            }
        }

        @Override
        public CompletionStage<?> stopping(Instance instance) {
            toldToStop.put(Integer.toString(instance.id()), requireNonNull(providers.get(instance)).firstIncarnation);
            // Other workloads count on what a leave hands over.
            return stage.dice().chance((int) (100 * announced)) && stage.alone()
                    ? instance.cluster().announceRestart(Duration.ofMinutes(1))
                    : CompletableFuture.completedFuture(null);
        }

        @Override
        public void ended(Instance instance) {
            providers.remove(instance);
        }

        @Override
        public void verify() {
            Map<String, HealthStatus> offered = new TreeMap<>();
            providers.forEach((instance, provider) ->
                    provider.offers.forEach((id, status) -> offered.put(id + " of process " + instance.id(), status)));
            providers.forEach((instance, provider) -> {
                Services services = instance.cluster().services();
                Map<String, HealthStatus> listed = new TreeMap<>();
                services.allInstances(NAME)
                        .forEach(each ->
                                listed.put(each.service().id() + " of process " + process(each), each.status()));
                stage.checks(Promise.CATALOGS_AGREE);
                if (!listed.equals(offered)) {
                    throw stage.violation(
                            instance, "its catalog is wrong in the end\nlisted: " + listed + "\noffered: " + offered);
                }
                if (!provider.watched.equals(services.instances(NAME))) {
                    throw stage.violation(instance, "a watcher has missed the last change\n" + provider.watched);
                }
            });
        }

        private void change(Instance instance) {
            Services services = instance.cluster().services();
            Map<String, HealthStatus> offers = requireNonNull(providers.get(instance)).offers;
            String id = NAME + "-" + stage.dice().between(1, instances);
            HealthStatus status = stage.dice()
                    .pick(HealthStatus.PASSING, HealthStatus.PASSING, HealthStatus.WARNING, HealthStatus.CRITICAL);
            CompletableFuture<?> done;
            if (!offers.containsKey(id)) {
                Service service =
                        Service.of(NAME, 80).withId(id).withMeta(Map.of(PROCESS, Integer.toString(instance.id())));
                done = services.register(service, Check.ttl(TTL).withId(id).withInitialStatus(status));
                offers.put(id, status);
            } else if (stage.dice().chance(80)) {
                done = services.report(id, status, "");
                offers.put(id, status);
            } else {
                done = services.deregister(id);
                offers.remove(id);
            }
            var _ = done.whenComplete((value, failure) -> {
                if (failure != null && instance.phase() == Instance.Phase.RUNNING) {
                    stage.after(Duration.ZERO, () -> {
                        throw stage.violation(instance, "a change of its services fails\n" + failure);
                    });
                }
            });
        }

        private void checkCatalog(Instance instance) {
            stage.owesAtTick(Promise.CATALOG_FOLLOWS, Excuse.NONE);
            for (ServiceInstance each : instance.cluster().services().allInstances(NAME)) {
                ClusterMember member = instance.cluster().member(each.member()).orElse(null);
                if (member == null
                        || !member.status().live()
                        || stops(each) != (member.status() == ClusterMember.Status.LEAVING)) {
                    throw stage.violation(
                            instance, "its catalog contradicts its member list\n" + each + " of " + member);
                }
            }
        }

        private void checkStopped(Instance instance, Provider provider) {
            for (ServiceInstance each : instance.cluster().services().allInstances(NAME)) {
                if (stops(each)) {
                    // The next process's facts may arrive while its member still looks as the last one left it.
                    long listed = instance.cluster()
                            .member(each.member())
                            .map(ClusterMember::incarnation)
                            .orElse(0L);
                    if (listed >= toldToStop.getOrDefault(process(each), Long.MAX_VALUE)) {
                        provider.seenToStop.add(process(each));
                    }
                } else if (provider.seenToStop.contains(process(each))) {
                    throw stage.violation(instance, "an instance is back after its process was seen to stop\n" + each);
                }
            }
        }

        /** The first check is the member's {@code serfHealth}. */
        private static boolean stops(ServiceInstance instance) {
            return instance.checks().get(0).status() != HealthStatus.PASSING;
        }

        private static String process(ServiceInstance instance) {
            return requireNonNull(instance.service().meta().get(PROCESS));
        }
    }
}
