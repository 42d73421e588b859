/**
 * Implements {@link dev.hearsay.api.Cluster} on a node of the core. A driver extends {@link dev.hearsay.node.NodeCluster}
 * and supplies a loop and connections, so an application meets the same code over sockets and in virtual time. Each
 * capability is a package, with an entry in {@code FeatureList}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node;

import org.jspecify.annotations.NullMarked;
