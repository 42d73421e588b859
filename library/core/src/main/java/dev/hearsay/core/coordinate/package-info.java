/**
 * Network coordinates: how far apart two members are, without measuring each pair. The algorithm is Vivaldi (Dabek et
 * al. 2004), as in Serf.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.core.coordinate.Coordinate}. Everything else here is internal.
 */
@NullMarked
package dev.hearsay.core.coordinate;

import org.jspecify.annotations.NullMarked;
