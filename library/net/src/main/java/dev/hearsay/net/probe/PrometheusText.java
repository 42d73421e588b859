package dev.hearsay.net.probe;

import dev.hearsay.api.Propagation;
import dev.hearsay.api.internal.FigureMeters;
import dev.hearsay.api.internal.MemberMeters;
import dev.hearsay.api.internal.MeterSink;
import dev.hearsay.api.internal.ServiceMeters;
import dev.hearsay.net.NetCluster;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.DoubleSupplier;

/** A member's metrics in Prometheus's text format, under the names that Micrometer gives them. Thread-safe. */
final class PrometheusText implements MeterSink {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final double MILLIS = 1000;

    /** The series of one name must stand together. */
    private final Map<Meter, DoubleSupplier> meters =
            new ConcurrentSkipListMap<>(Comparator.comparing(Meter::name).thenComparing(Meter::labelValue));

    private final NetCluster cluster;
    private final boolean sharesState;
    private final FigureMeters figures;

    PrometheusText(NetCluster cluster, boolean sharesState) {
        this.cluster = cluster;
        this.sharesState = sharesState;
        this.figures = new FigureMeters(this, cluster::figures);
        MemberMeters.start(cluster).register(this);
        if (sharesState) {
            ServiceMeters.register(this, cluster);
        }
    }

    @Override
    public Runnable add(Meter meter, DoubleSupplier value) {
        meters.put(meter, value);
        return () -> meters.remove(meter);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    synchronized String scrape() {
        figures.refresh();
        StringBuilder text = new StringBuilder();
        String family = "";
        for (Map.Entry<Meter, DoubleSupplier> each : meters.entrySet()) {
            Meter meter = each.getKey();
            boolean counts = meter.type() == Type.COUNTER;
            String name = meter.name().replaceAll("\\W", "_") + (counts ? "_total" : "");
            if (!name.equals(family)) {
                family = name;
                describe(text, name, meter.help(), counts ? "counter" : "gauge");
            }
            sample(
                    text,
                    name,
                    meter.label(),
                    meter.labelValue(),
                    each.getValue().getAsDouble());
        }
        if (sharesState) {
            histogram(text, cluster.state().propagation());
        }
        return text.toString();
    }

    private static void histogram(StringBuilder text, Propagation delays) {
        String name = FigureMeters.PROPAGATION;
        describe(text, name, FigureMeters.PROPAGATION_HELP, "histogram");
        long count = 0;
        for (int i = 0; i < delays.counts().size(); i++) {
            count += delays.counts().get(i);
            String bound = i < delays.boundsMillis().size()
                    ? String.valueOf(delays.boundsMillis().get(i) / MILLIS)
                    : "+Inf";
            sample(text, name + "_bucket", "le", bound, (double) count);
        }
        sample(text, name + "_count", "", "", (double) count);
        sample(text, name + "_sum", "", "", delays.sumMillis() / MILLIS);
    }

    private static void describe(StringBuilder text, String name, String help, String type) {
        text.append("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
    }

    private static void sample(StringBuilder text, String name, String label, String labelValue, double value) {
        String escaped = labelValue.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        text.append(name + (label.isEmpty() ? "" : "{" + label + "=\"" + escaped + "\"}") + " " + value + "\n");
    }
}
