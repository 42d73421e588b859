/**
 * Helpers of the API's own types: their JSON form, a node's figures as Micrometer's meters, its clock, and the
 * subclasses of the JDK's exceptions that are a {@link dev.hearsay.api.HearsayFailure}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.api.internal;

import org.jspecify.annotations.NullMarked;
