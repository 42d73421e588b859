/**
 * The seam between a node and its capabilities: each implements {@link dev.hearsay.node.feature.Feature} and gets a
 * {@link dev.hearsay.node.feature.FeatureContext}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.feature;

import org.jspecify.annotations.NullMarked;
