/** A large message to many subscribers, by a topic and by Redis. */
@NullMarked
package dev.hearsay.bench.topic;

import org.jspecify.annotations.NullMarked;
