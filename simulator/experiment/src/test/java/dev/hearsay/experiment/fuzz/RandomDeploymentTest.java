package dev.hearsay.experiment.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.scenario.Fault;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class RandomDeploymentTest {
    private static List<Scenario> scenarios(int count, List<String> workloads) {
        return IntStream.range(0, count)
                .mapToObj(place ->
                        ScenarioFile.read("random", RandomScenario.text(Fuzzer.number(42, place), 50, workloads)))
                .toList();
    }

    @Test
    void every_workload_and_every_action_on_the_library_is_drawn() {
        Set<String> missing = new TreeSet<>(Set.of("CutLink", "RollingRestart"));
        for (Class<?> action : Fault.LibraryAction.class.getPermittedSubclasses()) {
            missing.add(action.getSimpleName());
        }
        Workloads.ALL.forEach(workload -> missing.add(workload.key()));
        for (Scenario scenario : scenarios(400, RandomScenario.workloads())) {
            scenario.deployment().ifPresent(deployment -> {
                missing.removeAll(deployment.workloads().keySet());
                scenario.faults()
                        .forEach(fault ->
                                missing.remove(fault.action().getClass().getSimpleName()));
            });
        }
        assertEquals(Set.of(), missing);
    }

    @Test
    void shared_data_often_meets_faults_of_hours_and_of_days() {
        List<Duration> longest = scenarios(200, List.of("shared-data")).stream()
                .map(scenario -> scenario.faults().stream()
                        .map(fault -> fault.when().lasting())
                        .max(Duration::compareTo)
                        .orElseThrow())
                .toList();
        assertTrue(longest.stream().filter(time -> time.toHours() >= 3).count() >= 40, longest::toString);
        assertTrue(longest.stream().filter(time -> time.toDays() >= 1).count() >= 10, longest::toString);
    }

    @Test
    void thin_links_carry_a_few_large_values_or_thousands_of_small_ones() {
        List<Scenario> drawn = scenarios(200, List.of("shared-data"));

        assertTrue(drawn.stream().anyMatch(each -> each.text().matches("(?s).*large: [2-9]\\d.*")));
        assertTrue(drawn.stream().anyMatch(each -> each.text().matches("(?s).*small: \\d{5}.*")));
    }

    @Test
    void processes_often_restart_within_the_faults_that_a_workload_favors() {
        long count = scenarios(200, List.of("partitions")).stream()
                .filter(scenario -> scenario.faults().stream()
                        .filter(fault -> fault.action() instanceof Fault.CutLink)
                        .anyMatch(cut -> scenario.faults().stream().anyMatch(fault -> restartsWithin(fault, cut))))
                .count();
        assertTrue(count >= 40, count + " of 200");
    }

    private static boolean restartsWithin(Fault inner, Fault outer) {
        Duration offset = inner.when().at().minus(outer.when().at());
        return (inner.action() instanceof Fault.Crash || inner.action() instanceof Fault.Leave)
                && !offset.isNegative()
                && offset.plus(inner.when().lasting()).compareTo(outer.when().lasting()) < 0;
    }

    @Test
    void a_shrunk_scenario_keeps_its_workload_and_the_time_to_settle() {
        Runner failsAtARestore = (scenario, seed) -> {
            boolean fails = scenario.deployment()
                            .filter(each -> !each.workloads().isEmpty())
                            .isPresent()
                    && scenario.faults().stream().anyMatch(fault -> fault.action() instanceof Fault.Restore);
            return new Outcome(Optional.of(new Failure("lost", "lost", 1, "")).filter(failure -> fails), 1, 1);
        };
        Scenario found = scenarios(100, List.of("shared-data")).stream()
                .filter(scenario -> scenario.faults().size() > 2
                        && failsAtARestore.run(scenario, 1).failure().isPresent())
                .findFirst()
                .orElseThrow();
        Finding finding = new Finding(
                0, found.text(), 1, failsAtARestore.run(found, 1).failure().orElseThrow());

        Reducer.Reduced reduced = Reducer.reduce(failsAtARestore, finding, Duration.ofMinutes(5), 2_000, runs -> {});

        Scenario left = ScenarioFile.read("reduced", reduced.text());
        assertTrue(reduced.complete(), reduced::text);
        assertEquals(1, left.faults().size(), reduced::text);
        assertFalse(
                left.duration().minus(left.lastFault()).compareTo(ConvergenceBound.agreement(left)) < 0, reduced::text);
    }
}
