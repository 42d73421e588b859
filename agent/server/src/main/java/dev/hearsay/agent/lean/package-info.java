/**
 * Stand-ins for three libraries that load too slowly for a short command: picocli, Jackson and msgpack-core's packer.
 * {@code members} took 75 ms of CPU with them, and 199 ms through picocli. Each does only the common case, and everything
 * else uses the library.
 */
@NullMarked
package dev.hearsay.agent.lean;

import org.jspecify.annotations.NullMarked;
