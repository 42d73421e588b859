package dev.hearsay.core.state;

/**
 * Metrics of the shared state at one moment.
 *
 * @param entries all entries, tombstones included
 * @param live entries that are not tombstones
 * @param bytes the approximate memory that the entries take
 * @param telling entries that this node is spreading
 * @param backlog bytes of this node's own writes that wait to be sent
 * @param wanted entries that this node has requested and not received
 * @param alone this node's own writes that no other member is known to have
 * @param horizon the stamp up to which tombstones were dropped; 0 for none
 * @param fetching whether a comparison is fetching entries, or a fetch that broke off is about to be resumed
 */
public record StateVitals(
        int entries,
        int live,
        long bytes,
        int telling,
        long backlog,
        int wanted,
        int alone,
        long horizon,
        boolean fetching) {}
