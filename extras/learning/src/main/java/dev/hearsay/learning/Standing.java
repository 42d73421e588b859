package dev.hearsay.learning;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where a member stands in {@link Finishing}, as it replies to a request with the model's name. On the wire, as {@link DataOutputStream}
 * writes them: the names of role and trust, the checksum, the counted members, and the counted pairs of skipped member and cause. Readers
 * ignore what follows.
 *
 * @param checksum of the final model's file. It and the two lists are set only with {@link Role#FINISHED}
 */
record Standing(Role role, Trust trust, int checksum, List<String> members, SortedMap<String, String> skipped) {
    private static final Codec<Standing> CODEC = Codec.of(Standing::encode, Standing::decode);

    static final RequestType<String, Standing> ASK =
            RequestType.of("hearsay.models.standing", Codec.TEXT, CODEC).withTimeout(SilenceWatch.LONGEST_REPLY);

    /** Asks too, and makes the sender the member's collector if it has none. */
    static final RequestType<String, Standing> ENLIST =
            RequestType.of("hearsay.models.enlist", Codec.TEXT, CODEC).withTimeout(SilenceWatch.LONGEST_REPLY);

    static final Standing ABSENT = of(Role.ABSENT, Trust.ALL);

    enum Role {
        /** It has no closing call. */
        ABSENT,
        /** It waits, but not for the sender. */
        WAITING,
        /** It waits for the sender's result. */
        ENLISTED,
        /** It enlists members, or averages their models. */
        COLLECTING,
        FINISHED
    }

    static Standing of(Role role, Trust trust) {
        return new Standing(role, trust, 0, List.of(), new TreeMap<>());
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(role.name());
            out.writeUTF(trust.name());
            out.writeInt(checksum);
            out.writeInt(members.size());
            for (String member : members) {
                out.writeUTF(member);
            }
            out.writeInt(skipped.size());
            for (Map.Entry<String, String> entry : skipped.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeUTF(Tensor.printable(entry.getValue()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static Standing decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            Standing standing = new Standing(
                    Role.valueOf(in.readUTF()),
                    Trust.valueOf(in.readUTF()),
                    in.readInt(),
                    new ArrayList<>(),
                    new TreeMap<>());
            for (int left = in.readInt(); left > 0; left--) {
                standing.members.add(in.readUTF());
            }
            for (int left = in.readInt(); left > 0; left--) {
                standing.skipped.put(in.readUTF(), in.readUTF());
            }
            return standing;
        } catch (IOException | IllegalArgumentException e) {
            throw Piece.malformed();
        }
    }
}
