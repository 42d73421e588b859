package dev.hearsay.compatibility;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The figures of an agent by name: for Prometheus, in {@code hearsay info}, and for statsd. */
final class AgentFigures {
    private static final Pattern TYPE = Pattern.compile("^# TYPE (\\S+) (\\S+)", Pattern.MULTILINE);
    private static final Pattern SERIES = Pattern.compile("^([a-z]\\w*)(?:\\{(.*)})? ", Pattern.MULTILINE);
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    /** Their values depend on who asked what, or on where the buckets are. */
    private static final Set<String> OPEN = Set.of("method", "route", "le");
    /** Labels whose values depend on the release or the JVM. */
    private static final Set<String> VARYING = Set.of("version", "vendor", "runtime", "id");

    private AgentFigures() {}

    static Set<String> of(Build build, AgentRun agent)
            throws IOException, InterruptedException, ReflectiveOperationException {
        Set<String> lines = new TreeSet<>();
        agent.post("/v1/events", "{\"name\": \"deploy\"}");
        agent.post("/v1/queries", "{\"name\": \"load\", \"timeout\": \"1s\"}");
        String metrics = agent.get("/metrics");
        TYPE.matcher(metrics).results().forEach(type -> lines.add("metric " + type.group(1) + " " + type.group(2)));
        Matcher series = SERIES.matcher(metrics);
        while (series.find()) {
            if (series.group(2) != null) {
                labels(series.group(2)).forEach(label -> lines.add("metric " + series.group(1) + " " + label));
            }
        }
        JsonNode info = new ObjectMapper()
                .readTree(build.run("info", "-format=json", "-rpc-addr=" + agent.rpc())
                        .text());
        for (Map.Entry<String, JsonNode> section : info.properties()) {
            section.getValue()
                    .properties()
                    .forEach(each -> lines.add("info " + section.getKey() + " " + each.getKey()));
        }
        for (String line : agent.figuresUntil("serf.queries")) {
            String kind = line.substring(line.lastIndexOf('|') + 1);
            // Between them stands the name of the host, where it is that of the process's own figures.
            String name = line.substring(0, line.indexOf(':'))
                    .replaceFirst("^serf-agent\\..*\\.memberlist", "serf-agent.HOST.memberlist");
            lines.add("statsd " + name + " " + kind);
        }
        return lines;
    }

    private static Set<String> labels(String text) {
        Set<String> labels = new TreeSet<>();
        boolean open = OPEN.stream().anyMatch(name -> text.contains(name + "="));
        Matcher label = LABEL.matcher(text);
        while (label.find()) {
            String name = label.group(1);
            labels.add(open || VARYING.contains(name) ? name : name + "=" + label.group(2));
        }
        return labels;
    }
}
