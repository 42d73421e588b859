package dev.hearsay.experiment.validation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.validation.Table.Figure;
import dev.hearsay.experiment.validation.Table.Row;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.Defense;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The small form of each section: its figures are where the papers have them, as near as so few runs can tell. */
@Tag("slow")
class SectionsTest {
    private static final long SEED = 1;

    private static List<Table> run(Section section) {
        try (Trials trials = new Trials(true, SEED, Runtime.getRuntime().availableProcessors(), (name, runs) -> {})) {
            List<Table> tables = section.run(trials);
            assertOnThePage(section, tables);
            return tables;
        }
    }

    /** Checked here to avoid a second run. The page's measured values come from a full run, so they are ignored. */
    private static void assertOnThePage(Section section, List<Table> tables) {
        String page = assertDoesNotThrow(() -> Files.readString(ValidationTest.PAGE));
        assertEquals(
                withoutMeasured(section, Summary.page(Summary.rows(section, tables))),
                withoutMeasured(section, page),
                ValidationTest.REWRITE);
    }

    private static List<String> withoutMeasured(Section section, String text) {
        return text.lines()
                .filter(line -> line.endsWith("`" + section.name() + "` |"))
                .map(line -> line.replaceFirst("[^|]*\\| `.*", ""))
                .sorted()
                .toList();
    }

    private static void near(Figure figure, double tolerance, Object what) {
        assertEquals(1, figure.ratio(), tolerance, () -> what + ": " + figure);
    }

    /**
     * Demers et al. 1987, Tables 1 to 3. The residue of all rows of one member in 1,000 and more: 200 rumors miss 200 members then,
     * which is known to 7 %. Traffic is known to 1 %. But for the rumor of Table 2 that hardly spreads. RumorTest has the rest.
     */
    @Test
    void rumor_mongering_has_the_residue_and_traffic_of_demers_tables() {
        for (Table table : run(new DemersTables())) {
            for (Row row : table.rows()) {
                Figure residue = row.figures().get(0);
                Figure traffic = row.figures().get(1);
                if (residue.reference() > 1e-3 && traffic.reference() > 1) {
                    near(residue, 0.25, table.caption() + row);
                    near(traffic, 0.05, table.caption() + row);
                }
            }
        }
    }

    /** Pittel 1987 and Karp et al. 2000: but for O(1), of which 1.8 rounds at most are seen; 60 runs know a mean to 0.2. */
    @Test
    void rounds_to_the_last_member_are_those_of_the_formulas_and_a_constant() {
        for (Table table : run(new RoundsToTheLast())) {
            for (Row row : table.rows()) {
                Figure rounds = row.figures().get(0);
                double above = rounds.measured() - rounds.reference();
                assertTrue(
                        Double.isNaN(above) || (above > -0.5 && above < 2), () -> table.caption() + row + ": " + above);
            }
        }
    }

    /** A median over 40 writes; the last member of 100 comes one round of 2 ms earlier or later. */
    @Test
    void shared_state_that_is_pushed_in_every_round_needs_the_rounds_of_push() {
        Table table = run(new StateInRounds()).get(0);
        Figure rounds = table.figure("rounds", "PUSH, a round each hop", "100", "0 %");
        assertEquals(rounds.reference(), rounds.measured(), 1.2, rounds::toString);
        near(table.figure("copies", "PUSH_THEN_PULL", "100", "0 %"), 0.1, table);
        near(table.figure("copies", "PULL", "100", "0 %"), 0.1, table);
        // Members do not march in step: up to a half faster.
        Figure pull = table.figure("rounds", "PULL", "100", "0 %");
        assertTrue(pull.ratio() > 0.4 && pull.ratio() < 1.2, pull::toString);
    }

    /** Members do not march in step, so that less than Pittel's rounds are possible, more are not. */
    @Test
    void user_events_are_heard_by_all_within_pittels_rounds_and_sent_no_more_often_than_the_limit() {
        for (Row row : run(new EventsInRounds()).get(0).rows()) {
            assertTrue(
                    row.figures().get(0).ratio() > 0.4 && row.figures().get(0).ratio() < 1.05, row::toString);
            // 4 ceil(log10(101)) for each member that passes it on.
            assertTrue(row.figures().get(1).measured() <= 12.2, row::toString);
            assertEquals(0, row.figures().get(2).measured(), 0.01, row::toString);
        }
    }

    /** As above. 4 ceil(log10(1001)) = 16 copies for each node, of which each is missed with e^-16 at most, but with a loss of 10 %. */
    @Test
    void a_rumor_among_a_thousand_is_heard_within_pittels_rounds_and_sent_no_more_often_than_the_limit() {
        for (Row row : run(new RumorsAmongMany()).get(0).rows()) {
            assertTrue(
                    row.figures().get(0).ratio() > 0.4 && row.figures().get(0).ratio() < 1.1, row::toString);
            assertTrue(row.figures().get(1).measured() <= 16, row::toString);
            assertEquals(0, row.figures().get(2).measured(), row::toString);
        }
    }

    /** Section 3.1. A period deviates by 0.95; 200 runs know a mean of 1.58 to 0.07, that is 4 %. Section 4.3: less the member itself. */
    @Test
    void swim_first_pings_a_crashed_member_in_period_1_58_and_waits_for_nobody_longer_than_2n_minus_1() {
        List<Table> tables = run(new SwimDetection());
        tables.get(0).rows().forEach(row -> near(row.figures().get(0), 0.16, row));
        for (Row row : tables.get(1).rows()) {
            Figure longest = row.figures().get(0);
            assertTrue(longest.measured() <= longest.reference() && longest.ratio() > 0.75, row::toString);
        }
    }

    /** Section 5: 2.0 messages sent and received for each member and period. A ping may be answered a moment after the last period. */
    @Test
    void swim_sends_two_messages_per_member_and_period_whatever_the_size() {
        for (Row row : run(new SwimLoad()).get(0).rows()) {
            near(row.figures().get(0), 0.01, row);
            near(row.figures().get(1), 0.01, row);
        }
    }

    /** Section 3.1's formula. Of 25,600 probes or more at least 60 fail: four deviations are 50 % of the rarest, 10 % of the others. */
    @Test
    void swim_suspects_wrongly_as_often_as_its_formula_says() {
        for (Row row : run(new SwimFalseSuspicions()).get(0).rows()) {
            Figure share = row.figures().get(0);
            near(share, share.reference() < 1e-2 ? 0.5 : 0.1, row);
        }
    }

    /** Lifeguard, section V: a few percent of SWIM's false positives, and no more at healthy members; its latency is SWIM's. */
    @Test
    void lifeguard_has_a_few_percent_of_swims_false_positives() {
        Table table = run(new LifeguardTable()).get(0);
        assertTrue(table.figure("FP", "SWIM", "5").measured() > 100, table::toString);
        assertTrue(table.figure("FP %", "Lifeguard", "5").measured() < 20, table::toString);
        assertEquals(100, table.figure("latency %", "Lifeguard", "5").measured(), 30, table::toString);
    }

    /** Vyzovitis et al. 2020: version 1.0 loses or delays messages under each attack, and scoring loses none. */
    @Test
    void sybils_hurt_gossipsub_without_its_defenses_and_not_with_scoring() {
        Table table = run(new SybilAttacks()).get(0);
        for (Attack attack : Attack.values()) {
            String name = attack.scenario();
            double delay = table.figure("p99 ms", name, Defense.SCORED.label()).measured();
            assertEquals(0, table.figure("% lost", name, Defense.SCORED.label()).measured(), table::toString);
            assertTrue(table.figure("p99 ms", name, Defense.PLAIN.label()).measured() > 5 * delay, table::toString);
        }
    }

    @Test
    void the_mesh_needs_fewer_bytes_than_flooding_and_less_time_than_announcing() {
        Table table = run(new SpreadAmongStrangers()).get(0);
        table.rows().forEach(row -> assertEquals(0, row.figures().get(2).measured(), row::toString));
        double copies = table.figure("copies", "mesh").measured();
        assertTrue(copies < table.figure("copies", "flooding").measured() / 2, table::toString);
        assertTrue(copies > table.figure("copies", "announce and fetch").measured(), table::toString);
        assertTrue(
                table.figure("p99 ms", "mesh").measured()
                        < table.figure("p99 ms", "announce and fetch").measured(),
                table::toString);
    }

    /** Of 100,000 heartbeats 1,000 come after phi 2, known to 3 %. A window of 100 adds a fifth. */
    @Test
    void phi_is_wrong_once_in_ten_to_the_phi_heartbeats() {
        Table table = run(new PhiMistakes()).get(0);
        near(table.figure("mistakes", "1000", "1"), 0.1, table);
        near(table.figure("mistakes", "1000", "2"), 0.2, table);
        near(table.figure("mistakes", "100", "2"), 0.4, table);
        // 100 are expected; with a window of 100, more.
        near(table.figure("mistakes", "1000", "3"), 0.5, table);
    }
}
