package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Arrival;
import dev.hearsay.gossipsub.router.Limits;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.KeyCache;
import dev.hearsay.gossipsub.wire.PeerRecord;
import dev.hearsay.gossipsub.wire.RpcCodec;
import dev.hearsay.gossipsub.wire.Signatures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Signs and verifies off the loop. One author's messages stay in order, because some networks drop a message whose
 * sequence number is below the last. Belongs to the loop, unless a method says otherwise.
 */
final class Signing {
    /** Different authors are verified in parallel, on this many lanes. */
    private static final int LANES = 4;

    /** The most equal copies that share one verification: more than a mesh sends. */
    private static final int MAX_COPIES = 32;

    private static final Bytes ANY_SEQUENCE = Bytes.adopt(new byte[Long.BYTES]);
    private static final Bytes ANY_SIGNATURE = Bytes.adopt(new byte[64]);

    /** A lane, and what belongs to it. */
    private record Verifier(Lane lane, KeyCache keys, Batches results) {}

    private final Context context;
    private final Lane signer;
    private final Batches signedMessages;
    private final Lane records;
    private final List<Verifier> verifiers = new ArrayList<>();
    private final Map<MessageId, List<Arrival>> underway = new HashMap<>();

    /** Recent peer records, which a seed repeats for each topic and each minute. Belongs to the records' lane. */
    private final Map<Bytes, Optional<PeerRecord>> knownRecords = new LinkedHashMap<>();

    /** Starts at the clock, so that it also rises across restarts. Belongs to the signer's lane. */
    private long sequence;

    Signing(Context context) {
        this.context = context;
        signer = new Lane(context.workers);
        signedMessages = new Batches(signer, context.host::execute);
        records = new Lane(context.workers);
        for (int i = 0; i < LANES; i++) {
            Lane lane = new Lane(context.workers);
            verifiers.add(new Verifier(lane, new KeyCache(), new Batches(lane, context.host::execute)));
        }
        sequence = context.host.epochNanos();
    }

    /** Signs a message, and hands it to {@code then} on the loop. Returns false if too many wait. Any thread. */
    boolean sign(String topic, Bytes data, Consumer<Rpc.Message> then) {
        return signer.offer(data.length(), () -> {
            Rpc.Message signed = Signatures.sign(context.settings.identity(), topic, data, ++sequence);
            Rpc.Message message = Signatures.withKey(signed, context.self, context.settings.maxMessageBytes());
            signedMessages.add(data.length(), () -> then.accept(message));
        });
    }

    /** Returns how long the encoded message will be once it is signed, without the optional key. Any thread. */
    int signedSize(Rpc.Message bare) {
        return RpcCodec.size(
                new Rpc.Message(bare.topic(), bare.data(), context.self.bytes(), ANY_SEQUENCE, ANY_SIGNATURE, null));
    }

    /** Tells the router whether a message keeps its topic's rule: a valid signature, or no trace of an author. */
    void verify(Arrival arrival, boolean signed) {
        Rpc.Message message = arrival.message();
        Bytes author = message.from();
        if (!signed) {
            conclude(
                    arrival,
                    author == null && message.seqno() == null && message.signature() == null && message.key() == null);
        } else if (author == null || message.seqno() == null || message.signature() == null) {
            conclude(arrival, false);
        } else if (!joinsEqualCopy(arrival)) {
            List<Arrival> copies = new ArrayList<>(2);
            copies.add(arrival);
            Verifier verifier = verifiers.get(Math.floorMod(author.hashCode(), LANES));
            if (context.backpressure.offerOwn(verifier.lane, message.size(), () -> check(verifier, arrival, copies))) {
                underway.putIfAbsent(arrival.id(), copies);
            } else {
                context.router.onDropped(context.host.now(), arrival, DropReason.VALIDATION_QUEUE_FULL);
            }
        }
    }

    /** Hands a peer record to {@code then} on the loop, if that peer has signed it. Otherwise counts a drop. */
    void open(PeerId peer, Bytes envelope, Consumer<PeerRecord> then) {
        boolean taken = !records.isCrowded()
                && records.offer(envelope.length(), () -> {
                    Optional<PeerRecord> record =
                            openOnce(envelope).filter(opened -> opened.peer().equals(peer));
                    context.host.execute(
                            () -> record.ifPresentOrElse(then, () -> context.router.count(DropReason.BAD_RECORD)));
                });
        if (!taken) {
            context.router.count(DropReason.VALIDATION_QUEUE_FULL);
        }
    }

    private Optional<PeerRecord> openOnce(Bytes envelope) {
        if (envelope.length() > Limits.MAX_RECORD_BYTES) {
            return PeerRecord.open(envelope);
        }
        if (knownRecords.size() > AddressBook.MAX_PEERS) {
            knownRecords.remove(knownRecords.keySet().iterator().next());
        }
        return knownRecords.computeIfAbsent(envelope, PeerRecord::open);
    }

    private boolean joinsEqualCopy(Arrival arrival) {
        List<Arrival> copies = underway.get(arrival.id());
        return copies != null
                && copies.size() < MAX_COPIES
                && copies.get(0).message().equals(arrival.message())
                && copies.add(arrival);
    }

    /** Runs on a worker, which leaves the list to the loop. */
    private void check(Verifier verifier, Arrival first, List<Arrival> copies) {
        boolean good = Signatures.verify(first.message(), verifier.keys);
        verifier.results.add(first.message().size(), () -> {
            underway.remove(first.id(), copies);
            copies.forEach(copy -> conclude(copy, good));
        });
    }

    private void conclude(Arrival arrival, boolean good) {
        if (good) {
            context.router.onVerified(context.host.now(), arrival);
        } else {
            context.router.onDropped(context.host.now(), arrival, DropReason.BAD_SIGNATURE);
        }
    }
}
