package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.remote.StateService;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateBackup.Imported;
import dev.hearsay.api.StateType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Asks a running agent about shared state, over its {@link RpcClient}, whose rules hold. */
public final class StateClient {
    private final RpcClient agent;
    private final Confirm confirm;

    StateClient(RpcClient agent) {
        this(agent, Confirm.AUTO);
    }

    private StateClient(RpcClient agent, Confirm confirm) {
        this.agent = agent;
        this.confirm = confirm;
    }

    /** Returns a client whose writes wait for other members. */
    public StateClient with(Confirm wanted) {
        return new StateClient(agent, wanted);
    }

    /**
     * The result of a read.
     *
     * @param found whether it is there
     * @param values its values: several only of a register; none of a set or a counter
     * @param number of a counter
     */
    public record Found(boolean found, List<byte[]> values, long number) {}

    /**
     * The result of a write.
     *
     * @param changed for a removal, whether there was something to remove; otherwise always true
     * @param number a counter's value after the write
     */
    public record Written(boolean changed, long number) {}

    /** Reads a fact of a member; an empty name for the agent's own. */
    public Found fact(String member, String key) throws IOException, RpcException {
        return get(map("Type", StateType.FACT.text(), "Collection", member, "Key", key));
    }

    /** Reads a key of a map. */
    public Found mapValue(String name, String key) throws IOException, RpcException {
        return get(map("Type", StateType.MAP.text(), "Collection", name, "Key", key));
    }

    /** Returns whether an element is in a set. */
    public boolean contains(String name, byte[] element) throws IOException, RpcException {
        return get(map("Type", StateType.SET.text(), "Collection", name, "Key", element))
                .found();
    }

    /** Returns the value of a counter, or the values of a register. */
    public Found get(StateType type, String name) throws IOException, RpcException {
        return get(map("Type", type.text(), "Collection", name));
    }

    /**
     * Goes through the collections of a type, or of all, or through what is in one. A collection has {@code Type}, {@code Name} and {@code
     * Count}, or {@code Number} if it is a counter; what is in one has {@code Key} and {@code Value}, as far as its type has them.
     *
     * @param type null for all; then no collection
     * @param collection empty for the collections themselves
     */
    public void list(@Nullable StateType type, String collection, Consumer<RpcMap> item)
            throws IOException, RpcException {
        RpcMap part = agent.call(
                RpcCommand.STATE_LIST, map("Type", type == null ? null : type.text(), "Collection", collection));
        part.maps("Items").forEach(item);
        while (part.flag("More")) {
            part = agent.next();
            part.maps("Items").forEach(item);
        }
    }

    /** Sets a fact of the agent's member. */
    public Written say(String key, byte[] value) throws IOException, RpcException {
        return write("fact-put", map("Key", key, "Value", value));
    }

    /** Deletes a fact of the agent's member. */
    public Written unsay(String key) throws IOException, RpcException {
        return write("fact-delete", map("Key", key));
    }

    /** Writes a key of a map; zero for no end of it. */
    public Written put(String name, String key, byte[] value, Duration timeToLive) throws IOException, RpcException {
        return write(
                "map-put", map("Collection", name, "Key", key, "Value", value, "TimeToLive", timeToLive.toNanos()));
    }

    /** Deletes a key of a map. */
    public Written delete(String name, String key) throws IOException, RpcException {
        return write("map-delete", map("Collection", name, "Key", key));
    }

    /** Adds an element to a set; zero for good. */
    public Written add(String name, byte[] element, Duration timeToLive) throws IOException, RpcException {
        return write("set-add", map("Collection", name, "Key", element, "TimeToLive", timeToLive.toNanos()));
    }

    /** Removes an element from a set. */
    public Written remove(String name, byte[] element) throws IOException, RpcException {
        return write("set-remove", map("Collection", name, "Key", element));
    }

    /** Adds to a counter. */
    public Written count(String name, long amount) throws IOException, RpcException {
        return count(name, amount, Duration.ZERO);
    }

    /** Adds to a counter. A time to live of zero means none. */
    public Written count(String name, long amount, Duration timeToLive) throws IOException, RpcException {
        return write("counter-add", map("Collection", name, "Amount", amount, "TimeToLive", timeToLive.toNanos()));
    }

    /** Sets a register; zero for good. */
    public Written set(String name, byte[] value, Duration timeToLive) throws IOException, RpcException {
        return write("register-set", map("Collection", name, "Value", value, "TimeToLive", timeToLive.toNanos()));
    }

    /** Deletes a map, set, counter or register. */
    public Written clear(StateType type, String name) throws IOException, RpcException {
        return write(type.text() + "-clear", map("Collection", name));
    }

    /**
     * Asks for all changes from now on; read them with {@link RpcClient#next}. A map with {@code Gap} stands for that
     * many lost changes; the others have {@code Type}, {@code Collection}, {@code Key}, {@code Written} (milliseconds
     * since 1970), {@code Own}, and {@code Before} and {@code After} as far as something was or is there, or
     * {@code Number}, the value of a counter.
     *
     * @param type null for all
     * @param collection empty for all
     */
    public void watch(@Nullable StateType type, String collection) throws IOException, RpcException {
        agent.call(RpcCommand.STATE_WATCH, map("Type", type == null ? null : type.text(), "Collection", collection));
    }

    /** Writes a backup of the agent's state to the stream, and returns the number of its entries. */
    public long export(OutputStream to) throws IOException, RpcException {
        return agent.download(RpcCommand.STATE_EXPORT, map(), to).number("Entries");
    }

    /** Exports even if the agent is cut off from its cluster. */
    public long exportForced(OutputStream to) throws IOException, RpcException {
        return agent.download(RpcCommand.STATE_EXPORT_FORCED, map(), to).number("Entries");
    }

    /**
     * Sends a backup, and waits until the agent has imported it.
     *
     * @param onSent hears the number of bytes when all are sent
     */
    public Imported importFrom(InputStream in, Existing existing, LongConsumer onSent)
            throws IOException, RpcException {
        byte[] buffer = new byte[RpcState.PART_BYTES];
        // Before the request: the agent does not wait long, and the source may first ask for a passphrase.
        int length = in.read(buffer);
        RpcMap reply = agent.call(RpcCommand.STATE_IMPORT, map("KeepExisting", existing == Existing.KEEP));
        for (long sent = 0; reply.flag("More"); ) {
            if (length < 0) {
                onSent.accept(sent);
                reply = agent.proceed(map());
            } else {
                sent += length;
                reply = agent.proceed(map("Data", Arrays.copyOf(buffer, length)));
                length = in.read(buffer);
            }
        }
        return new Imported(
                Instant.ofEpochMilli(reply.number("Taken")),
                reply.number("Written"),
                reply.number("Unchanged"),
                reply.number("Expired"));
    }

    private Found get(Map<String, @Nullable Object> body) throws IOException, RpcException {
        RpcMap reply = agent.call(RpcCommand.STATE_GET, body);
        return new Found(reply.flag("Found"), reply.elements("Values", byte[].class), reply.number("Number"));
    }

    private Written write(String operation, Map<String, @Nullable Object> fields) throws IOException, RpcException {
        fields.put("Operation", operation);
        if (!confirm.equals(Confirm.AUTO)) {
            fields.put("Confirm", confirm.toString());
        }
        if (confirm.waits()) {
            fields.put("ConfirmTimeout", confirm.timeout().toNanos());
        }
        try {
            RpcMap reply = agent.call(RpcCommand.STATE_WRITE, fields);
            if (confirm.waits() && !reply.flag("Confirmed")) {
                throw new RpcException(
                        "applied here, not confirmed: the agent runs a release without confirmed writes");
            }
            return new Written(reply.flag("Changed"), reply.number("Number"));
        } catch (IOException e) {
            throw new IOException(e.getMessage() + StateService.MAY_BE_APPLIED, e);
        }
    }
}
