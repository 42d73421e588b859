package dev.hearsay.agent.rpc;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.Capability;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePacker;

/**
 * A member as the RPC protocol shows it.
 *
 * @param name unique in the cluster
 * @param ip where it listens
 * @param port 0 to 65535
 * @param tags its tags, ordered by key
 * @param status alive, leaving, left or failed: Serf's words; a suspect is alive
 * @param suspect whether somebody could not reach it; only Hearsay agents say so
 * @param protocolMin lowest memberlist protocol it understands
 * @param protocolMax highest memberlist protocol it understands
 * @param protocol the memberlist protocol it speaks
 * @param delegateMin lowest Serf protocol it understands
 * @param delegateMax highest Serf protocol it understands
 * @param delegate the Serf protocol it speaks
 * @param capabilities what it can do beyond that, in words; only Hearsay agents say so
 * @param restarting whether it has stopped and said that it will be back; only Hearsay agents say so
 * @param damped whether it answers, but counts as failed until it is stable; only Hearsay agents say so
 * @param phi how suspicious its silence is; only of members that an agent of Hearsay judges by their heartbeats
 */
public record RpcMember(
        String name,
        InetAddress ip,
        int port,
        Map<String, String> tags,
        String status,
        boolean suspect,
        long protocolMin,
        long protocolMax,
        long protocol,
        long delegateMin,
        long delegateMax,
        long delegate,
        List<String> capabilities,
        boolean restarting,
        boolean damped,
        OptionalDouble phi) {
    private static final int SERF_FIELDS = 11;
    private static final int BRIEF_FIELDS = 5;

    static RpcMember of(ClusterMember member) {
        return of(member, null);
    }

    /** Converts a member. {@code phi} is null if it is not judged by its heartbeats. */
    static RpcMember of(ClusterMember member, @Nullable Double phi) {
        boolean suspect = member.status() == ClusterMember.Status.SUSPECT;
        List<String> capabilities = new ArrayList<>(member.capabilities().size());
        for (Capability capability : member.capabilities()) {
            capabilities.add(capability.text());
        }
        return new RpcMember(
                member.name(),
                member.address().getAddress(),
                member.address().getPort(),
                member.tags(),
                suspect ? ClusterMember.Status.ALIVE.text() : member.status().text(),
                suspect,
                member.versions().protocolMin(),
                member.versions().protocolMax(),
                member.versions().protocol(),
                member.versions().delegateMin(),
                member.versions().delegateMax(),
                member.versions().delegate(),
                Collections.unmodifiableList(capabilities),
                member.restarting(),
                member.damped(),
                phi == null ? OptionalDouble.empty() : OptionalDouble.of(phi));
    }

    /** Reads a member that an agent has sent. */
    public static RpcMember read(RpcMap map) {
        return new RpcMember(
                map.text("Name"),
                address(map.bytes("Addr")),
                (int) map.number("Port"),
                map.map("Tags").putTexts(new TreeMap<>()),
                map.text("Status"),
                map.flag("Suspect"),
                map.number("ProtocolMin"),
                map.number("ProtocolMax"),
                map.number("ProtocolCur"),
                map.number("DelegateMin"),
                map.number("DelegateMax"),
                map.number("DelegateCur"),
                map.texts("Capabilities"),
                map.flag("Restarting"),
                map.flag("Damped"),
                map.optionalDecimal("Phi"));
    }

    /**
     * Writes the member as Serf does, with keys in its order. {@code Capabilities}, {@code Damped}, {@code Phi}, {@code Restarting} and
     * {@code Suspect} are ours. They appear only where they apply, and Go's decoder skips keys that it does not know.
     */
    void write(MessagePacker out) throws IOException {
        int ours = (capabilities.isEmpty() ? 0 : 1)
                + (phi.isPresent() ? 1 : 0)
                + (restarting ? 1 : 0)
                + (suspect ? 1 : 0)
                + (damped ? 1 : 0);
        out.packMapHeader(SERF_FIELDS + ours);
        writeAddress(out);
        out.packString("DelegateCur").packLong(delegate);
        out.packString("DelegateMax").packLong(delegateMax);
        out.packString("DelegateMin").packLong(delegateMin);
        out.packString("Name").packString(name);
        out.packString("Port").packLong(port);
        out.packString("ProtocolCur").packLong(protocol);
        out.packString("ProtocolMax").packLong(protocolMax);
        out.packString("ProtocolMin").packLong(protocolMin);
        out.packString("Status").packString(status);
        if (!capabilities.isEmpty()) {
            out.packString("Capabilities").packArrayHeader(capabilities.size());
            for (String capability : capabilities) {
                out.packString(capability);
            }
        }
        writeDamped(out);
        if (phi.isPresent()) {
            out.packString("Phi").packDouble(phi.getAsDouble());
        }
        if (restarting) {
            out.packString("Restarting").packBoolean(true);
        }
        if (suspect) {
            out.packString("Suspect").packBoolean(true);
        }
        writeTags(out);
    }

    /** Writes only what a plain list shows. */
    void writeBrief(MessagePacker out) throws IOException {
        out.packMapHeader(BRIEF_FIELDS + (damped ? 1 : 0));
        writeAddress(out);
        writeDamped(out);
        out.packString("Name").packString(name);
        out.packString("Port").packLong(port);
        out.packString("Status").packString(status);
        writeTags(out);
    }

    private void writeDamped(MessagePacker out) throws IOException {
        if (damped) {
            out.packString("Damped").packBoolean(true);
        }
    }

    private void writeAddress(MessagePacker out) throws IOException {
        byte[] address = ip.getAddress();
        out.packString("Addr").packBinaryHeader(address.length).writePayload(address);
    }

    private void writeTags(MessagePacker out) throws IOException {
        out.packString("Tags").packMapHeader(tags.size());
        for (Map.Entry<String, String> tag : tags.entrySet()) {
            out.packString(tag.getKey()).packString(tag.getValue());
        }
    }

    /** Returns {@code ip:port} as Serf prints it, with an IPv6 address in brackets. */
    public String address() {
        return new HostPort(host(), port).toString();
    }

    /** Returns the IP address as text. Like Go, and unlike Java, it leaves out the longest run of zeros in IPv6. */
    public String host() {
        return IpText.text(ip.getAddress());
    }

    private static InetAddress address(byte[] ip) {
        try {
            return InetAddress.getByAddress(ip);
        } catch (UnknownHostException e) {
            return new InetSocketAddress(0).getAddress();
        }
    }
}
