package dev.hearsay.peers;

import dev.hearsay.bench.events.Carrier;
import dev.hearsay.bench.events.Stopwatch;
import java.util.ArrayList;
import java.util.List;

/** A {@link Stopwatch} with members of another system. A tag is a write to their map. */
public final class PeerStopwatch {
    private PeerStopwatch() {}

    /** Arguments: the system, and the number of members. */
    public static void main(String[] args) throws Exception {
        Peer.Starter starter = PeerHost.starter(args[0]);
        int size = Integer.parseInt(args[1]);
        Stopwatch.run(size, heard -> {
            List<Peer> members = new ArrayList<>();
            for (int i = 1; i <= size; i++) {
                members.add(starter.start(i, 1, heard::accept));
            }
            members.forEach(member -> member.watchMap(heard::accept));
            return (carrier, member, number) -> {
                if (carrier == Carrier.EVENTS) {
                    members.get(member).say(Integer.toString(number));
                } else {
                    members.get(member).put("key-" + number, Integer.toString(number));
                }
            };
        });
    }
}
