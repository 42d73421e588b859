package dev.hearsay.cache;

/**
 * How far an instance has got: the number of its last invalidation.
 *
 * @param session differs for each start of the instance
 */
record Position(long session, long sequence) {}
