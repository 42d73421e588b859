package dev.hearsay.node.link;

/** The figures of links and requests. */
public enum LinkCount {
    LINKS,
    LINKS_OPENED,
    LINKS_FAILED,
    LINK_BYTES_OUT,
    LINK_BYTES_IN,
    LINK_BYTES_RELAYED,
    LINK_BYTES_QUEUED,
    LINK_BYTES_PARTIAL,
    LINK_FRAMES_DROPPED,
    REQUESTS_OUT,
    REQUESTS_OUT_FAILED,
    REQUESTS_OUT_REFUSED,
    REQUESTS_IN,
    REQUESTS_IN_FAILED,
    REQUESTS_IN_REFUSED
}
