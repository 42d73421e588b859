/**
 * What an orchestrator and Prometheus ask of a member: {@code /livez}, {@code /readyz} and {@code /metrics}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.probe;

import org.jspecify.annotations.NullMarked;
