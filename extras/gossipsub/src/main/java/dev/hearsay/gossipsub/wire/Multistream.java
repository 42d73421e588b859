package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Agrees on a protocol by multistream-select 1.0. Both sides send a header. The initiator then proposes one protocol
 * after another, and the responder answers each with its name or with "na". Bytes behind the agreement stay unread.
 */
final class Multistream {
    private static final byte[] HEADER = "\u0013/multistream/1.0.0\n".getBytes(UTF_8);
    private static final String REFUSAL = "na";

    private final Buffer out;
    private final Iterator<String> proposals;
    private final Predicate<String> supported;
    /** The initiator's open proposal. Null at the responder. */
    private @Nullable String proposed;

    private boolean greeted;
    private int refusals;

    /** The responder has refused every proposal. */
    static final class Refused extends WireException {
        private static final long serialVersionUID = 1;

        private Refused(String protocol) {
            super("the peer does not support " + protocol);
        }
    }

    private Multistream(Buffer out, List<String> proposals, Predicate<String> supported) {
        this.out = out;
        this.proposals = proposals.iterator();
        this.supported = supported;
        out.write(HEADER);
    }

    /** Begins as the initiator, with the best protocol first. */
    static Multistream proposing(List<String> protocols, Buffer out) {
        Multistream negotiation = new Multistream(out, protocols, protocol -> false);
        negotiation.propose();
        return negotiation;
    }

    /** Begins as the responder. */
    static Multistream accepting(Predicate<String> supported, Buffer out) {
        return new Multistream(out, List.of(), supported);
    }

    /** Reads and answers what has come. Returns the agreed protocol, or null if more must come. */
    @Nullable String read(Buffer in) throws WireException {
        if (!greeted && !readHeader(in)) {
            return null;
        }
        for (byte[] line; (line = in.readFrame(Bounds.MAX_PROTOCOL_BYTES)) != null; ) {
            if (line.length == 0 || line[line.length - 1] != '\n') {
                throw new WireException("a protocol's name lacks its newline");
            }
            String name = new String(line, 0, line.length - 1, UTF_8);
            if (proposed == null ? answer(name) : isAccepted(proposed, name)) {
                return name;
            }
        }
        return null;
    }

    private boolean readHeader(Buffer in) throws WireException {
        for (int i = 0; i < Math.min(in.size(), HEADER.length); i++) {
            if (in.peek(i) != HEADER[i]) {
                String first = new String(in.take(Math.min(in.size(), 32)), UTF_8);
                throw new WireException(
                        "the other side does not speak libp2p: it began with \"" + Identify.printable(first) + "\"");
            }
        }
        greeted = in.size() >= HEADER.length;
        in.skip(greeted ? HEADER.length : 0);
        return greeted;
    }

    private boolean answer(String proposal) throws WireException {
        boolean agreed = supported.test(proposal);
        if (!agreed && ++refusals == Bounds.MAX_PROPOSALS) {
            throw new WireException("the peer proposed " + refusals + " protocols that we do not support");
        }
        write(agreed ? proposal : REFUSAL);
        return agreed;
    }

    private boolean isAccepted(String proposal, String answer) throws WireException {
        if (answer.equals(proposal)) {
            return true;
        }
        if (!answer.equals(REFUSAL)) {
            throw new WireException("the peer answered " + proposal + " with " + Identify.printable(answer));
        }
        if (!proposals.hasNext()) {
            throw new Refused(proposal);
        }
        propose();
        return false;
    }

    private void propose() {
        proposed = proposals.next();
        write(proposed);
    }

    private void write(String line) {
        out.writeFrame((line + "\n").getBytes(UTF_8));
    }
}
