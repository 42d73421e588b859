/**
 * Helpers of the API's own types: their JSON form, a node's figures as Micrometer's meters, and its clock.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.api.internal;

import org.jspecify.annotations.NullMarked;
