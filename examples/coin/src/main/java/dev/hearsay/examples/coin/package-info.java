/** Strangers spread transactions and blocks, and drop those who lie. */
@NullMarked
package dev.hearsay.examples.coin;

import org.jspecify.annotations.NullMarked;
