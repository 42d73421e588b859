/**
 * Requests and one-way messages between members. Start with {@link dev.hearsay.api.Cluster#request}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api.message;

import org.jspecify.annotations.NullMarked;
