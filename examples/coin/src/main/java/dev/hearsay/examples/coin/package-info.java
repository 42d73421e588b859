/**
 * A toy coin among strangers. {@link dev.hearsay.examples.coin.CoinNode} has the validators, and
 * {@link dev.hearsay.examples.coin.Story} runs twelve nodes and two liars.
 */
@NullMarked
package dev.hearsay.examples.coin;

import org.jspecify.annotations.NullMarked;
