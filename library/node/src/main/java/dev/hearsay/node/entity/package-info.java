/**
 * Entities, as a layer on the API of partitions, which routes the requests and decides who holds a key.
 *
 * <pre>
 * the sender    EntitySender   checks a request, and puts it into an Envelope
 * the owner     EntityHost     takes the partitions' callbacks, and calls the application
 *               EntityTable    decides what is loaded, and whose turn it is
 *               RunQueue       decides which key gets a thread
 * </pre>
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.entity;

import org.jspecify.annotations.NullMarked;
