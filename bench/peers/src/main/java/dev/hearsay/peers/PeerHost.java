package dev.hearsay.peers;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A process with some members of one system. It prints what each of them sees, sends each line of its standard input from its
 * first member to all, and ends when its standard input does.
 */
public final class PeerHost {
    private static final Map<String, Peer.Starter> SYSTEMS = Map.of(
            "jgroups", JGroups::start,
            "scalecube", ScaleCube::start,
            "hazelcast", HazelcastMember::start,
            "pekko", Pekko::start);

    private PeerHost() {}

    /** Arguments: the system, the seed's number, and the numbers of this process's members: first, and last included. */
    public static void main(String[] args) throws Exception {
        Peer.Starter starter = starter(args[0]);
        int seed = Integer.parseInt(args[1]);
        List<Peer> members = new ArrayList<>();
        for (int i = Integer.parseInt(args[2]); i <= Integer.parseInt(args[3]); i++) {
            members.add(starter.start(i, seed, new Witness.Printing("n" + i)));
        }
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            members.get(0).say(line);
        }
        members.forEach(Peer::close);
        System.exit(0);
    }

    static Peer.Starter starter(String system) {
        Peer.Starter starter = SYSTEMS.get(system);
        if (starter == null) {
            throw new IllegalArgumentException("no system " + system + ", only " + SYSTEMS.keySet());
        }
        return starter;
    }
}
