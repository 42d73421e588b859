/**
 * Shared state: facts that each member publishes about itself, and maps, sets, counters and registers that all members
 * write. Everything consists of {@linkplain dev.hearsay.core.state.Entry entries}. Of two versions every node keeps the
 * greater one, so nodes converge in whatever order the versions arrive.
 *
 * <pre>
 *   the member that writes                                     every other member
 *
 *   SharedState.write                                          Event.StateChanged, for the application
 *     |  DeltaMutator makes entries of it                        ^
 *     v                                                          |
 *   Merging.put: into the StateTable                           Merging.merge: into the StateTable, if greater
 *     |                                                          ^
 *     v                                                          |
 *   Spreading.onRound ======== StateFrame.News =============&gt; SharedState.onPacket
 *   Exchange.onTick ========== what the other misses =======&gt;
 * </pre>
 *
 * <p>This package has the vocabulary, and {@code SharedState}, which connects the packages below it. Each of those uses
 * only the ones before it: {@code table}, {@code merge}, {@code spread}, {@code time}, {@code exchange}.
 *
 * <p><b>Public API:</b> {@link dev.hearsay.core.state.StateConfig}, {@link dev.hearsay.core.state.StateOverrun}.
 * Everything else here is internal.
 */
@NullMarked
package dev.hearsay.core.state;

import org.jspecify.annotations.NullMarked;
