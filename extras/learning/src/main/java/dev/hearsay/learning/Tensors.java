package dev.hearsay.learning;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model's named tensors, held as one file in the safetensors format. PyTorch, NumPy, JAX and DJL read and write it. Immutable and
 * thread-safe.
 *
 * <p>A file has at most 1 GiB, and its header at most 8 MiB. What is malformed throws {@link IllegalArgumentException}, with the tensor
 * and the cause in the message.
 */
public final class Tensors {
    static final int MAX_BYTES = 1 << 30;

    private static final int WRITE_BYTES = 4 << 20;

    final byte[] file;
    final Header header;

    Tensors(byte[] file, Header header) {
        this.file = file;
        this.header = header;
    }

    /**
     * Checks a safetensors file.
     *
     * @param file is not copied, and must not change afterwards
     */
    public static Tensors read(byte[] file) {
        Header header = Header.parse(requireNonNull(file, "file is null"));
        header.checkLength(file.length);
        header.checkLimit(MAX_BYTES);
        return new Tensors(file, header);
    }

    /**
     * Reads a safetensors file to the end of the stream, which stays open. The data is allocated once, after the header has been checked.
     *
     * @param maxBytes the longest file to accept
     * @throws ModelTooLargeException if the header announces more; the data is not read then
     */
    public static Tensors read(InputStream in, int maxBytes) throws IOException {
        byte[] start = requireNonNull(in, "in is null").readNBytes(Header.PREFIX_BYTES);
        byte[] json = in.readNBytes(Header.dataStart(start) - start.length);
        start = Arrays.copyOf(start, start.length + json.length);
        System.arraycopy(json, 0, start, Header.PREFIX_BYTES, json.length);
        Header header = Header.parse(start);
        header.checkLimit(Math.min(maxBytes, MAX_BYTES));
        byte[] file = Arrays.copyOf(start, (int) header.fileBytes());
        int length = start.length + in.readNBytes(file, start.length, file.length - start.length);
        header.checkLength(length == file.length && in.read() >= 0 ? length + 1L : length);
        return new Tensors(file, header);
    }

    /** Returns a builder, for a trainer that keeps its weights in arrays. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the names of the tensors, sorted. Immutable. */
    public List<String> names() {
        return List.copyOf(header.tensors().keySet());
    }

    /**
     * Returns a tensor's element type as safetensors spells it, such as {@code F32} or {@code I64}.
     *
     * @throws IllegalArgumentException if there is no such tensor
     */
    public String dtype(String name) {
        return tensor(name).type().name();
    }

    /**
     * Returns a tensor's shape, which is empty for a scalar.
     *
     * @throws IllegalArgumentException if there is no such tensor
     */
    public long[] shape(String name) {
        return tensor(name).shape().stream().mapToLong(Long::longValue).toArray();
    }

    /**
     * Returns a copy of a tensor's values, in row-major order. F64 is rounded.
     *
     * @throws IllegalArgumentException if there is no such tensor, or it is not F64, F32, F16 or BF16
     */
    public float[] floats(String name) {
        Tensor tensor = tensor(name);
        if (tensor.type().use != DType.Use.AVERAGED) {
            throw Tensor.invalid(name, "is " + tensor.type() + ", not F64, F32, F16 or BF16");
        }
        float[] values = new float[tensor.count()];
        tensor.type().read(file, header.dataStart() + (int) tensor.begin(), values, 0, values.length);
        return values;
    }

    /** Returns the length of the file in bytes. */
    public int size() {
        return file.length;
    }

    /** Returns a copy of the file. */
    public byte[] toBytes() {
        return file.clone();
    }

    /** Writes the file without copying it. The stream stays open. */
    public void writeTo(OutputStream out) throws IOException {
        requireNonNull(out, "out is null");
        // A file's stream copies each write into native memory.
        for (int start = 0; start < file.length; start += WRITE_BYTES) {
            out.write(file, start, Math.min(WRITE_BYTES, file.length - start));
        }
    }

    /** Returns whether the other has the same file, byte for byte. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Tensors tensors && Arrays.equals(file, tensors.file);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(file);
    }

    @Override
    public String toString() {
        return header.tensors().size() + " tensors in " + file.length + " bytes";
    }

    private Tensor tensor(String name) {
        Tensor tensor = header.tensors().get(requireNonNull(name, "name is null"));
        if (tensor == null) {
            throw Tensor.invalid(name, "is not in this model");
        }
        return tensor;
    }

    /** Collects F32 tensors. Not thread-safe. */
    public static final class Builder {
        private final List<Tensor> tensors = new ArrayList<>();
        private final List<float[]> data = new ArrayList<>();
        private long end;

        private Builder() {}

        /**
         * Adds a tensor.
         *
         * @param values in row-major order; {@link #build} copies them
         * @param shape the size of each dimension; none for a scalar
         * @throws IllegalArgumentException if the shape has another number of elements
         */
        public Builder put(String name, float[] values, long... shape) {
            requireNonNull(values, "values is null");
            if (requireNonNull(name, "name is null").equals(Header.METADATA)) {
                throw Tensor.invalid(name, "has a name that safetensors reserves");
            }
            List<Long> sizes = Arrays.stream(requireNonNull(shape, "shape is null"))
                    .boxed()
                    .toList();
            if (Header.elements(name, sizes) != values.length) {
                throw Tensor.invalid(name, "has " + values.length + " values, which do not fit the shape " + sizes);
            }
            long begin = end;
            end += (long) values.length * Float.BYTES;
            tensors.add(new Tensor(name, DType.F32, sizes, begin, end));
            data.add(values);
            return this;
        }

        /**
         * Returns the tensors.
         *
         * @throws IllegalArgumentException if two have the same name, or they are too large
         */
        public Tensors build() {
            byte[] start = Header.write(tensors);
            Header header = Header.parse(start);
            header.checkLimit(MAX_BYTES);
            byte[] file = Arrays.copyOf(start, (int) header.fileBytes());
            for (int i = 0; i < tensors.size(); i++) {
                float[] values = data.get(i);
                DType.F32.write(
                        values, 0, file, start.length + (int) tensors.get(i).begin(), values.length);
            }
            return new Tensors(file, header);
        }
    }
}
