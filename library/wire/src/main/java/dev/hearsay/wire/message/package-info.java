/**
 * The formats of single messages, without the layers around them.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.wire.message;

import org.jspecify.annotations.NullMarked;
