package dev.hearsay.experiment.run;

import dev.hearsay.core.Node;
import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Looks at all members at an interval of whole virtual seconds: how many there are, what they send, what waits. */
final class Sampler {
    private final Simulation sim;
    private final double interval;
    private final long[] bytesBefore;
    private final Map<String, Line> lines = new LinkedHashMap<>();
    private final List<Double> times = new ArrayList<>();
    private long packetsBefore;
    private long lostBefore;
    private double peakBytes;
    private double peakQueue;
    private double peakHealth;

    /** One series that grows. */
    private record Line(Unit unit, String meaning, List<Double> values) {}

    Sampler(Simulation sim, long seconds) {
        this.sim = sim;
        this.interval = seconds;
        this.bytesBefore = new long[sim.nodes().size()];
        line("members-up", Unit.COUNT, "members whose process runs");
        line("members-believed", Unit.COUNT, "live members that a member knows, on average");
        line("suspicions", Unit.COUNT, "members that a member suspects, on average");
        line("bytes-mean", Unit.BYTES_PER_SECOND, "UDP payload that a member sends, on average");
        line("bytes-busiest", Unit.BYTES_PER_SECOND, "UDP payload that the busiest member of each second sends");
        line("packets-mean", Unit.PER_SECOND, "packets that a member sends, on average");
        line("packets-lost", Unit.SHARE, "packets that the network lost");
        line("queue-mean", Unit.COUNT, "updates that wait at a member to be spread, on average");
        line("queue-worst", Unit.COUNT, "longest gossip queue of any member");
        line("health-worst", Unit.COUNT, "health score of the member that is worst off (Lifeguard); 0 is healthy");
    }

    private void line(String name, Unit unit, String meaning) {
        lines.put(name, new Line(unit, meaning, new ArrayList<>()));
    }

    private void add(String name, double value) {
        Line line = lines.get(name);
        if (line == null) {
            throw new IllegalStateException(name);
        }
        line.values.add(value);
    }

    /** Takes the samples of one interval. */
    void look() {
        times.add(sim.now().toNanos() / 1e9);
        double bytes = 0;
        double busiest = 0;
        for (SimNode node : sim.nodes()) {
            double sent = (node.bytesSent() - bytesBefore[node.index()]) / interval;
            bytesBefore[node.index()] = node.bytesSent();
            bytes += sent;
            busiest = Math.max(busiest, sent);
        }
        int members = sim.nodes().size();
        add("bytes-mean", bytes / members);
        add("bytes-busiest", busiest);
        peakBytes = Math.max(peakBytes, busiest);
        long packets = sim.totals().packets() - packetsBefore;
        long lost = sim.totals().packetsLost() - lostBefore;
        packetsBefore += packets;
        lostBefore += lost;
        add("packets-mean", packets / interval / members);
        add("packets-lost", packets == 0 ? 0 : (double) lost / packets);
        lookInside();
    }

    private void lookInside() {
        int up = 0;
        double believed = 0;
        double suspicions = 0;
        double queue = 0;
        int worstQueue = 0;
        int worstHealth = 0;
        for (SimNode node : sim.nodes()) {
            if (!node.isUp()) {
                continue;
            }
            up++;
            Node core = node.core();
            believed += core.members().live();
            suspicions += core.suspected();
            queue += core.queuedUpdates();
            worstQueue = Math.max(worstQueue, core.queuedUpdates());
            worstHealth = Math.max(worstHealth, core.healthScore());
        }
        int among = Math.max(1, up);
        add("members-up", up);
        add("members-believed", believed / among);
        add("suspicions", suspicions / among);
        add("queue-mean", queue / among);
        add("queue-worst", worstQueue);
        add("health-worst", worstHealth);
        peakQueue = Math.max(peakQueue, worstQueue);
        peakHealth = Math.max(peakHealth, worstHealth);
    }

    Map<String, Series> series() {
        Map<String, Series> series = new LinkedHashMap<>();
        lines.forEach((name, line) -> series.put(name, new Series(line.unit, line.meaning, times, line.values)));
        return series;
    }

    /** Puts the measurements of a run of that many seconds into a result. */
    void report(Measurements measured, double seconds) {
        int members = sim.nodes().size();
        double time = Math.max(seconds, 1e-9);
        double busiest =
                sim.nodes().stream().mapToDouble(SimNode::bytesSent).max().orElse(0);
        measured.put("bytes", sim.totals().bytes() / time / members);
        measured.put("bytes-busiest", busiest / time);
        measured.put("bytes-peak", peakBytes);
        long across = sim.nodes().stream().mapToLong(SimNode::bytesToOtherZones).sum();
        if (across > 0) {
            measured.put("bytes-between-zones", across / time / members);
        }
        measured.put("packets", sim.totals().packets() / time / members);
        if (sim.totals().packets() > 0) {
            measured.put(
                    "packets-lost",
                    (double) sim.totals().packetsLost() / sim.totals().packets());
        }
        measured.put("queue-peak", peakQueue);
        measured.put("health-peak", peakHealth);
        measured.put("inputs", (double) sim.totals().inputs());
    }
}
