package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.wire.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Sees a model's floating-point values as one vector, cut into blocks. The tensors are taken in the order of their names, so two files
 * with the same names, types and shapes have the same blocks, however their writers arranged them.
 */
final class Layout {
    /** Part of the wire format. 512 KiB of F32: large enough to fill a link, and small enough to keep several in flight. */
    static final int BLOCK_VALUES = 1 << 17;

    private final long hash;
    private final List<List<Span>> blocks = new ArrayList<>();
    private int largestBlock;

    /**
     * The part of a tensor that lies in one block.
     *
     * @param offset where it begins in the file
     * @param index where it begins in the block
     */
    private record Span(Tensor tensor, int offset, int index, int count) {}

    /** Throws {@link IllegalArgumentException} unless the model can be averaged. */
    Layout(Header header) {
        int index = 0;
        for (Tensor tensor : header.tensors().values()) {
            if (tensor.type().use == DType.Use.REFUSED) {
                throw Tensor.invalid(tensor.name(), "is " + tensor.type() + ": convert it to F32, F16 or BF16");
            }
            for (int done = 0; tensor.type().use == DType.Use.AVERAGED && done < tensor.count(); ) {
                if (index == 0) {
                    blocks.add(new ArrayList<>());
                }
                int count = Math.min(tensor.count() - done, BLOCK_VALUES - index);
                int offset = header.dataStart()
                        + (int) tensor.begin()
                        + done * tensor.type().bytes();
                blocks.get(blocks.size() - 1).add(new Span(tensor, offset, index, count));
                largestBlock = Math.max(largestBlock, index + count);
                index = (index + count) % BLOCK_VALUES;
                done += count;
            }
        }
        if (blocks.isEmpty()) {
            throw new IllegalArgumentException("the model has no F32, F16, BF16 or F64 values to average");
        }
        hash = hash(header);
    }

    /** Returns a hash of the names, types and shapes. */
    long hash() {
        return hash;
    }

    int blocks() {
        return blocks.size();
    }

    /** Returns an array that any block fits into. */
    float[] newBuffer() {
        return new float[largestBlock];
    }

    /** Reads a block from the file, and returns its number of values. */
    int read(byte[] file, int block, float[] values) {
        int count = 0;
        for (Span span : blocks.get(block)) {
            span.tensor.type().read(file, span.offset, values, span.index, span.count);
            count += span.count;
        }
        return count;
    }

    void write(float[] values, int block, byte[] file) {
        for (Span span : blocks.get(block)) {
            span.tensor.type().write(values, span.index, file, span.offset, span.count);
        }
    }

    /** Returns the length of a block on the wire. */
    int encodedBytes(int block, WirePrecision precision) {
        return blocks.get(block).stream()
                .mapToInt(span -> span.count * precision.of(span.tensor.type()).bytes())
                .sum();
    }

    /** Copies a block from the file into a message. */
    void encode(byte[] file, int block, WirePrecision precision, byte[] message, int start) {
        int position = start;
        for (Span span : blocks.get(block)) {
            DType stored = span.tensor.type();
            DType sent = precision.of(stored);
            if (sent == stored) {
                System.arraycopy(file, span.offset, message, position, span.count * sent.bytes());
            } else {
                float[] values = new float[span.count];
                stored.read(file, span.offset, values, 0, span.count);
                sent.write(values, 0, message, position, span.count);
            }
            position += span.count * sent.bytes();
        }
    }

    /** Reads a block from a message. */
    void decode(byte[] message, int start, int block, WirePrecision precision, float[] values) {
        int position = start;
        for (Span span : blocks.get(block)) {
            DType sent = precision.of(span.tensor.type());
            sent.read(message, position, values, span.index, span.count);
            position += span.count * sent.bytes();
        }
    }

    /** Rounds a block's values as sending them would. */
    void round(int block, WirePrecision precision, float[] values) {
        for (Span span : blocks.get(block)) {
            if (precision.of(span.tensor.type()) != span.tensor.type()) {
                for (int i = span.index; i < span.index + span.count; i++) {
                    values[i] = Halves.fromBf16(Halves.toBf16(values[i]));
                }
            }
        }
    }

    /** Throws {@link IllegalArgumentException} unless the difference between two models' blocks is finite. */
    void checkDifference(int block, float[] difference) {
        check(block, i -> Float.isNaN(difference[i]), i -> "contains NaN");
        check(block, i -> Float.isInfinite(difference[i]), i -> "has its infinities in other places");
    }

    /** Throws {@link IllegalArgumentException}, with tensor and cause, at the first index of a block that is wrong. */
    void check(int block, IntPredicate isWrong, IntFunction<String> cause) {
        for (Span span : blocks.get(block)) {
            for (int i = span.index; i < span.index + span.count; i++) {
                if (isWrong.test(i)) {
                    throw Tensor.invalid(span.tensor.name(), cause.apply(i));
                }
            }
        }
    }

    /** Describes the first tensor in which two models differ, as in "tensor 'w' is F32 [3], not F32 [2]". */
    static String difference(Header actual, Header expected) {
        TreeSet<String> names = new TreeSet<>(expected.tensors().keySet());
        names.addAll(actual.tensors().keySet());
        for (String name : names) {
            Tensor is = actual.tensors().get(name);
            Tensor should = expected.tensors().get(name);
            if (is == null || should == null) {
                return Tensor.label(name) + (is == null ? " is missing" : " is not expected");
            }
            if (!is.form().equals(should.form())) {
                return Tensor.label(name) + " is " + is.form() + ", not " + should.form();
            }
        }
        return "the tensors differ";
    }

    private static long hash(Header header) {
        MessageDigest digest = Sha256.newDigest();
        for (Tensor tensor : header.tensors().values()) {
            digest.update((tensor.name().length() + ":" + tensor.name() + tensor.form()).getBytes(UTF_8));
        }
        return ByteBuffer.wrap(digest.digest()).getLong();
    }
}
