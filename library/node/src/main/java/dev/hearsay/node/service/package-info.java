/**
 * Services as facts of shared state. {@code Registry} writes this member's facts and runs its checks. {@code Catalog} reads the facts of
 * all members.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.service;

import org.jspecify.annotations.NullMarked;
