/**
 * What this machine says about itself: its name, its network interfaces and their addresses, and which of them others can
 * reach. Asks the kernel only: no name is looked up, and nothing is sent.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.host;

import org.jspecify.annotations.NullMarked;
