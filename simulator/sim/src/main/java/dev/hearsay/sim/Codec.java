package dev.hearsay.sim;

import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;

/**
 * Carries a message from sender to receiver, optionally through the real encoding. A correct codec does not change the
 * trace hash.
 */
public interface Codec {
    /** Hands messages over as they are. */
    Codec NONE = new Codec() {
        @Override
        public Message packet(SimNode from, SimNode to, Message message) {
            return message;
        }

        @Override
        public StreamMessage stream(SimNode from, SimNode to, StreamMessage message) {
            return message;
        }
    };

    /** Returns the packet as the receiver decodes it. */
    Message packet(SimNode from, SimNode to, Message message);

    /** Returns a stream's request or reply as the receiver decodes it. */
    StreamMessage stream(SimNode from, SimNode to, StreamMessage message);
}
