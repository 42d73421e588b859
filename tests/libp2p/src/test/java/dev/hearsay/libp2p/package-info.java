/** Our GossipSub peer with js-libp2p and Kubo. */
@NullMarked
package dev.hearsay.libp2p;

import org.jspecify.annotations.NullMarked;
