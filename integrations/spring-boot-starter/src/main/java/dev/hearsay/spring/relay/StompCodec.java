package dev.hearsay.spring.relay;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeType;

/** Converts what a broker needs of a message: destination, session, content type, STOMP headers and body. library/wire/design/wire-format.md has the format. */
final class StompCodec implements Codec<Message<?>> {
    private static final int VERSION = 1;

    @Override
    public byte[] encode(Message<?> message) {
        if (!(message.getPayload() instanceof byte[] body)) {
            throw new IllegalArgumentException("a STOMP message must have bytes as its payload: use convertAndSend");
        }
        SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.wrap(message);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeUTF(requireNonNull(head.getDestination()));
            out.writeUTF(Objects.toString(head.getSessionId(), ""));
            out.writeUTF(Objects.toString(head.getContentType(), ""));
            for (Map.Entry<String, List<String>> header :
                    head.toNativeHeaderMap().entrySet()) {
                for (String value : header.getValue()) {
                    out.writeBoolean(true);
                    out.writeUTF(header.getKey());
                    out.writeUTF(value);
                }
            }
            out.writeBoolean(false);
            out.write(body);
        } catch (IOException e) {
            throw new IllegalArgumentException("a STOMP header must have less than 64 KiB", e);
        }
        return bytes.toByteArray();
    }

    @Override
    public Message<?> decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int version = in.readUnsignedByte();
            if (version != VERSION) {
                throw new IllegalArgumentException("a relayed STOMP message has the unknown version " + version);
            }
            SimpMessageHeaderAccessor head = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
            head.setDestination(in.readUTF());
            readOptional(in).ifPresent(head::setSessionId);
            readOptional(in).map(MimeType::valueOf).ifPresent(head::setContentType);
            while (in.readBoolean()) {
                head.addNativeHeader(in.readUTF(), in.readUTF());
            }
            return MessageBuilder.createMessage(in.readAllBytes(), head.getMessageHeaders());
        } catch (IOException e) {
            throw new IllegalArgumentException("a relayed STOMP message is malformed", e);
        }
    }

    private static Optional<String> readOptional(DataInputStream in) throws IOException {
        return Optional.of(in.readUTF()).filter(text -> !text.isEmpty());
    }
}
