package dev.hearsay.bench.detection;

import dev.hearsay.core.Config;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * Virtual seconds from a loss of power until all survivors list all victims as failed. Beside it are one victim's time,
 * and memberlist's failure detector.
 */
public final class ZoneLoss {
    private static final List<String> CASES = List.of("5/7", "10/30", "30/90", "100/300");
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private ZoneLoss() {}

    /** Arguments: the number of seeds (9), then cases as VICTIMS/MEMBERS. */
    public static void main(String[] args) {
        int seeds = args.length > 0 ? Integer.parseInt(args[0]) : 9;
        System.out.println("lost      median   worst  one member   ratio  memberlist");
        for (String each : args.length > 1 ? List.of(args).subList(1, args.length) : CASES) {
            int victims = Integer.parseInt(each.split("/")[0]);
            int members = Integer.parseInt(each.split("/")[1]);
            double[] many = sortedSeconds(Config.lan(), victims, members, seeds);
            double one = sortedSeconds(Config.lan(), 1, members, seeds)[seeds / 2];
            double memberlist = sortedSeconds(Config.memberlist(), victims, members, seeds)[seeds / 2];
            System.out.printf(
                    Locale.ROOT,
                    "%-8s %7.1f %7.1f %11.1f %7.2f %11.1f%n",
                    each,
                    many[seeds / 2],
                    many[seeds - 1],
                    one,
                    many[seeds / 2] / one,
                    memberlist);
        }
    }

    private static double[] sortedSeconds(Config config, int victims, int members, int seeds) {
        return IntStream.rangeClosed(1, seeds)
                .mapToDouble(seed -> seconds(config, victims, members, seed))
                .sorted()
                .toArray();
    }

    private static double seconds(Config config, int victims, int members, int seed) {
        Simulation sim =
                Simulation.of(members).seed(seed).config(config).unchecked().start();
        sim.joinAll().awaitAgreement(PATIENCE);
        sim.run(Duration.ofMinutes(1));
        IntStream.range(members - victims, members).forEach(sim::powerOff);
        return sim.awaitAllSee(members - victims, PATIENCE).toMillis() / 1e3;
    }
}
