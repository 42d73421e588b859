package dev.hearsay.agent.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One file has one holder, in virtual time. */
class PathClaimsTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(3).durable().together().start();
    private final List<Session> all = Session.all(sim);
    private final Session ann = all.get(0);
    private final Session bob = all.get(1);
    private final Session cat = all.get(2);

    @Test
    void subAgentsNeitherShareNorReleaseEachOthersPaths() {
        String tax = ann.add("Add tax");
        String discounts = ann.add("Add discounts");
        ann.call("claim", "task", tax, "paths", "src/cart.ts");
        ann.assertRefused("held for task " + tax, "claim", "task", discounts, "paths", "src/cart.ts");
        ann.assertRefused("already hold", "claim", "task", tax, "paths", "src/cart.ts");
        ann.call("claim", "task", discounts);
        ann.assertRefused("held for task " + tax, "claim", "paths", "src");
        ann.call("claim", "paths", "README.md");
        ann.assertRefused("held without a task", "claim", "paths", "README.md");
        ann.call("claim", "task", discounts, "paths", "src/pay.ts");
        ann.call("release", "task", tax, "result", "done", "paths", ".");
        ann.assertRefused("only with the task", "release", "paths", ".");
        bob.assertRefused("held by 'n0'", "claim", "paths", "src/pay.ts");
        assertEquals("src/cart.ts", ann.call("wait").at("/free_paths/0").asString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "src/** src/a/b.ts test/b.ts",
                "src/{cart,pay}.ts src/pay.ts src/tax.ts",
                "{a,b/{c,d}} b/d/e.ts b/e",
                "src/cart.t? src/cart.ts src/cart.tsx",
                "src/*.ts src/cart.* src/*.css",
                "src/*.ts src src/lib/a.ts",
                "**/*.md docs src/cart.ts",
                "**/*.md README.md **/*.ts",
                "src/*/test src/a/test/A.java src/a/main",
                "[id]/[[...rest]]/page.tsx [id] i"
            })
    void aPatternExcludesWhatItOverlapsAndNothingElse(String pattern, String overlapping, String apart) {
        ann.call("claim", "paths", pattern);
        bob.assertRefused("held by 'n0'", "claim", "paths", overlapping);
        cat.call("claim", "paths", apart);
        cat.call("release", "paths", apart);
        ann.call("release", "paths", pattern);
        bob.call("claim", "paths", overlapping);
        ann.assertRefused("held by 'n1'", "claim", "paths", pattern);
    }

    @Test
    void otherPatternsAreRefused() {
        for (String pattern :
                List.of("a.ts, b.ts", "*.[ch]", "[a-z].ts", "v[12]", "!a", "@(a|b)", "{1..3}", "{a,b", "**.ts")) {
            ann.assertRefused("supported pattern", "claim", "paths", List.of(pattern));
        }
        ann.assertRefused("limit of 100", "claim", "paths", "{a,b}".repeat(40));
    }

    @Test
    void ofOverlappingPatternsThatAreClaimedAtOnceOneIsGranted() {
        var claims = List.of(
                ann.start("claim", "paths", "*.ts"),
                bob.start("claim", "paths", "a.*"),
                cat.start("claim", "paths", "a.ts"));
        assertEquals(
                1, claims.stream().filter(claim -> !ann.await(claim).error()).count());
    }

    @Test
    void afterASplitTheEarlierOfTwoOverlappingClaimsEnds() {
        ann.call("claim", "paths", "*.ts");
        sim.isolate(0).run(Duration.ofSeconds(60));
        bob.call("claim", "paths", "a.ts");
        sim.heal().awaitAgreement(Duration.ofMinutes(5));
        assertEquals("*.ts", ann.call("wait").at("/lost_paths/0").asString());
        assertFalse(bob.call("wait").has("lost_paths"));
    }

    @Test
    void aListMayArriveAsJsonText() {
        assertEquals(
                "[\"a\",\"b\"]",
                ann.call("claim", "paths", " [\"a\", \"b\"]").get("paths").toString());
        ann.assertRefused("array of strings", "claim", "paths", "['c']");
    }
}
