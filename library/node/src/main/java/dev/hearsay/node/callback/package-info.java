/**
 * Brings events and the outcomes of futures from the node's loop to the application. The loop never runs or waits for
 * the application's code, and a callback may wait for a future without a deadlock.
 *
 * <pre>
 * on the loop     an event                     an outcome
 *                    |                            |
 *                    |                         Promises     fails all when the node stops
 *                    v                            v
 *                 ListenerQueue                NodeFuture   get and join return here
 *                 one for each listener           | chained functions
 *                    |                            v
 *                    |                         FallbackExecutor
 *                    |                            |   '- stuck behind a blocked callback: the library's pool
 *                    v                            v
 *                 the application's executor, or by default the library's pools in net.callback:
 *
 *                 BatchingExecutor   one wake-up for the tasks of a turn; SpinWait stays awake for a reply or a write
 *                 CallbackQueue      takes tasks without waking a thread
 *                 CallbackThreads    two threads, and more while some are blocked
 * </pre>
 *
 * <p>{@code Callbacks} names a node's executors. {@code RejectedCalls} repeats what a full executor has rejected.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.callback;

import org.jspecify.annotations.NullMarked;
