/**
 * A node's figures as Micrometer's meters, for the agent and for applications.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.api.node.metrics;

import org.jspecify.annotations.NullMarked;
