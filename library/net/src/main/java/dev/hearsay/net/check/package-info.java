/**
 * Runs HTTP, TCP, gRPC and script checks with Consul's verdicts, on threads of their own. A check connects only to the host that it names:
 * it uses no proxy and follows no redirect.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.check;

import org.jspecify.annotations.NullMarked;
