package dev.hearsay.node.topic;

/** The figures of topics. */
enum TopicCount {
    PUBLISHED,
    RECEIVED,
    DUPLICATES,
    MISSED,
    GRAFTS,
    FRAMES_DROPPED,
    BYTES_RETAINED
}
