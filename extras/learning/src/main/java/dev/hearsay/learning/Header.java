package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The header of a safetensors file: its length in 8 bytes, and then a JSON object with each tensor's {@code dtype}, {@code shape} and
 * {@code data_offsets}. The data follows, without gaps or overlaps. A header is checked completely before anything is allocated for the
 * data. What is wrong throws {@link IllegalArgumentException}.
 *
 * @param tensors by name
 * @param dataStart the length of the header, with its first 8 bytes
 * @param fileBytes the length of the whole file
 */
record Header(SortedMap<String, Tensor> tensors, int dataStart, long fileBytes) {
    static final int PREFIX_BYTES = Long.BYTES;
    static final String METADATA = "__metadata__";

    /** Room for 80,000 tensors. A header must fit into one reply. */
    private static final int MAX_JSON_BYTES = 8 << 20;

    /** As in NumPy. */
    private static final int MAX_DIMENSIONS = 64;

    /** Far beyond any file, and too small to overflow when multiplied by an element's bits. */
    private static final long MAX_NUMBER = 1L << 56;

    private static final Comparator<Tensor> BY_OFFSET =
            Comparator.comparingLong(Tensor::begin).thenComparingLong(Tensor::end);
    private static final JsonFactory JSON = JsonFactory.builderWithJackson2Defaults()
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();

    /** Returns where the data starts, given at least the first 8 bytes of a file. */
    static int dataStart(byte[] file) {
        if (file.length < PREFIX_BYTES) {
            throw notSafetensors("it has only " + file.length + " bytes");
        }
        long length = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).getLong();
        if (length >= 0 && length <= MAX_JSON_BYTES) {
            return PREFIX_BYTES + (int) length;
        }
        throw notSafetensors(
                file[0] == 'P' && file[1] == 'K'
                        ? "it is a zip archive, as torch.save writes. Use safetensors.torch.save"
                        : "its first 8 bytes announce a header of " + Long.toUnsignedString(length)
                                + " bytes, and the limit is " + MAX_JSON_BYTES);
    }

    /** Reads the header at the start of a file. The data need not be there. */
    static Header parse(byte[] file) {
        int dataStart = dataStart(file);
        if (file.length < dataStart) {
            throw new IllegalArgumentException(
                    "the file is cut in its header, after " + file.length + " of " + dataStart + " bytes");
        }
        ByteBuffer json = ByteBuffer.wrap(file, PREFIX_BYTES, dataStart - PREFIX_BYTES);
        try (JsonParser parser = JSON.createParser(
                ObjectReadContext.empty(), UTF_8.newDecoder().decode(json).toString())) {
            SortedMap<String, Tensor> tensors = tensors(parser);
            return new Header(tensors, dataStart, dataStart + dataBytes(tensors.values()));
        } catch (CharacterCodingException e) {
            throw notSafetensors("its header is not UTF-8");
        } catch (JacksonException e) {
            throw notSafetensors("its header is not JSON: " + Tensor.printable(e.getOriginalMessage()));
        }
    }

    /** Throws unless the file has exactly the data that this header lists. */
    void checkLength(long actual) {
        if (actual > fileBytes) {
            throw new IllegalArgumentException(
                    "the file goes on after its last tensor, which ends at byte " + fileBytes);
        }
        if (actual < fileBytes) {
            throw Tensor.invalid(firstBeyond(actual), "is cut: the file has " + actual + " of " + fileBytes + " bytes");
        }
    }

    /** Throws if the file is longer than the limit. */
    void checkLimit(int maxBytes) {
        if (fileBytes > maxBytes) {
            throw new ModelTooLargeException(Tensor.label(firstBeyond(maxBytes)) + " ends beyond the limit of "
                    + maxBytes + " bytes: the model has " + fileBytes);
        }
    }

    private String firstBeyond(long position) {
        return tensors.values().stream()
                .filter(tensor -> dataStart + tensor.end() > position)
                .min(BY_OFFSET)
                .map(Tensor::name)
                .orElse(METADATA);
    }

    /** Returns the header of these tensors, padded with spaces so that the data is aligned. */
    static byte[] write(List<Tensor> tensors) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[PREFIX_BYTES]);
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject();
            for (Tensor tensor : tensors) {
                json.writeObjectPropertyStart(tensor.name());
                json.writeStringProperty("dtype", tensor.type().name());
                json.writeArrayPropertyStart("shape");
                for (long size : tensor.shape()) {
                    json.writeNumber(size);
                }
                json.writeEndArray();
                json.writeName("data_offsets");
                json.writeArray(new long[] {tensor.begin(), tensor.end()}, 0, 2);
                json.writeEndObject();
            }
            json.writeEndObject();
        }
        while (out.size() % Long.BYTES != 0) {
            out.write(' ');
        }
        byte[] header = out.toByteArray();
        ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).putLong(header.length - (long) PREFIX_BYTES);
        return header;
    }

    private static SortedMap<String, Tensor> tensors(JsonParser json) {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            throw notSafetensors("its header is not a JSON object");
        }
        SortedMap<String, Tensor> tensors = new TreeMap<>();
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            json.nextToken();
            if (name.equals(METADATA)) {
                json.skipChildren();
            } else if (tensors.put(name, tensor(name, json)) != null) {
                throw Tensor.invalid(name, "is listed twice");
            }
        }
        if (json.nextToken() != null) {
            throw notSafetensors("its header goes on after the JSON object");
        }
        return tensors;
    }

    private static Tensor tensor(String name, JsonParser json) {
        DType type = null;
        List<Long> shape = null;
        List<Long> offsets = null;
        boolean isObject = json.currentToken() == JsonToken.START_OBJECT;
        for (String field = isObject ? json.nextName() : null; field != null; field = json.nextName()) {
            json.nextToken();
            switch (field) {
                case "dtype" -> type = type(name, json.getString());
                case "shape" -> shape = numbers(name, field, json);
                case "data_offsets" -> offsets = numbers(name, field, json);
                default -> json.skipChildren();
            }
        }
        if (type == null || shape == null || offsets == null || offsets.size() != 2) {
            throw Tensor.invalid(name, "needs a dtype, a shape and two data_offsets");
        }
        Tensor tensor = new Tensor(name, type, shape, offsets.get(0), offsets.get(1));
        if (elements(name, shape) * type.bits != (tensor.end() - tensor.begin()) * Byte.SIZE) {
            throw Tensor.invalid(name, "is " + tensor.form() + ", which does not fit its data_offsets " + offsets);
        }
        return tensor;
    }

    /** Returns the number of elements in a shape. */
    static long elements(String name, List<Long> shape) {
        long count = shape.contains(0L) ? 0 : 1;
        for (long size : shape) {
            if (size < 0 || (count > 0 && size > MAX_NUMBER / count)) {
                throw Tensor.invalid(name, "has the impossible shape " + shape);
            }
            count *= size;
        }
        return count;
    }

    private static DType type(String name, String text) {
        for (DType type : DType.values()) {
            if (type.name().equals(text)) {
                return type;
            }
        }
        throw Tensor.invalid(name, "has the unknown dtype '" + Tensor.printable(text) + "'");
    }

    private static List<Long> numbers(String name, String field, JsonParser json) {
        List<Long> numbers = new ArrayList<>();
        boolean isArray = json.currentToken() == JsonToken.START_ARRAY;
        while (isArray && json.nextToken() == JsonToken.VALUE_NUMBER_INT && numbers.size() < MAX_DIMENSIONS) {
            if (json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                    || json.getLongValue() < 0
                    || json.getLongValue() > MAX_NUMBER) {
                throw Tensor.invalid(name, "has the impossible number " + json.getString() + " in its " + field);
            }
            numbers.add(json.getLongValue());
        }
        if (json.currentToken() != JsonToken.END_ARRAY) {
            throw Tensor.invalid(name, "needs a list of at most " + MAX_DIMENSIONS + " integers as its " + field);
        }
        return List.copyOf(numbers);
    }

    private static long dataBytes(Collection<Tensor> tensors) {
        long end = 0;
        String previous = "";
        for (Tensor tensor : tensors.stream().sorted(BY_OFFSET).toList()) {
            if (tensor.begin() != end) {
                String cause = tensor.begin() < end ? "overlaps " + Tensor.label(previous) : "follows a gap";
                throw Tensor.invalid(tensor.name(), cause + ": it begins at " + tensor.begin() + " instead of " + end);
            }
            end = tensor.end();
            previous = tensor.name();
        }
        return end;
    }

    private static IllegalArgumentException notSafetensors(String cause) {
        return new IllegalArgumentException("this is not a safetensors file: " + cause);
    }
}
