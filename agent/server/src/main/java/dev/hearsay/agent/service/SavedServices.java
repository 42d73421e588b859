package dev.hearsay.agent.service;

import dev.hearsay.agent.state.Journal;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What clients have told the agent, kept in a {@link Journal} for its next start. The keys are {@code service/ID} for an {@link Entry} and
 * {@code report/CHECK} for a {@link Report}. The whole member has the empty id. Not thread-safe.
 */
final class SavedServices implements AutoCloseable {
    private static final int VERSION = 1;
    private static final String SERVICE = "service/";
    private static final String REPORT = "report/";
    private static final Logger LOG = LoggerFactory.getLogger(SavedServices.class);

    /**
     * What clients have said about one service.
     *
     * @param service null for the whole member, and for a service that a configuration file defines
     * @param checks the checks that came from clients
     * @param maintenance the reason; null if there is no maintenance
     */
    record Entry(
            @Nullable Service service,
            List<Check> checks,
            @Nullable String maintenance) {
        static final Entry NONE = new Entry(null, List.of(), null);

        Entry withChecks(List<Check> others) {
            return new Entry(service, others, maintenance);
        }

        Entry without(Predicate<String> checkId) {
            return withChecks(
                    checks.stream().filter(check -> !checkId.test(check.id())).toList());
        }

        Entry withMaintenance(@Nullable String reason) {
            return new Entry(service, checks, reason);
        }
    }

    /** The last report of a TTL check. */
    record Report(HealthStatus status, String output, Instant at) {}

    private final @Nullable Path file;
    private final @Nullable Journal journal;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final Map<String, Report> reports = new HashMap<>();
    private final Consumer<@Nullable String> onFlush;
    private boolean warned;

    /** With a null file, everything stays in memory. {@code onFlush} gets the result of each {@link #flush}. */
    SavedServices(@Nullable Path file, Consumer<@Nullable String> onFlush) {
        this.onFlush = onFlush;
        this.file = file;
        this.journal = file == null ? null : new Journal(file, "hearsay-services", VERSION);
    }

    /**
     * Reads the file, if there is one.
     *
     * @throws IllegalStateException if it cannot be used
     */
    void load() {
        try {
            if (journal != null && Files.exists(file)) {
                journal.load(this::read);
            }
        } catch (IOException e) {
            throw new IllegalStateException("the services file " + file + " cannot be used: " + reason(e), e);
        }
    }

    private void read(String key, JsonNode value) {
        if (key.startsWith(SERVICE)) {
            List<Check> checks = new ArrayList<>();
            value.path("checks").forEach(check -> checks.add(check(check)));
            Service service = value.has("service") ? service(value.get("service")) : null;
            entries.put(
                    key.substring(SERVICE.length()),
                    new Entry(service, checks, value.path("maintenance").stringValue(null)));
        } else if (key.startsWith(REPORT)) {
            HealthStatus status = HealthStatus.of(value.path("status").asString(""));
            Instant at = Instant.ofEpochMilli(value.path("at").asLong(0));
            reports.put(
                    key.substring(REPORT.length()),
                    new Report(status, value.path("output").asString(""), at));
        }
    }

    /** An HTTP check without {@code disable_redirects} was saved by a release that followed none. */
    private static Check check(JsonNode saved) {
        JsonNode explicit = saved instanceof ObjectNode fields && saved.has("http") && !saved.has("disable_redirects")
                ? fields.deepCopy().put("disable_redirects", true)
                : saved;
        return ServiceDefinitions.LENIENT.check(explicit).check();
    }

    /** A saved address may be 0.0.0.0, which a definition may not have. */
    private static Service service(JsonNode saved) {
        JsonNode rest = saved instanceof ObjectNode fields ? fields.deepCopy().without("address") : saved;
        return ServiceDefinitions.LENIENT
                .service(rest)
                .service()
                .withAddress(saved.path("address").asString(""));
    }

    List<String> serviceIds() {
        return List.copyOf(entries.keySet());
    }

    Entry entry(String serviceId) {
        return entries.getOrDefault(serviceId, Entry.NONE);
    }

    void put(String serviceId, Entry entry) {
        if (entry.equals(Entry.NONE)) {
            entries.remove(serviceId);
            write(SERVICE + serviceId, null);
            return;
        }
        entries.put(serviceId, entry);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (entry.service() != null) {
            json.set(
                    "service",
                    DefinitionJson.of(new Registration(entry.service(), List.of()))
                            .without("checks"));
        }
        ArrayNode checks = json.putArray("checks");
        entry.checks().forEach(check -> checks.add(DefinitionJson.of(new CheckDefinition(serviceId, check))));
        write(SERVICE + serviceId, json.put("maintenance", entry.maintenance()));
    }

    List<String> reportedChecks() {
        return List.copyOf(reports.keySet());
    }

    @Nullable Report report(String checkId) {
        return reports.get(checkId);
    }

    void putReport(String checkId, Report report) {
        reports.put(checkId, report);
        write(
                REPORT + checkId,
                JsonNodeFactory.instance
                        .objectNode()
                        .put("status", report.status().text())
                        .put("output", report.output())
                        .put("at", report.at().toEpochMilli()));
    }

    void removeReport(String checkId) {
        reports.remove(checkId);
        write(REPORT + checkId, null);
    }

    private void write(String key, @Nullable JsonNode value) {
        if (journal != null) {
            journal.put(key, value);
        } else if (value != null && !warned) {
            warned = true;
            LOG.warn("Registrations, checks and maintenance from clients will be lost when this agent restarts: "
                    + "it has no place for state. Start it with -services-file=FILE");
        }
    }

    /**
     * Returns when the changes are on the disk.
     *
     * @throws IllegalStateException if they cannot be written
     */
    void commit() {
        String failure = flush(true);
        if (failure != null) {
            throw new IllegalStateException("The change is in effect, but a restart will lose it: " + failure);
        }
    }

    /** Writes the changes, and returns why that failed, or null. The first failure in a row is logged. */
    @Nullable String flush(boolean sync) {
        try {
            if (journal != null) {
                journal.flush(sync);
                warned = false;
                onFlush.accept(null);
            }
            return null;
        } catch (IOException e) {
            String failure = "the services file " + file + " cannot be written: " + reason(e);
            if (!warned) {
                LOG.error("A restart will lose changes: {}", failure);
            }
            warned = true;
            onFlush.accept(failure);
            return failure;
        }
    }

    private static String reason(IOException e) {
        return FileErrors.reason(e, "its folder does not exist");
    }

    @Override
    public void close() {
        try {
            if (journal != null) {
                journal.close();
            }
        } catch (IOException e) {
            LOG.warn("closing {}", file, e);
        }
    }
}
