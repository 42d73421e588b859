/** One experiment with hundreds of members, run on real sockets, in the simulator and with Serf's agents. */
@NullMarked
package dev.hearsay.bench.scale;

import org.jspecify.annotations.NullMarked;
