package dev.hearsay.agent;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.SeedCommand;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins the configured seeds: {@code -join} once at the start, and {@code -retry-join} repeatedly. */
final class Joining implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Joining.class);

    private final AgentCluster cluster;
    private final AgentSettings settings;
    private final List<String> seeds;
    private final List<String> retrySeeds;
    private final List<CommandSeeds> commands;
    private final boolean replay;
    private final Lifecycle lifecycle;
    /** Whether a seed of {@code -retry-join} has answered. */
    private volatile boolean reached;

    /** The number of rounds in which no seed answered. */
    private final AtomicInteger failures = new AtomicInteger();

    Joining(AgentCluster cluster, AgentSettings settings, Lifecycle lifecycle) {
        this.cluster = cluster;
        this.settings = settings;
        this.lifecycle = lifecycle;
        this.seeds = settings.list(Setting.JOIN);
        this.retrySeeds = settings.list(Setting.RETRY_JOIN);
        this.commands = retrySeeds.stream()
                .filter(SeedCommand::matches)
                .map(entry -> new CommandSeeds(SeedCommand.words(entry)))
                .toList();
        this.replay = settings.on(Setting.REPLAY);
    }

    /** Names the seeds before the start, so that no former cluster gets in before the first join. */
    static void expect(Hearsay.Builder builder, AgentSettings settings) {
        try {
            builder.expectSeeds(Stream.of(Setting.JOIN, Setting.RETRY_JOIN)
                    .flatMap(setting -> settings.<String>list(setting).stream())
                    .filter(entry -> !SeedCommand.matches(entry))
                    .toArray(String[]::new));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("The join will refuse a seed", malformed);
        }
    }

    /** Returns whether the agent has seeds or discovery. */
    boolean seeksOthers() {
        return !seeds.isEmpty() || !retrySeeds.isEmpty() || settings.has(Setting.DISCOVER);
    }

    /** Joins the seeds of {@code -join}, if there are any. If none answers, the agent stops. */
    void atStart(PrintStream out) {
        if (seeds.isEmpty()) {
            return;
        }
        out.println("==> Joining cluster...(replay: " + replay + ")");
        try {
            JoinResult result = await(seeds, cluster.joinSeeds(seeds, replay));
            if (lifecycle.ending() && result.seeds().isEmpty()) {
                out.println("    Join interrupted: the agent is shutting down");
                return;
            }
            out.println("    Join completed. Synced with " + result.contacted() + " initial agents"
                    + (result.onlySelf() ? ": only this one has answered itself" : ""));
        } catch (JoinResult.JoinException | IllegalArgumentException e) {
            lifecycle.failed("Failed to join: " + e.getMessage());
        }
    }

    /** Starts to ask the seeds of {@code -retry-join}, for as long as the agent runs. */
    void retry() {
        if (retrySeeds.isEmpty()) {
            return;
        }
        try {
            List<String> addresses = retrySeeds.stream()
                    .filter(entry -> !SeedCommand.matches(entry))
                    .toList();
            cluster.pool()
                    .seeds(
                            new Seeds(addresses, settings.time(Setting.RETRY_INTERVAL), replay, this::onRetried),
                            commands);
        } catch (IllegalArgumentException e) {
            lifecycle.failed("Failed to join: " + e.getMessage());
        }
    }

    /** Makes one attempt. If the agent stops meanwhile, returns early with nobody contacted. */
    JoinResult join(List<String> seeds) throws JoinResult.JoinException {
        return await(seeds, cluster.join(seeds, replay));
    }

    private JoinResult await(List<String> seeds, CompletableFuture<JoinResult> attempt)
            throws JoinResult.JoinException {
        LOG.info("joining: {} replay: {}", seeds, replay);
        if (!lifecycle.await(attempt)) {
            // The attempt goes on, because a seed that already lists this agent must learn of its shutdown.
            return new JoinResult(List.of());
        }
        JoinResult result = attempt.join().orThrow();
        LOG.info("joined: {} nodes", result.contacted());
        return result;
    }

    /** Makes one attempt with the addresses that discovery found. */
    JoinResult joinFound(List<String> found) throws IOException {
        try {
            return join(found);
        } catch (JoinResult.JoinException | IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Records a round of retries. An answer from this agent itself counts as neither success nor failure. */
    private void onRetried(JoinResult result) {
        boolean company = cluster.members().stream()
                        .filter(member -> member.status().live())
                        .count()
                > 1;
        if (company || result.contacted() > 0) {
            reached = true;
        }
        if (!reached && !result.onlySelf() && failures.incrementAndGet() == settings.number(Setting.RETRY_MAX)) {
            lifecycle.failed("Gave up after " + failures + " attempts to join: "
                    + (result.seeds().isEmpty() ? "no command printed an address" : result.failures()));
        }
    }

    /** Kills the commands that are running. */
    @Override
    public void close() {
        commands.forEach(CommandSeeds::close);
    }
}
