package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The commands of Serf's RPC, followed by our own about shared state, messages and services: their names, whether a
 * request carries a body, and the body that goes with an error. Serf's client reads a body after every reply to a
 * command that has one, even a reply that reports an error; without it the client would take the next reply for the
 * body.
 */
enum RpcCommand {
    HANDSHAKE("handshake", true, false),
    AUTH("auth", true, false),
    MEMBERS("members", false, true),
    MEMBERS_FILTERED("members-filtered", true, true),
    JOIN("join", true, true),
    LEAVE("leave", false, false),
    FORCE_LEAVE("force-leave", true, false),
    STATS("stats", false, true),
    STREAM("stream", true, false),
    MONITOR("monitor", true, false),
    STOP("stop", true, false),
    TAGS("tags", true, false),
    EVENT("event", true, false),
    QUERY("query", true, false),
    RESPOND("respond", true, false),
    INSTALL_KEY("install-key", true, true),
    USE_KEY("use-key", true, true),
    REMOVE_KEY("remove-key", true, true),
    LIST_KEYS("list-keys", false, true),
    GET_COORDINATE("get-coordinate", true, true),
    STATE_GET("state-get", true, true),
    STATE_LIST("state-list", true, true),
    STATE_WRITE("state-write", true, true),
    STATE_WATCH("state-watch", true, false),
    STATE_EXPORT("state-export", false, true),
    STATE_EXPORT_FORCED("state-export-forced", false, true),
    STATE_IMPORT("state-import", true, true),
    REQUEST("request", true, true),
    TOPIC_PUBLISH("topic-publish", true, false),
    TOPIC_FOLLOW("topic-follow", true, false),
    TOPIC_SUBSCRIBERS("topic-subscribers", true, true),
    LOCK_ACQUIRE("lock-acquire", true, false),
    LOCK_POLL("lock-poll", false, true),
    LOCK_RELEASE("lock-release", false, false),
    LOCK_PROBLEM("lock-problem", false, true),
    LEASES("leases", false, true),
    DOCTOR("doctor", false, true),
    RELOAD("reload", false, true),
    MODELS_LIST("models-list", true, true),
    MODELS_FETCH("models-fetch", true, true),
    SERVICES_LIST("services-list", true, true),
    SERVICES_WRITE("services-write", true, false),
    SERVICES_WATCH("services-watch", true, false);

    private static final Map<String, RpcCommand> BY_NAME = new HashMap<>();

    static {
        for (RpcCommand command : values()) {
            BY_NAME.put(command.wireName, command);
        }
    }

    private final String wireName;
    private final boolean requestBody;
    private final boolean replyBody;

    RpcCommand(String wireName, boolean requestBody, boolean replyBody) {
        this.wireName = wireName;
        this.requestBody = requestBody;
        this.replyBody = replyBody;
    }

    /** Returns the command of that name, or null. */
    static @Nullable RpcCommand find(String name) {
        return BY_NAME.get(name);
    }

    /** Returns the name on the wire. */
    String wireName() {
        return wireName;
    }

    /** Returns whether a second map follows the request's header. */
    boolean hasRequestBody() {
        return requestBody;
    }

    /** Returns whether a reply carries a body. */
    boolean hasReplyBody() {
        return replyBody;
    }

    /** Returns whether it reads what the agent knows of its cluster. */
    boolean readsCluster() {
        return switch (this) {
            case MEMBERS,
                    MEMBERS_FILTERED,
                    QUERY,
                    LIST_KEYS,
                    GET_COORDINATE,
                    STATE_GET,
                    STATE_LIST,
                    STATE_WATCH,
                    STATE_EXPORT_FORCED,
                    TOPIC_FOLLOW,
                    TOPIC_SUBSCRIBERS,
                    LEASES,
                    MODELS_LIST,
                    MODELS_FETCH,
                    SERVICES_LIST,
                    SERVICES_WATCH -> true;
            default -> false;
        };
    }

    /** Returns whether it writes or exports data. Joins, leaves and changes of keys log lines of their own. */
    boolean isAudited() {
        return switch (this) {
            case STATE_WRITE, STATE_EXPORT, STATE_EXPORT_FORCED, STATE_IMPORT, SERVICES_WRITE, TAGS -> true;
            default -> false;
        };
    }

    /** Returns what follows the header of an error reply, or null if nothing does. */
    @Nullable Map<String, @Nullable Object> errorBody() {
        return switch (this) {
            case MEMBERS, MEMBERS_FILTERED -> map("Members", null);
            case JOIN -> map("Num", 0);
            case STATS -> map();
            case INSTALL_KEY, USE_KEY, REMOVE_KEY -> map("Messages", null, "NumErr", 0, "NumNodes", 0, "NumResp", 0);
            case LIST_KEYS -> map("Keys", null, "Messages", null, "NumErr", 0, "NumNodes", 0, "NumResp", 0);
            case GET_COORDINATE -> map("Coord", null, "Ok", false);
            default -> null;
        };
    }
}
