package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Rpc;

/**
 * A message that a simulated peer has published.
 *
 * @param number its position among all publications, from 0
 * @param author who published it
 * @param at when, in virtual nanoseconds
 * @param valid whether validators accept it
 * @param id its author and sequence number, as on a signed topic
 * @param message what is sent
 */
public record Publication(int number, SimPeer author, long at, boolean valid, MessageId id, Rpc.Message message) {}
