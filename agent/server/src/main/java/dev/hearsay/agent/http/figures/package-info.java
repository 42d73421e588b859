/**
 * The metrics of the agent and its node. {@link dev.hearsay.agent.http.figures.PrometheusMetrics} has their current
 * values, and {@link dev.hearsay.agent.http.figures.FigureSampler} their history, second by second.
 */
@NullMarked
package dev.hearsay.agent.http.figures;

import org.jspecify.annotations.NullMarked;
