/**
 * Experiments with whole peers, which find their neighbors by themselves. Those in {@code sim} wire routers in advance.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.gossipsub.trial;

import org.jspecify.annotations.NullMarked;
