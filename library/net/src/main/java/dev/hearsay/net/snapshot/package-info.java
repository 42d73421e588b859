/**
 * The file in which a node remembers members and clocks, so that after a restart it finds its cluster and hears nothing
 * twice. It has the format of Serf's snapshots, so each program can start from the other's file.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.snapshot;

import org.jspecify.annotations.NullMarked;
