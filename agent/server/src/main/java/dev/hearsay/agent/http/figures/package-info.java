/**
 * What the agent and its node counted, for programs that watch them: {@link dev.hearsay.agent.http.figures.PrometheusMetrics} as it is,
 * {@link dev.hearsay.agent.http.figures.FigureSampler} as it was, second by second.
 */
@NullMarked
package dev.hearsay.agent.http.figures;

import org.jspecify.annotations.NullMarked;
