/** Failed calls between Spring services when an instance ends, with Hearsay and with Eureka. */
@NullMarked
package dev.hearsay.bench.spring;

import org.jspecify.annotations.NullMarked;
