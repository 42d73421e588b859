package dev.hearsay.bench;

import dev.hearsay.core.Bytes;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The TCP transport in the simulator: each member's connections and handshakes, and the time to notice a hang beside UDP's. */
public final class TcpScale {
    private static final Duration WINDOW = Duration.ofMinutes(5);
    private static final int HANGS = 5;

    private TcpScale() {}

    /** Takes the sizes: 20, 128, 300 and 1,000 by default. */
    public static void main(String[] args) {
        System.out.println("members  connections  handshakes/s  in the 5 s after an update  hang, s  over UDP, s");
        for (String size : args.length == 0 ? List.of("20", "128", "300", "1000") : List.of(args)) {
            int members = Integer.parseInt(size);
            Simulation sim = Simulation.of(members).warm().unchecked().start();
            sim.tcp().enable(false);
            sim.run(WINDOW);
            double idle = handshakes(sim, WINDOW) / WINDOW.toSeconds();
            // Each connection has two ends.
            double open = 2.0
                    * IntStream.range(0, members).map(sim.tcp()::connections).sum()
                    / members;
            double update = handshakes(sim.updateMeta(0, Bytes.of("news")), Duration.ofSeconds(5));
            System.out.printf(
                    Locale.ROOT,
                    "%7d %12.0f %13.2f %27.1f %8.1f %12.1f%n",
                    members,
                    open,
                    idle,
                    update,
                    hang(sim),
                    hang(Simulation.of(members).warm().unchecked().start().run(WINDOW.multipliedBy(2))));
        }
    }

    private static double handshakes(Simulation sim, Duration time) {
        long before = sim.tcp().dials();
        return 2.0 * (sim.run(time).tcp().dials() - before) / sim.nodes().size();
    }

    private static double hang(Simulation sim) {
        Duration sum = Duration.ZERO;
        for (int victim = 1; victim <= HANGS; victim++) {
            sum = sum.plus(sim.powerOff(victim).awaitAllSee(sim.nodes().size() - victim, WINDOW));
        }
        return sum.toMillis() / 1e3 / HANGS;
    }
}
