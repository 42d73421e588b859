/** What an orchestrator and Prometheus ask of a member: {@code /livez}, {@code /readyz} and {@code /metrics}. Internal. */
@NullMarked
package dev.hearsay.net.probe;

import org.jspecify.annotations.NullMarked;
