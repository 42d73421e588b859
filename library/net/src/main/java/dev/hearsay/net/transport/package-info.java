/**
 * Event loops and sockets: Netty's native transport for Linux if the application has it, otherwise the JDK's.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.transport;

import org.jspecify.annotations.NullMarked;
