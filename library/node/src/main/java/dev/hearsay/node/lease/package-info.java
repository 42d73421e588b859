/**
 * Leases and claims. The protocol is a set of state machines without I/O: they take the time as an argument, and put
 * messages, timers and outcomes into a {@code LeaseOutbox}. {@code LeaseDriver} runs them on the node's loop, and
 * {@code NodeLeases} is what applications call.
 *
 * <pre>
 * leases   Candidate  -- Propose, Renew, Release --&gt;  Voter      at each named voter
 *          Surveys    -- Survey -------------------&gt;  Voter
 * claims   Claimant   -- Ask, Held, Drop, Sync ----&gt;  ClaimTable at each live member
 * </pre>
 *
 * <p>{@code Visibility} passes shared state from one holder to the next.
 *
 * <p>{@code src/test/spin/leases.pml} is the model of {@code Candidate} and {@code Voter}. Change it with them.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.lease;

import org.jspecify.annotations.NullMarked;
