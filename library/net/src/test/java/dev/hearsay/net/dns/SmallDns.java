package dev.hearsay.net.dns;

import dev.hearsay.net.Ports;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * A DNS server on loopback whose answers change (RFC 1035): what it is not told, does not exist. Over packets an answer above 512 bytes
 * comes without its records, and with the bit that says so.
 */
public final class SmallDns implements AutoCloseable {
    private static final int A = 1;
    private static final int AAAA = 28;
    private static final int SRV = 33;
    private static final int PACKET = 512;
    private static final int UNFRAGMENTED = 1472;

    private final DatagramSocket packets;
    private final ServerSocket streams;
    private final Map<String, List<byte[]>> records = new ConcurrentHashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> errors = new ConcurrentHashMap<>();
    private volatile @Nullable Path zone;
    private volatile boolean losesFragments;

    /** Listens on a free port of 127.0.0.1. */
    public SmallDns() throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()));
    }

    private SmallDns(InetSocketAddress address) throws IOException {
        streams = new ServerSocket(address.getPort(), 10, address.getAddress());
        packets = new DatagramSocket(new InetSocketAddress(address.getAddress(), streams.getLocalPort()));
        start(this::answerPackets);
        start(this::answerStreams);
    }

    /**
     * Serves port 53 of every address as a program of its own, until it is killed.
     *
     * @param arguments a file, which counts anew for each question: a line is a name and its addresses
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        SmallDns dns = new SmallDns(new InetSocketAddress(53));
        dns.zone = Path.of(arguments[0]);
        System.out.println("DNS answers");
        new CountDownLatch(1).await();
    }

    private void readZone() throws IOException {
        Path file = zone;
        for (String line : file == null ? List.<String>of() : Files.readAllLines(file)) {
            String[] words = line.split(" ");
            host(words[0], Arrays.copyOfRange(words, 1, words.length));
        }
    }

    private static void start(Runnable loop) {
        Thread thread = new Thread(loop, "small-dns");
        thread.setDaemon(true);
        thread.start();
    }

    /** From now on the name, without a dot at its end, has exactly these addresses; none: it does not exist. */
    public SmallDns host(String name, String... addresses) throws IOException {
        List<byte[]> v4 = new ArrayList<>();
        List<byte[]> v6 = new ArrayList<>();
        for (String address : addresses) {
            byte[] ip = InetAddress.getByName(address).getAddress();
            (ip.length == 4 ? v4 : v6).add(ip);
        }
        put(name, A, v4);
        put(name, AAAA, v6);
        return this;
    }

    /** From now on the name has these SRV records, each {@code priority weight port target}. */
    public SmallDns services(String name, String... services) throws IOException {
        List<byte[]> data = new ArrayList<>();
        for (String service : services) {
            String[] words = service.split(" ");
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            for (int i = 0; i < 3; i++) {
                out.writeShort(Integer.parseInt(words[i]));
            }
            for (String label : words[3].split("\\.")) {
                out.writeByte(label.length());
                out.writeBytes(label);
            }
            out.writeByte(0);
            data.add(bytes.toByteArray());
        }
        put(name, SRV, data);
        return this;
    }

    /** Answers questions for the name with this response code, such as 2 for SERVFAIL. */
    public void fail(String name, int code) {
        errors.put(name, code);
    }

    private void put(String name, int type, List<byte[]> data) {
        records.put(name.toLowerCase(Locale.ROOT) + " " + type, data);
    }

    /** From now on connections are refused, and an answer above 512 bytes has the records that fit. */
    public void refuseStreams() throws IOException {
        streams.close();
    }

    /** From now on a packet is as large as the client's EDNS record allows, and is lost if it would need fragments. */
    public void loseFragments() {
        losesFragments = true;
    }

    /** The names that were asked for, in that order. */
    public List<String> asked() {
        return asked;
    }

    /** Writes a resolv.conf that names this server, with those lines behind. */
    public Path resolvConf(Path directory, String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of("nameserver 127.0.0.1." + streams.getLocalPort()));
        all.addAll(Arrays.asList(lines));
        return Files.write(directory.resolve("resolv.conf"), all);
    }

    @Override
    public void close() throws IOException {
        packets.close();
        streams.close();
    }

    private void answerPackets() {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[PACKET], PACKET);
                packets.receive(packet);
                byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
                // The EDNS record is the last 11 bytes, and has the size in place of a class.
                byte[] answer =
                        answer(query, losesFragments ? ByteBuffer.wrap(query).getChar(query.length - 8) : PACKET);
                if (answer.length <= UNFRAGMENTED) {
                    packets.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
                }
            }
        } catch (SocketException closed) {
            // The end.
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answerStreams() {
        while (!streams.isClosed()) {
            try (Socket stream = streams.accept()) {
                DataInputStream in = new DataInputStream(stream.getInputStream());
                byte[] question = new byte[in.readUnsignedShort()];
                in.readFully(question);
                byte[] answer = answer(question, 0xFFFF);
                DataOutputStream out = new DataOutputStream(stream.getOutputStream());
                out.writeShort(answer.length);
                out.write(answer);
                out.flush();
                // The client closes.
                in.read();
            } catch (IOException e) {
                // One client less, or the end.
            }
        }
    }

    /** The header, the question, and its records as far as they fit; the records of the client, such as EDNS, are ignored. */
    private byte[] answer(byte[] query, int most) throws IOException {
        int end = 12;
        StringBuilder name = new StringBuilder();
        while (query[end] != 0) {
            name.append(name.length() == 0 ? "" : ".")
                    .append(new String(query, end + 1, query[end], StandardCharsets.US_ASCII));
            end += query[end] + 1;
        }
        end += 5;
        int type = query[end - 3] & 0xFF;
        String wanted = name.toString().toLowerCase(Locale.ROOT);
        asked.add(wanted);
        readZone();
        List<byte[]> found = records.getOrDefault(wanted + " " + type, List.of());
        boolean exists = records.entrySet().stream()
                .anyMatch(each -> each.getKey().startsWith(wanted + " ")
                        && !each.getValue().isEmpty());
        byte[] whole = answer(query, end, type, found, false, exists);
        if (errors.containsKey(wanted)) {
            whole[3] = (byte) (0x80 | errors.get(wanted));
        }
        if (whole.length <= most) {
            return whole;
        }
        int fitting = streams.isClosed() ? (most - end) / ((whole.length - end) / found.size()) : 0;
        return answer(query, end, type, found.subList(0, fitting), true, exists);
    }

    private static byte[] answer(byte[] query, int end, int type, List<byte[]> found, boolean cut, boolean exists)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(query, 0, 2);
        // An answer, by an authority, to who wished recursion and gets it; cut; no such name.
        out.writeShort(0x8580 | (cut ? 0x0200 : 0) | (exists ? 0 : 3));
        out.writeShort(1);
        out.writeShort(found.size());
        out.writeInt(0);
        out.write(query, 12, end - 12);
        for (byte[] data : found) {
            // The name of the question, class IN, for an hour: nobody should remember it.
            out.writeShort(0xC00C);
            out.writeShort(type);
            out.writeShort(1);
            out.writeInt(3600);
            out.writeShort(data.length);
            out.write(data);
        }
        return bytes.toByteArray();
    }
}
