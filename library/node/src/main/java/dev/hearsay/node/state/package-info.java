/**
 * Shared state as an application sees it: the typed views and their writes. Start with
 * {@link dev.hearsay.node.state.NodeSharedState}, which puts the packages below this one together. Only {@code cooldown} stands above it.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state;

import org.jspecify.annotations.NullMarked;
