/**
 * Membership: who is in the cluster, which of two claims about a member wins, and when a member is given up.
 *
 * <p>{@link dev.hearsay.core.membership.Precedence} is the rule; {@link dev.hearsay.core.membership.MemberTable} the
 * memory; {@link dev.hearsay.core.membership.Membership} applies one to the other, and
 * {@link dev.hearsay.core.membership.Suspicions} handles accusations. After SWIM (Das, Gupta, Motivala, DSN 2002,
 * section 4.2) and memberlist, with the deviations that library/core/design/protocol.md lists.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.membership;

import org.jspecify.annotations.NullMarked;
