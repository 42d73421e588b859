package dev.hearsay.node.lease;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.lease.Holder;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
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
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Report;
import dev.hearsay.node.lease.LeaseMessage.Settled;
import dev.hearsay.node.lease.LeaseMessage.Survey;
import dev.hearsay.node.lease.LeaseMessage.Sync;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.message.StateCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Messages as bytes: a type, then the record's components in order. Texts and lists follow their lengths of two bytes.
 * A {@link Mark} may follow. Readers ignore further bytes, which later versions may add.
 */
final class LeaseCodec {
    private static final Verdict[] VERDICTS = Verdict.values();

    private ByteBuffer out = ByteBuffer.allocate(64);

    private LeaseCodec() {}

    static byte[] encode(LeaseMessage message) {
        LeaseCodec codec = new LeaseCodec();
        codec.write(message);
        return Arrays.copyOf(codec.out.array(), codec.out.position());
    }

    private void write(LeaseMessage message) {
        if (message instanceof Propose m) {
            boolean usual = m.term() == Voter.TERM;
            // A type of its own, because release 0.3 would ignore a further field and vote for 5 s.
            octet(usual ? 0 : 11).octet(m.renews() ? 1 : 0).integer(m.voters()).text(m.name());
            longs(m.attempt(), m.token(), m.sent());
            if (!usual) {
                longs(m.term());
            }
        } else if (message instanceof Vote m) {
            octet(1).longs(m.attempt(), m.sent()).octet(m.verdict().ordinal());
            longs(m.waitNanos(), m.tokens().floor(), m.tokens().ceiling());
        } else if (message instanceof Release m) {
            octet(2).text(m.name()).longs(m.attempt());
        } else if (message instanceof Freed m) {
            octet(3).text(m.name());
        } else if (message instanceof Survey m) {
            octet(4).longs(m.id()).integer(m.voters()).text(m.name());
        } else if (message instanceof Report m) {
            octet(5).longs(m.id()).octet(m.verdict().ordinal());
            longs(m.tokens().floor(), m.tokens().ceiling());
            list(m.leases(), lease -> text(lease.name()).text(lease.member()).longs(lease.token()));
        } else if (message instanceof Ask m) {
            octet(6).longs(m.attempt(), m.token()).list(m.names(), this::text);
        } else if (message instanceof Answer m) {
            octet(7).longs(m.attempt()).octet(m.verdict().ordinal()).longs(m.token());
        } else if (message instanceof Held m) {
            octet(8).held(m);
        } else if (message instanceof Drop m) {
            octet(9).longs(m.attempt());
        } else if (message instanceof Sync m) {
            octet(10).octet(m.wantsReply() ? 1 : 0).list(m.claims(), this::held);
        } else if (message instanceof Settled m) {
            octet(12).longs(m.attempt());
        } else if (message instanceof Fetch m) {
            octet(13)
                    .longs(m.id())
                    .integer(m.process())
                    .octet(m.orAll() ? 1 : 0)
                    .entryId(m.after());
            list(m.cells(), cell -> longs(cell.sum()).integer(cell.check()).integer(cell.count()));
        } else if (message instanceof Fetched m) {
            octet(14).longs(m.id()).integer(m.process()).page(m.page());
        } else if (message instanceof Marked m) {
            write(m.unmarked());
            integer(m.mark().process()).longs(m.mark().sum());
        }
    }

    /** Returns null for a malformed message, or one of a later version. */
    static @Nullable LeaseMessage decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            byte type = in.get();
            LeaseMessage message = switch (type) {
                case 0, 11 ->
                    new Propose(
                            in.get() != 0,
                            in.getInt(),
                            text(in),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            type == 0 ? Voter.TERM : in.getLong());
                case 1 -> new Vote(in.getLong(), in.getLong(), verdict(in), in.getLong(), tokens(in));
                case 2 -> new Release(text(in), in.getLong());
                case 3 -> new Freed(text(in));
                case 4 -> new Survey(in.getLong(), in.getInt(), text(in));
                case 5 -> new Report(in.getLong(), verdict(in), tokens(in), list(in, LeaseCodec::lease));
                case 6 -> new Ask(in.getLong(), in.getLong(), list(in, LeaseCodec::text));
                case 7 -> new Answer(in.getLong(), verdict(in), in.getLong());
                case 8 -> held(in);
                case 9 -> new Drop(in.getLong());
                case 10 -> new Sync(in.get() != 0, list(in, LeaseCodec::held));
                case 12 -> new Settled(in.getLong());
                case 13 -> new Fetch(in.getLong(), in.getInt(), in.get() != 0, entryId(in), list(in, LeaseCodec::cell));
                case 14 -> new Fetched(in.getLong(), in.getInt(), page(in));
                default -> null;
            };
            return message == null || in.remaining() < Integer.BYTES + Long.BYTES
                    ? message
                    : Marked.of(message, new Mark(in.getInt(), in.getLong()));
        } catch (BufferUnderflowException | WireException e) {
            return null;
        }
    }

    private void page(MissingEntries.@Nullable Page page) {
        octet(page == null ? 0 : 1);
        if (page != null) {
            list(page.entries(), entry -> blob(StateCodec.encode(entry)));
            entryId(page.last());
        }
    }

    private static MissingEntries.@Nullable Page page(ByteBuffer in) throws WireException {
        if (in.get() == 0) {
            return null;
        }
        List<Entry> entries = new ArrayList<>();
        for (byte[] entry : list(in, LeaseCodec::blob)) {
            entries.add(StateCodec.decode(entry, 0));
        }
        return new MissingEntries.Page(entries, entryId(in));
    }

    private void entryId(@Nullable EntryId id) {
        octet(id == null ? 0 : 1);
        if (id != null) {
            octet(id.kind()).text(id.collection()).blob(id.key().toArray()).longs(id.owner());
        }
    }

    private static @Nullable EntryId entryId(ByteBuffer in) {
        return in.get() == 0
                ? null
                : new EntryId(Byte.toUnsignedInt(in.get()), text(in), Bytes.adopt(blob(in)), in.getLong());
    }

    private static StateFrame.Cell cell(ByteBuffer in) {
        return new StateFrame.Cell(in.getLong(), in.getInt(), in.getInt());
    }

    private LeaseCodec blob(byte[] bytes) {
        integer(bytes.length).room(bytes.length).put(bytes);
        return this;
    }

    private static byte[] blob(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private void held(Held claim) {
        longs(claim.attempt(), claim.token()).integer(claim.agreed()).list(claim.names(), this::text);
    }

    private static Held held(ByteBuffer in) {
        return new Held(in.getLong(), in.getLong(), in.getInt(), list(in, LeaseCodec::text));
    }

    private static Holder lease(ByteBuffer in) {
        return new Holder(text(in), text(in), in.getLong(), 1);
    }

    private static Tokens tokens(ByteBuffer in) {
        return new Tokens(in.getLong(), in.getLong());
    }

    /** A verdict of a later version is a refusal that may end at any moment. */
    private static Verdict verdict(ByteBuffer in) {
        int ordinal = Byte.toUnsignedInt(in.get());
        return ordinal < VERDICTS.length ? VERDICTS[ordinal] : Verdict.CONTENDED;
    }

    private LeaseCodec text(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        room(Short.BYTES + bytes.length).putShort((short) bytes.length).put(bytes);
        return this;
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }

    private <T> void list(List<T> items, Consumer<T> item) {
        room(Short.BYTES).putShort((short) items.size());
        items.forEach(item);
    }

    private static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> item) {
        List<T> items = new ArrayList<>();
        for (int left = Short.toUnsignedInt(in.getShort()); left > 0; left--) {
            items.add(item.apply(in));
        }
        return List.copyOf(items);
    }

    private LeaseCodec octet(int value) {
        room(1).put((byte) value);
        return this;
    }

    private LeaseCodec integer(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    private LeaseCodec longs(long... values) {
        for (long value : values) {
            room(Long.BYTES).putLong(value);
        }
        return this;
    }

    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
        }
        return out;
    }
}
