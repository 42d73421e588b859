/**
 * The API that applications call. Its centre is {@link dev.hearsay.api.Cluster}. The artifact {@code hearsay}
 * implements it over sockets, and {@code hearsay-sim} in virtual time, for tests.
 *
 * <p><b>Public API</b>.
 */
@NullMarked
package dev.hearsay.api;

import org.jspecify.annotations.NullMarked;
