/**
 * Gossip of new entries: pushing, announcing and requesting them within a byte budget.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.state.spread;

import org.jspecify.annotations.NullMarked;
