/**
 * The first join, which the start and the discovery clients wait for.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.spring.join;

import org.jspecify.annotations.NullMarked;
