package dev.hearsay.sim;

import dev.hearsay.core.Message;
import org.jspecify.annotations.Nullable;

/** Decides the effect of flipped bits on a packet. {@link WireCodec} implements it with the real encoding. */
@FunctionalInterface
public interface Damage {
    /**
     * Flips bits in a packet and returns what the receiver decodes.
     *
     * @param from who sent it
     * @param to where it arrives
     * @param message what was sent
     * @param bits 64 random bits: the same give the same damage
     * @return what it says now; null if the receiver refuses it
     */
    @Nullable Message packet(SimNode from, SimNode to, Message message, long bits);
}
