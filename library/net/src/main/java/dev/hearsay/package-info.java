/**
 * The entry point: {@link dev.hearsay.Hearsay#builder()} configures and starts a member, which applications use through
 * {@link dev.hearsay.api.Cluster}.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay;

import org.jspecify.annotations.NullMarked;
