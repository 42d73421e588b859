package dev.hearsay.node.shutdown;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.presence.Presence;
import dev.hearsay.node.shutdown.StopEvidence.Data;
import dev.hearsay.node.shutdown.StopEvidence.Offer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last column of each table lists the parts of the evidence that are true. */
class SuccessionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # next      | data               | offer        |    ms | others             | facts
            OFFER       | VALUES             | NOT_MADE     |     0 | RUNNING            | ''
            WAIT        | VALUES             | NOT_MADE     | 14999 | ENDED              | joining
            OFFER       | VALUES             | NOT_MADE     | 15000 | ENDED              | joining
            WAIT        | NONE               | NOT_MADE     |   999 | ENDED              | joining
            OFFER       | NONE               | NOT_MADE     |  1000 | ENDED              | joining
            WAIT        | VALUES             | UNANSWERED   |    49 | RUNNING            | ''
            SEARCH      | VALUES             | UNANSWERED   |    50 | RUNNING            | ''
            WAIT        | VALUES             | UNANSWERED   |  9000 | RUNNING            | many
            SEARCH      | VALUES             | ENDED        |     0 | RUNNING            | many
            WAIT        | VALUES             | TRANSFERRING | 60000 | STOPPING           | seedsAsked
            SEARCH      | UNCONFIRMED_WRITES | UNANSWERED   |    50 | ENDED              | seedsAsked
            SEARCH      | UNCONFIRMED_WRITES | UNANSWERED   |  9000 | SILENT             | seedsAsked
            # The offer has succeeded.
            DONE        | NONE               | ENDED        |     0 | RUNNING SILENT     | absent newCandidate
            LAST_MEMBER | NONE               | ENDED        |     0 | STOPPING           | ''
            ANNOUNCE    | NONE               | ENDED        |   999 | RUNNING            | lostElsewhere
            LOST        | NONE               | ENDED        |  1000 | RUNNING            | lostElsewhere
            LAST_MEMBER | NONE               | ENDED        |     0 | STOPPING           | lostElsewhere
            # The offer has failed.
            OFFER       | VALUES             | ENDED        |  5000 | RUNNING            | seedsAsked newCandidate
            SEARCH      | VALUES             | ENDED        |  2000 | ENDED              | ''
            SEARCH      | UNCONFIRMED_WRITES | ENDED        | 60000 | SILENT             | seedsAsked absent
            LOST        | UNCONFIRMED_WRITES | ENDED        |  1000 | SILENT             | seedsAsked
            SEARCH      | VALUES             | ENDED        | 60000 | SILENT             | seedsAsked absent
            DONE        | VALUES             | ENDED        |  1000 | SILENT             | seedsAsked absent current
            SEARCH      | VALUES             | ENDED        | 60000 | SILENT             | seedsAsked absent current lostElsewhere
            ANNOUNCE    | VALUES             | ENDED        |   999 | RUNNING            | seedsAsked
            LOST        | VALUES             | ENDED        |  1000 | RUNNING            | seedsAsked
            DONE        | TRACES             | ENDED        |  1000 | SILENT             | seedsAsked absent
            LAST_MEMBER | UNCONFIRMED_WRITES | ENDED        |     0 | ENDED              | seedsAsked
            LOST        | UNCONFIRMED_WRITES | ENDED        |     0 | ENDED              | seedsAsked missed
            LOST        | VALUES             | ENDED        |  1000 | STOPPING           | seedsAsked
            LOST        | VALUES             | ENDED        |  1000 | RESTARTING         | seedsAsked
            LAST_MEMBER | VALUES             | ENDED        |     0 | RESTARTING ENDED   | seedsAsked restarts
            LOST        | UNCONFIRMED_WRITES | ENDED        |  1000 | RESTARTING         | seedsAsked restarts
            LOST        | VALUES             | ENDED        |  1000 | RESTARTING RUNNING | seedsAsked restarts
            """)
    void evidenceDecidesTheNextStep(Succession next, Data data, Offer offer, long millis, String others, String facts) {
        assertEquals(next, Succession.of(evidence(data, offer, millis, others, facts)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # outcome   | data               | offer        | others  | facts
            DONE        | VALUES             | NOT_MADE     | RUNNING | joining
            LOST        | UNCONFIRMED_WRITES | NOT_MADE     | RUNNING | joining
            LOST        | VALUES             | TRANSFERRING | RUNNING | ''
            DONE        | NONE               | UNANSWERED   | RUNNING | ''
            LOST        | UNCONFIRMED_WRITES | ENDED        | SILENT  | absent
            LOST        | VALUES             | ENDED        | SILENT  | absent
            DONE        | VALUES             | ENDED        | SILENT  | absent current
            LOST        | VALUES             | ENDED        | SILENT  | absent current lostElsewhere
            LAST_MEMBER | UNCONFIRMED_WRITES | UNANSWERED   | ENDED   | lostElsewhere
            """)
    void deadlineForcesAnOutcome(Succession outcome, Data data, Offer offer, String others, String facts) {
        assertEquals(outcome, Succession.atEnd(evidence(data, offer, 0, others, facts)));
    }

    private static StopEvidence evidence(Data data, Offer offer, long millis, String others, String words) {
        List<String> facts = new ArrayList<>(List.of(words.split(" ")));
        Set<Presence> states =
                Stream.of(others.split(" ")).map(Presence::valueOf).collect(Collectors.toSet());
        StopEvidence evidence = new StopEvidence(
                new StopEvidence.Own(facts.remove("restarts"), data, facts.remove("lostElsewhere")),
                new StopEvidence.Search(
                        offer,
                        millis * 1_000_000,
                        facts.remove("joining"),
                        facts.remove("seedsAsked"),
                        facts.remove("newCandidate")),
                new StopEvidence.Others(
                        states,
                        facts.remove("absent"),
                        facts.remove("current"),
                        facts.remove("missed"),
                        facts.remove("many")));
        assertTrue(facts.stream().allMatch(String::isEmpty), "unknown facts: " + facts);
        return evidence;
    }
}
