/**
 * libp2p's protocols as codecs and state machines over bytes, without sockets, threads or a clock. From the socket up:
 *
 * <pre>
 * Connection    Multistream, then NoiseHandshake, then Multistream again; after that NoiseCipher
 * Muxer         Yamux or Mplex: many Streams on one connection
 * Session       what runs on the streams: GossipReader, GossipWriter, Call, Responder, Identify, ping
 * </pre>
 *
 * <p>Output is pulled. The driver asks for a record when its socket has room, so whatever waits can still be overtaken
 * or cancelled. {@code Bounds} has the bounds.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.wire;

import org.jspecify.annotations.NullMarked;
