package dev.hearsay.hosts;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Draws calls of Consul's key and catalog routes. Names come from small sets, so that the calls meet each other. */
final class RandomConsulCalls {
    private static final List<String> SEGMENTS =
            List.of("a", "a", "ab", "b", "a-b", "a%20b", "a+b", "caf%C3%A9", "caf%E9", "caf%E8");
    private static final List<String> READS = List.of(
            "",
            "",
            "?raw",
            "?raw=false",
            "?recurse",
            "?recurse=false",
            "?recurse&raw",
            "?keys",
            "?keys=false",
            "?keys&separator=/",
            "?keys&separator=b",
            "?keys&seperator=/a",
            "?keys&recurse");

    private final Random random;
    private final Set<String> registered = new HashSet<>();

    /** A call's path is below {@code /v1/}. */
    record Call(String method, String path, String body) {}

    RandomConsulCalls(long seed) {
        this.random = new Random(seed);
    }

    Call next() {
        String id = "r" + random.nextInt(4);
        String service = oneOf("red", "rose");
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 ->
                new Call(
                        "PUT",
                        "kv/" + key() + oneOf("", "", "?flags=7", "?flags=18446744073709551615"),
                        oneOf("", "x", "y"));
            case 5 -> new Call("DELETE", "kv/" + key(), "");
            case 6 -> new Call("DELETE", "kv/" + key() + "?recurse", "");
            case 7 -> new Call("GET", "kv/" + oneOf("?recurse", "?keys", "?keys&separator=/"), "");
            case 8, 9 -> register(id, service);
            // Releases of Consul differ in what they answer for an unknown instance.
            case 10 -> registered.contains(id) ? change(id) : register(id, service);
            case 11 ->
                new Call(
                        "GET",
                        oneOf("catalog/service/", "health/service/") + service + oneOf("", "?tag=v1", "?passing"),
                        "");
            case 12 -> new Call("GET", "health/checks/" + service, "");
            default -> new Call("GET", "kv/" + key() + READS.get(random.nextInt(READS.size())), "");
        };
    }

    private Call register(String id, String service) {
        registered.add(id);
        return new Call("PUT", "agent/service/register", """
                {"ID":"%s","Name":"%s","Port":%d,"Tags":[%s],"Check":{"TTL":"1h"}}""".formatted(
                        id, service, 80 + random.nextInt(2), oneOf("", "\"v1\"", "\"v1\",\"v2\"")));
    }

    private Call change(String id) {
        if (random.nextInt(4) > 0) {
            return new Call("PUT", "agent/check/" + oneOf("pass", "warn", "fail") + "/service:" + id, "");
        }
        registered.remove(id);
        return new Call("PUT", "agent/service/deregister/" + id, "");
    }

    private String key() {
        StringBuilder key = new StringBuilder(segment());
        for (int more = random.nextInt(3); more > 0; more--) {
            key.append(random.nextInt(8) == 0 ? "//" : "/").append(segment());
        }
        return key + oneOf("", "", "", "/");
    }

    private String segment() {
        return SEGMENTS.get(random.nextInt(SEGMENTS.size()));
    }

    private String oneOf(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
