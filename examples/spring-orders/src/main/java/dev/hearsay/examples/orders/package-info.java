/** Two services and a gateway. They share one jar, and a Spring profile picks the role. */
@NullMarked
package dev.hearsay.examples.orders;

import org.jspecify.annotations.NullMarked;
