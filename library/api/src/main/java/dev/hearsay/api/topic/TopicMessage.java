package dev.hearsay.api.topic;

/**
 * A message of a topic.
 *
 * @param publisher the name of the member that published it
 * @param session changes when the publisher restarts
 * @param sequence counts the session's messages on this topic, from 1
 * @param payload belongs to the listener
 * @param <T> the type of the payload
 */
public record TopicMessage<T>(String publisher, long session, long sequence, T payload) {}
