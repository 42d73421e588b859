/**
 * Records as JSON, what a schema says of them, and {@link dev.hearsay.agent.http.json.Problem}s: why a request is refused.
 */
@NullMarked
package dev.hearsay.agent.http.json;

import org.jspecify.annotations.NullMarked;
