package dev.hearsay.agent.access;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a token allows, without its value. Each {@code require} method throws {@link Forbidden}.
 *
 * @param services the names of the services that it may change; null for all
 * @param keys the prefixes of Consul's keys that it may read, and then no other shared data; null for all data
 */
public record Token(
        String name,
        Scope scope,
        @Nullable List<String> services,
        @Nullable List<String> keys) {
    /** The setting {@code rpc_auth}. */
    public static final Token RPC_AUTH = new Token("rpc_auth", Scope.ADMIN, null, null);

    /** The setting {@code http_token}, or the content of a token file. */
    public static final Token MAIN = new Token("http_token", Scope.ADMIN, null, null);

    /** Any client of an address that needs no token. */
    public static final Token NOT_NEEDED = new Token("", Scope.ADMIN, null, null);

    /** Any client of a path that needs no token. */
    public static final Token PUBLIC = new Token("", Scope.READ, List.of(), List.of());

    public void require(Scope needed) {
        if (scope.compareTo(needed) < 0) {
            throw new Forbidden(this, "has the scope " + scope.text() + ", and this needs " + needed.text());
        }
    }

    public void requireService(String service) {
        require(Scope.SERVICE);
        if (services != null && !services.contains(service)) {
            throw new Forbidden(this, "may not change the service '" + service + "'");
        }
    }

    /** Returns the prefixes of the keys below this one that it may read. None of them begins with another. */
    public List<String> readableBelow(String prefix) {
        if (keys == null || mayRead(prefix)) {
            return List.of(prefix);
        }
        List<String> below =
                keys.stream().filter(each -> each.startsWith(prefix)).distinct().toList();
        return below.stream()
                .filter(each -> below.stream().filter(each::startsWith).count() == 1)
                .toList();
    }

    /** Returns what it may do, for people. */
    public String describe() {
        if (scope == Scope.ADMIN) {
            return "may do everything";
        }
        String reads = "reads members, services and "
                + (keys == null
                        ? "all shared data"
                        : keys.isEmpty() ? "no keys" : "keys that begin with " + anyOf(keys));
        if (scope == Scope.READ || (services != null && services.isEmpty())) {
            return reads;
        }
        return reads + "; changes " + (services == null ? "any service" : "the service " + anyOf(services));
    }

    private static String anyOf(List<String> items) {
        return "'" + String.join("' or '", items) + "'";
    }

    public boolean mayRead(String key) {
        return keys == null || keys.stream().anyMatch(key::startsWith);
    }

    public void requireKey(String key) {
        if (!mayRead(key)) {
            throw new Forbidden(this, "may not read the key '" + key + "'");
        }
    }

    public void requireAllData() {
        if (keys != null) {
            throw new Forbidden(this, "is limited by keys=, and may not read shared data here");
        }
    }
}
