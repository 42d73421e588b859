package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.wire.binary.BinaryReader;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts the requests of a handoff and their replies into words, for transcripts. */
public final class HandoffCalls {
    private HandoffCalls() {}

    /** A request in words, and how to read its reply. */
    public record Described(String text, Function<byte[], String> reply) {}

    /** Returns null for a request that decides nothing about a partition. */
    public static Described describe(String name, byte[] payload) {
        if (name.startsWith(Routes.INVENTORY)) {
            return new Described("inventory, I have " + items(payload), reply -> "has " + items(reply));
        }
        if (name.startsWith(Routes.TAKE)) {
            return new Described(
                    "take " + items(payload),
                    reply -> reply.length == 0
                            ? "refuses"
                            : "gives \"" + new String(reply, 1, reply.length - 1, UTF_8) + "\"");
        }
        if (name.equals(HandoffRelays.RELAY.name())) {
            return new Described("relay to " + new BinaryReader("the relay", payload).text(), reply -> "relayed");
        }
        return null;
    }

    /** Returns, for example, {@code [p0 none, p1 v2 active]}, where v2 has been handed over twice. */
    private static String items(byte[] inventory) {
        return new InventoryCodec(0)
                .decode(inventory).items().stream()
                        .map(item -> "p" + item.partition()
                                + (item.lineage().equals(CopyLineage.NONE)
                                        ? " none"
                                        : " v" + item.lineage().handoffs())
                                + (item.active() ? " active" : "")
                                + (item.reserved() ? " reserved" : ""))
                        .collect(Collectors.joining(", ", "[", "]"));
    }
}
