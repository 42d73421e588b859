/**
 * A shop behind HAProxy that loses an instance under load. {@link dev.hearsay.examples.shop.ShopInstance} is the application. The other
 * classes run and measure it.
 */
@NullMarked
package dev.hearsay.examples.shop;

import org.jspecify.annotations.NullMarked;
