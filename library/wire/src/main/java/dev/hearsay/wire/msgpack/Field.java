package dev.hearsay.wire.msgpack;

import java.nio.charset.StandardCharsets;

/**
 * The keys of all maps on the wire: the exact names of the Go struct fields of memberlist and Serf, and those of our
 * own frames. They are listed in ascending byte order, which is the order in which they are sent.
 */
public enum Field {
    ADDR("Addr"),
    ADJUSTMENT("Adjustment"),
    ALGORITHM("Algo"),
    BUFFER("Buf"),
    COALESCE("CC"),
    DELEGATE_CUR("DelegateCur"),
    DELEGATE_MAX("DelegateMax"),
    DELEGATE_MIN("DelegateMin"),
    DEST_ADDR("DestAddr"),
    DEST_NAME("DestName"),
    ERROR("Error"),
    EVENT_TIME("EventLTime"),
    EVENTS("Events"),
    EXPRESSION("Expr"),
    FILTERS("Filters"),
    FLAGS("Flags"),
    FORCED("Forced"),
    FROM("From"),
    HEIGHT("Height"),
    ID("ID"),
    IP("IP"),
    INCARNATION("Incarnation"),
    JOIN("Join"),
    KEY("Key"),
    KEYS("Keys"),
    TIME("LTime"),
    LEFT_MEMBERS("LeftMembers"),
    LINEAGE("Lineage"),
    MESSAGE("Message"),
    META("Meta"),
    NACK("Nack"),
    NAME("Name"),
    NODE("Node"),
    NODES("Nodes"),
    PARTS("Parts"),
    PAYLOAD("Payload"),
    PORT("Port"),
    PRIMARY_KEY("PrimaryKey"),
    PROTOCOL_CUR("ProtocolCur"),
    PROTOCOL_MAX("ProtocolMax"),
    PROTOCOL_MIN("ProtocolMin"),
    PRUNE("Prune"),
    QUERY_TIME("QueryLTime"),
    RELAY_FACTOR("RelayFactor"),
    RESULT("Result"),
    SEQUENCE("SeqNo"),
    SOURCE_ADDR("SourceAddr"),
    SOURCE_NODE("SourceNode"),
    SOURCE_PORT("SourcePort"),
    STATE("State"),
    STATUS("Status"),
    STATUS_TIMES("StatusLTimes"),
    SUM("Sum"),
    TAG("Tag"),
    TAGS("Tags"),
    TARGET("Target"),
    TIMEOUT("Timeout"),
    USER_MESSAGE_LENGTH("UserMsgLen"),
    USER_STATE_LENGTH("UserStateLen"),
    VECTOR("Vec"),
    VERSIONS("Vsn"),
    ZONE("Zone");

    /** The name: ASCII, shorter than 32 characters, so that its msgpack header is one byte. */
    @SuppressWarnings("ImmutableEnumChecker") // Never written to, and never handed out.
    private final byte[] key;

    Field(String key) {
        this.key = key.getBytes(StandardCharsets.US_ASCII);
    }

    /** Bytes of the key on the wire, its header included. */
    public int size() {
        return 1 + key.length;
    }

    /** Writes the key with its header, and returns the position after it. */
    int write(byte[] target, int from) {
        target[from] = (byte) (0xA0 | key.length);
        System.arraycopy(key, 0, target, from + 1, key.length);
        return from + size();
    }

    /** Returns whether those bytes are this key, without its header. */
    boolean is(byte[] source, int from, int length) {
        if (length != key.length) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (source[from + i] != key[i]) {
                return false;
            }
        }
        return true;
    }

    /** Returns this field as a bit set, which limits the enum to 64 fields. Sets are joined with {@code |}. */
    public long bit() {
        return 1L << ordinal();
    }

    /** Returns the name as memberlist spells it. */
    @Override
    public String toString() {
        return new String(key, StandardCharsets.US_ASCII);
    }
}
