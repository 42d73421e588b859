/** Members average their models with a few random peers, without a server. */
@NullMarked
package dev.hearsay.learning;

import org.jspecify.annotations.NullMarked;
