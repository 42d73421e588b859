/** Large and small messages to many subscribers, by a topic, by Redis and by NATS. */
@NullMarked
package dev.hearsay.bench.topic;

import org.jspecify.annotations.NullMarked;
