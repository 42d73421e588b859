/**
 * Requests and one-way messages over links. Start with {@link dev.hearsay.node.request.Requests}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.request;

import org.jspecify.annotations.NullMarked;
