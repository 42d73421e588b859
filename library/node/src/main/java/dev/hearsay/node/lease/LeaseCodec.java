package dev.hearsay.node.lease;

import static dev.hearsay.wire.binary.Width.I32;
import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.exchange.MissingEntries;
import dev.hearsay.node.lease.LeaseMessage.Answer;
import dev.hearsay.node.lease.LeaseMessage.Ask;
import dev.hearsay.node.lease.LeaseMessage.Drop;
import dev.hearsay.node.lease.LeaseMessage.Fetch;
import dev.hearsay.node.lease.LeaseMessage.Fetched;
import dev.hearsay.node.lease.LeaseMessage.Freed;
import dev.hearsay.node.lease.LeaseMessage.Held;
import dev.hearsay.node.lease.LeaseMessage.Marked;
import dev.hearsay.node.lease.LeaseMessage.Place;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Settled;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Sync;
import dev.hearsay.node.lease.LeaseMessage.Turn;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import dev.hearsay.node.lease.LeaseMessage.Want;
import dev.hearsay.node.state.transfer.StateFetches;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import org.jspecify.annotations.Nullable;

/**
 * Messages as bytes: a type, then the record's components in order. Texts and lists follow their lengths of two bytes.
 * A {@link Mark} may follow. Readers ignore further bytes, which later versions may add.
 */
final class LeaseCodec {
    private static final Verdict[] VERDICTS = Verdict.values();

    private LeaseCodec() {}

    static byte[] encode(LeaseMessage message) {
        BinaryWriter out = new BinaryWriter();
        write(message, out);
        return out.toArray();
    }

    private static void write(LeaseMessage message, BinaryWriter out) {
        switch (message) {
            case Propose m -> {
                boolean usual = m.term() == Voter.TERM;
                // The wire has one type for the default term, and another that names a term.
                out.u8(usual ? 0 : 11).flag(m.renews()).i32(m.voters()).text(m.name());
                out.i64(m.attempt(), m.token(), m.sent());
                if (!usual) {
                    out.i64(m.term());
                }
                if (!m.renews()) {
                    out.i64(m.place().ticket()).u16(m.place().graceMillis());
                }
            }
            case Vote m -> {
                out.u8(1).i64(m.attempt(), m.sent()).ordinal(m.verdict());
                out.i64(m.waitNanos(), m.tokens().floor(), m.tokens().ceiling());
            }
            case Release m -> out.u8(2).text(m.name()).i64(m.attempt());
            case Freed m -> out.u8(3).text(m.name());
            case Survey m -> out.u8(4).i64(m.id()).i32(m.voters()).text(m.name());
            case Report m -> {
                out.u8(5).i64(m.id()).ordinal(m.verdict());
                out.i64(m.tokens().floor(), m.tokens().ceiling());
                out.list(U16, m.leases(), lease -> writeLease(lease, out));
            }
            case Ask m -> out.u8(6).i64(m.attempt(), m.token()).list(U16, m.names(), out::text);
            case Answer m -> out.u8(7).i64(m.attempt()).ordinal(m.verdict()).i64(m.token());
            case Held m -> writeHeld(m, out.u8(8));
            case Drop m -> out.u8(9).i64(m.attempt());
            case Sync m -> out.u8(10).flag(m.wantsReply()).list(U16, m.claims(), claim -> writeHeld(claim, out));
            case Settled m -> out.u8(12).i64(m.attempt());
            case Fetch m -> writeRequest(m.request(), out.u8(13));
            case Fetched m -> {
                out.u8(14).i64(m.reply().id()).i32(m.reply().process());
                out.optional(m.reply().page(), page -> writePage(page, out));
            }
            case Turn m ->
                out.u8(15).text(m.name()).i64(m.tokens().floor(), m.tokens().ceiling());
            case Want m ->
                out.u8(16).i64(m.id(), m.ticket()).u16(m.graceMillis()).list(U16, m.names(), out::text);
            case Marked m -> {
                write(m.unmarked(), out);
                out.i32(m.mark().process()).i64(m.mark().sum());
            }
        }
    }

    /** Returns null for a malformed message, or one of a later version. */
    static @Nullable LeaseMessage decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, in -> {
            LeaseMessage message = read(in);
            return in.remaining() < Integer.BYTES + Long.BYTES
                    ? message
                    : Marked.of(message, new Mark(in.i32(), in.i64()));
        });
    }

    private static LeaseMessage read(BinaryReader in) {
        int type = in.u8();
        return switch (type) {
            case 0, 11 -> proposal(in, type == 11);
            case 1 -> new Vote(in.i64(), in.i64(), verdict(in), in.i64(), tokens(in));
            case 2 -> new Release(in.text(), in.i64());
            case 3 -> new Freed(in.text());
            case 4 -> new Survey(in.i64(), in.i32(), in.text());
            case 5 -> new Report(in.i64(), verdict(in), tokens(in), in.list(U16, () -> lease(in)));
            case 6 -> new Ask(in.i64(), in.i64(), in.list(U16, in::text));
            case 7 -> new Answer(in.i64(), verdict(in), in.i64());
            case 8 -> held(in);
            case 9 -> new Drop(in.i64());
            case 10 -> new Sync(in.flag(), in.list(U16, () -> held(in)));
            case 12 -> new Settled(in.i64());
            case 13 -> new Fetch(request(in));
            case 14 -> new Fetched(new StateFetches.Reply(in.i64(), in.i32(), in.optional(() -> page(in))));
            case 15 -> new Turn(in.text(), tokens(in));
            case 16 -> new Want(in.i64(), in.i64(), in.u16(), in.list(U16, in::text));
            default -> throw in.malformed("its type " + type + " is unknown");
        };
    }

    private static Propose proposal(BinaryReader in, boolean namesTerm) {
        boolean renews = in.flag();
        return new Propose(
                renews,
                in.i32(),
                in.text(),
                in.i64(),
                in.i64(),
                in.i64(),
                namesTerm ? in.i64() : Voter.TERM,
                renews ? Place.NONE : new Place(in.i64(), in.u16()));
    }

    private static void writeRequest(StateFetches.Request request, BinaryWriter out) {
        out.i64(request.id()).i32(request.process()).flag(request.orAll());
        out.optional(request.after(), id -> writeId(id, out)).list(U16, request.cells(), cell -> writeCell(cell, out));
    }

    private static StateFetches.Request request(BinaryReader in) {
        return new StateFetches.Request(in.i64(), in.i32(), in.flag(), entryId(in), in.list(U16, () -> cell(in)));
    }

    private static void writePage(MissingEntries.Page page, BinaryWriter out) {
        out.list(U16, page.entries(), out::entry).optional(page.last(), id -> writeId(id, out));
    }

    private static MissingEntries.Page page(BinaryReader in) {
        return new MissingEntries.Page(in.list(U16, in::entry), entryId(in));
    }

    private static void writeId(EntryId id, BinaryWriter out) {
        out.u8(id.kind()).text(id.collection()).bytes(I32, id.key().toArray()).i64(id.owner());
    }

    private static @Nullable EntryId entryId(BinaryReader in) {
        return in.optional(() -> new EntryId(in.u8(), in.text(), Bytes.adopt(in.bytes(I32)), in.i64()));
    }

    private static void writeCell(StateFrame.Cell cell, BinaryWriter out) {
        out.i64(cell.sum()).i32(cell.check()).i32(cell.count());
    }

    private static StateFrame.Cell cell(BinaryReader in) {
        return new StateFrame.Cell(in.i64(), in.i32(), in.i32());
    }

    private static void writeHeld(Held claim, BinaryWriter out) {
        out.i64(claim.attempt(), claim.token()).i32(claim.agreed()).list(U16, claim.names(), out::text);
    }

    private static Held held(BinaryReader in) {
        return new Held(in.i64(), in.i64(), in.i32(), in.list(U16, in::text));
    }

    private static void writeLease(Holder lease, BinaryWriter out) {
        out.text(lease.name()).text(lease.member()).i64(lease.token());
    }

    private static Holder lease(BinaryReader in) {
        return new Holder(in.text(), in.text(), in.i64(), 1);
    }

    private static Tokens tokens(BinaryReader in) {
        return new Tokens(in.i64(), in.i64());
    }

    /** A verdict of a later version is a refusal that may end at any moment. */
    private static Verdict verdict(BinaryReader in) {
        return in.ordinal(VERDICTS, Verdict.CONTENDED);
    }
}
