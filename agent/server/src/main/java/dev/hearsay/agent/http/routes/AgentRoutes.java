package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;
import static io.netty.handler.codec.http.HttpMethod.PATCH;
import static io.netty.handler.codec.http.HttpMethod.POST;
import static io.netty.handler.codec.http.HttpMethod.PUT;
import static java.util.Objects.requireNonNullElse;

import dev.hearsay.agent.Version;
import dev.hearsay.agent.access.Scope;
import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.SecuritySettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.handler.HandlerSpec;
import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.MemberBody;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.agent.remote.MemberCommands;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.net.probe.Probes;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes about this agent: its description, health and tags, joining and leaving. */
final class AgentRoutes {

    /** The metric that exists only while others have trouble reaching this agent. */
    private static final String ADVICE = "hearsay.reach_advice";

    private static final Logger LOG = LoggerFactory.getLogger("dev.hearsay.agent.commands");

    private final HttpContext context;
    private final Cluster cluster;
    private final Probes probes;

    AgentRoutes(HttpContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.probes = new Probes(cluster, () -> context.agent().notReady(false));
    }

    /** The agent. */
    record AgentBody(
            @Field("This agent's member") MemberBody self,
            @Field("The release of Hearsay") String version,
            @Field("The version of Java") String java,
            @Field("When the process started, RFC 3339") String startedAt,

            @Field("For how long it has been running, in seconds")
            double uptimeSeconds,

            @Field("Settings, without secrets") ConfigBody config,
            @Field("The metrics of 'hearsay info', by name") Map<String, String> stats) {}

    /** The agent's settings, without secrets; see docs/reference/configuration.md. */
    record ConfigBody(
            String bind,
            String advertise,
            String rpcAddr,
            String profile,
            boolean encrypted,
            boolean compression,
            boolean label,
            boolean snapshot,
            int protocol,
            int guards,
            List<String> eventHandlers) {}

    /** The agent's health. */
    record Health(
            @Field("Whether the member's event loop responds, as /livez says")
            boolean live,

            @Field("Whether it is ready, as /readyz says") boolean ready,

            @Field("The member's phase: searching, fetching, ready, draining, handing_off or gone")
            String phase,

            @Field("Lifeguard's local health score: 0 is well, 7 is worst")
            int healthScore,

            @Field("What the score comes from") String healthReason,

            @Field("Members that take part, itself included, as this agent believes")
            int membersLive,

            @Field("Where it tells others to reach it, ip:port")
            String address,

            @Field("Whether others reach it there, as far as it can tell; no reason not to be ready")
            boolean reached,

            @Field("What is wrong between others and this agent, and what to do; else empty")
            String advice,

            @Field("All that is wrong with this agent, the gravest first; see docs/reference/conditions.md")
            List<ConditionBody> conditions) {}

    /** Something that is wrong with the agent. */
    record ConditionBody(
            @Field("Its kind, such as cut_off") String name,
            @Field("What is wrong") String detail,
            @Field("What to do") String remedy) {
        /** The kinds whose details name collections or keys of the shared state. */
        private static final Set<String> NAMING_DATA = Set.of(
                ConditionKind.STATE_FULL.text(),
                ConditionKind.STATE_NEARLY_FULL.text(),
                ConditionKind.ENTRIES_RETURNED.text(),
                ConditionKind.ENTRIES_SET_ASIDE.text(),
                ConditionKind.VALUES_UNREADABLE.text());

        static ConditionBody of(Condition condition, Token token) {
            boolean hidden = token.keys() != null && NAMING_DATA.contains(condition.name());
            return new ConditionBody(
                    condition.name(),
                    hidden ? "(hidden from a token with keys=)" : condition.detail(),
                    condition.remedy());
        }
    }

    /** Tags. */
    record TagsBody(
            @Field("All tags, by key; those not named are gone")
            Map<String, String> tags) {}

    /** A change of some tags. */
    record TagChanges(
            @Field(value = "Tags to set, by key", optional = true) @Nullable Map<String, String> set,

            @Field(value = "Keys of tags to remove", optional = true) @Nullable List<String> remove) {}

    /** The rights of the request's token. */
    record TokenBody(
            @Field("Its name; empty if the agent needs no token")
            String name,

            @Field("read, service or admin") String scope,

            @Field("Whether it may read shared state, tasks and models")
            boolean readsData,

            @Field("What it may do, for people") String description) {}

    /** Whom to join. */
    record JoinBody(
            @Field("Addresses as host, host:port or [ipv6]:port")
            List<String> seeds,

            @Field(value = "Whether to hear user events that the cluster remembers", optional = true)
            boolean replay) {}

    /** How a join went. */
    record JoinedBody(
            @Field("How many addresses answered") int contacted,
            @Field("How it went with each address") List<SeedBody> seeds) {}

    /** How it went with one address. */
    record SeedBody(
            @Field("As it was asked for") String seed,

            @Field("ip:port; empty if the name could not be resolved")
            String address,

            @Field("Whether it answered") boolean joined,
            @Field("Live members known afterwards") int members,
            @Field("Why it did not; else empty") String error) {}

    /** The answer to a leave. */
    record LeftBody(
            @Field("Always true: the cluster knows, and the agent ends")
            boolean left,

            @Field("What the agent has failed to hand over; empty for nothing")
            String loss) {}

    List<Route> routes() {
        return List.of(
                Route.of(GET, "/v1/agent", "This agent: its member, version, settings and metrics", this::agent)
                        .answers(200, AgentBody.class),
                Route.of(GET, "/v1/health", "Whether this agent is live and ready", this::health)
                        .parameter("check", "live or ready: which of the two decides on the status; ready by default")
                        .answers(200, Health.class)
                        .answers(503, Health.class),
                Route.of(PUT, "/v1/agent/tags", "Replaces this agent's tags", this::tags)
                        .takes(TagsBody.class)
                        .answers(200, TagsBody.class),
                Route.of(
                                PATCH,
                                "/v1/agent/tags",
                                "Changes some of this agent's tags, and keeps the others",
                                this::changeTags)
                        .takes(TagChanges.class)
                        .answers(200, TagsBody.class),
                Route.of(GET, "/v1/token", "What the token of this request may do", this::token)
                        .answers(200, TokenBody.class),
                Route.of(POST, "/v1/join", "Joins this agent to others; 502 if none answers", this::join)
                        .takes(JoinBody.class)
                        .answers(200, JoinedBody.class),
                Route.of(POST, "/v1/leave", "Leaves the cluster and stops the agent", this::leave)
                        .answers(200, LeftBody.class));
    }

    private void agent(Call call) throws IOException {
        long started = ManagementFactory.getRuntimeMXBean().getStartTime();
        call.reply(
                200,
                new AgentBody(
                        MemberBody.of(cluster.self()),
                        Version.text(),
                        System.getProperty("java.version", ""),
                        Instant.ofEpochMilli(started).toString(),
                        ManagementFactory.getRuntimeMXBean().getUptime() / 1000.0,
                        config(call.token()),
                        new TreeMap<>(Figures.print(context.agent().figures()))));
    }

    private ConfigBody config(Token token) {
        AgentSettings settings = context.agent().settings();
        return new ConfigBody(
                settings.address(Setting.BIND).toString(),
                settings.has(Setting.ADVERTISE) ? advertise(settings.address(Setting.ADVERTISE)) : "",
                HostPort.of(settings.address(Setting.RPC_ADDR).resolved()).toString(),
                settings.text(Setting.PROFILE),
                cluster.wire().keyring() != null || new SecuritySettings(settings).requiresTls(),
                cluster.wire().compress(),
                cluster.wire().label().length() > 0,
                settings.has(Setting.SNAPSHOT),
                settings.number(Setting.PROTOCOL),
                settings.number(Setting.GUARDS),
                settings.<HandlerSpec>list(Setting.EVENT_HANDLER).stream()
                        // A command line may hold a secret.
                        .map(each -> token.scope() == Scope.ADMIN ? each : new HandlerSpec(each.filters(), "(hidden)"))
                        .map(Object::toString)
                        .toList());
    }

    /** Returns the advertised address. If it names no port, that is the port on which the node listens. */
    private String advertise(HostPort told) {
        if (told.host().isEmpty()) {
            return "";
        }
        int port = told.port() == 0 ? cluster.self().address().getPort() : told.port();
        return new HostPort(told.host(), port).toString();
    }

    private void health(Call call) throws IOException, Problem {
        String check = call.parameter("check");
        if (check != null && !check.equals("live") && !check.equals("ready")) {
            throw Problem.invalid("check", "must be live or ready");
        }
        Map<String, ?> figures = context.agent().figures();
        boolean live = probes.notLive().isEmpty();
        boolean ready = probes.notReady().isEmpty();
        boolean good = "live".equals(check) ? live : ready;
        call.reply(
                good ? 200 : 503,
                new Health(
                        live,
                        ready,
                        figures.get("hearsay.phase") instanceof Long phase
                                ? Lifecycle.Phase.values()[phase.intValue()].label()
                                : "",
                        figures.get("health_score") instanceof Long score ? score.intValue() : 0,
                        word(figures, "hearsay.health_reason"),
                        (int) cluster.members().stream()
                                .filter(m -> m.status().live() && !m.restarting())
                                .count(),
                        HostPort.of(cluster.self().address()).toString(),
                        !Long.valueOf(0).equals(figures.get("hearsay.reached")),
                        word(figures, ADVICE),
                        cluster.conditions().current().stream()
                                .map(each -> ConditionBody.of(each, call.token()))
                                .toList()));
    }

    private static String word(Map<String, ?> figures, String name) {
        return figures.get(name) instanceof String word ? word : "";
    }

    private void tags(Call call) throws IOException, Problem {
        TagsBody wanted = call.body(TagsBody.class);
        call.await(Problem.parse("tags", () -> cluster.tags(wanted.tags())));
        call.reply(200, new TagsBody(new TreeMap<>(wanted.tags())));
    }

    private void changeTags(Call call) throws IOException, Problem {
        TagChanges wanted = call.body(TagChanges.class);
        call.await(cluster.changeTags(
                requireNonNullElse(wanted.set(), Map.of()), requireNonNullElse(wanted.remove(), List.of())));
        call.reply(200, new TagsBody(new TreeMap<>(cluster.self().tags())));
    }

    private void token(Call call) throws IOException {
        Token token = call.token();
        call.reply(200, new TokenBody(token.name(), token.scope().text(), token.keys() == null, token.describe()));
    }

    private void join(Call call) throws IOException, Problem {
        JoinBody wanted = call.body(JoinBody.class);
        if (wanted.seeds().isEmpty() || wanted.seeds().size() > MemberCommands.MAX_SEEDS) {
            throw Problem.invalid("seeds", "must be 1 to " + MemberCommands.MAX_SEEDS + " addresses");
        }
        LOG.info("joining: {} replay: {}", wanted.seeds(), wanted.replay());
        try {
            JoinResult result =
                    call.await(cluster.join(wanted.seeds(), wanted.replay())).orThrow();
            LOG.info("joined: {} nodes", result.contacted());
            List<SeedBody> seeds = result.seeds().stream()
                    .map(s -> new SeedBody(s.seed(), s.address(), s.joined(), s.members(), s.error()))
                    .toList();
            call.reply(200, new JoinedBody(result.contacted(), seeds));
        } catch (IllegalArgumentException e) {
            throw Problem.invalid("seeds", String.valueOf(e.getMessage()));
        } catch (JoinResult.JoinException e) {
            LOG.warn("error joining: {}", e.getMessage());
            throw new Problem(502, "join_failed", e);
        }
    }

    private void leave(Call call) throws IOException, Problem {
        call.await(MemberCommands.leave(cluster));
        try {
            call.reply(200, new LeftBody(true, MemberCommands.loss(cluster)));
        } finally {
            context.agent().exit();
        }
    }
}
