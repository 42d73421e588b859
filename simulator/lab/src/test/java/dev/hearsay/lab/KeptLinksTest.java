package dev.hearsay.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** Links to runs of the lab stay in bookmarks and tickets. These are from release 0.1, and never change. */
class KeptLinksTest {
    private static final String LINKS = """
            protocol=push&n=1000&fanout=3&interval=200&seed=7&do=2500:crash:17.20-25,4000:heal
            protocol=push-then-pull&n=200&fanout=4&rounds=2&exchange=3000&loss=20&latency=50&bytes=64&seed=99
            protocol=swim&n=50&guards=3&interval=1000&seed=3&do=1000:pause:4,3000:resume:4,5000:partition:0-9,9000:heal,10000:loss:30,12000:crash:7,15000:restart:7
            protocol=broadcast&n=500&uplink=5&latency=10
            """;

    private static final String MEANING = """
            protocol=push n=1000 fanout=3 interval=200 seed=7
              2500 crash 17.20.21.22.23.24.25 0
              4000 heal  0
            protocol=push-then-pull n=200 fanout=4 rounds=2 exchange=3000 loss=20 latency=50 bytes=64 seed=99
            protocol=swim n=50 guards=3 interval=1000 seed=3
              1000 pause 4 0
              3000 resume 4 0
              5000 partition 0.1.2.3.4.5.6.7.8.9 0
              9000 heal  0
              10000 loss  30
              12000 crash 7 0
              15000 restart 7 0
            protocol=broadcast n=500 uplink=5 latency=10
            """;

    @Test
    void theyMeanWhatTheyMeant() throws Exception {
        assertEquals(MEANING.strip(), EngineScript.run("const links = `" + LINKS.strip() + "`;" + """
                for (const link of links.split("\\n")) {
                  const { settings, actions, problems } = JSON.parse(engine.parse(link));
                  const names = link.split("&").map((part) => part.split("=")[0]).filter((name) => name !== "do");
                  console.log(names.map((name) => `${name}=${settings[name]}`).join(" "));
                  for (const { at, do: action, nodes, value } of actions) console.log(`  ${at} ${action} ${nodes.join(".")} ${value}`);
                  for (const problem of problems) console.log(`  not understood: ${problem}`);
                }
                """));
    }
}
