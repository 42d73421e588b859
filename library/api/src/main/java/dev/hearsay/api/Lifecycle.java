package dev.hearsay.api;

import dev.hearsay.api.Cluster.Subscription;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Where a member stands between its start and its end. Any thread may call any method; none blocks. */
public interface Lifecycle {
    /** The phases, in the order in which a member passes them. It may skip some, and may search again when it joins. */
    enum Phase {
        /** It looks for a member that is ready. */
        SEARCHING,
        /** It fetches the shared state. */
        FETCHING,
        /** It has caught up with its cluster, or has bootstrapped it. */
        READY,
        /** It refuses new calls, finishes running work and hands its partitions over. It still takes writes. */
        DRAINING,
        /** It refuses writes, hands the shared state off and says goodbye. */
        HANDING_OFF,
        /** It has said goodbye, or has stopped. */
        GONE;

        /** Returns whether this phase comes before {@link #READY}. */
        public boolean arriving() {
            return compareTo(READY) < 0;
        }

        /** Returns whether this phase comes after {@link #READY}. */
        public boolean departing() {
            return compareTo(READY) > 0;
        }

        /** Returns the name that JSON uses, such as {@code handing_off}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the present phase. */
    Phase phase();

    /**
     * Completes when the member has caught up with its cluster or has bootstrapped a new one and, if it is a voter, may
     * vote. It does not wait for other voters. It has no timeout: {@link #reason} says why it is pending. It fails with
     * {@link IllegalStateException} if the member leaves or closes first.
     */
    CompletableFuture<Void> ready();

    /**
     * Sets whether the member may start a new cluster. Call it before the member gets its seeds, or later to release a
     * member that waits. With {@link Bootstrap#NEVER}, a member without seeds waits until another member joins it.
     */
    void bootstrap(Bootstrap mode);

    /** Returns the setting in force. A member that has been ready may replace {@code AUTO} or {@code MAJORITY} with {@code ALWAYS}. */
    Bootstrap bootstrap();

    /** Returns why the member is not {@linkplain #ready ready}, for people; empty if it is ready. */
    String reason();

    /** Returns whether the member has become ready without having caught up with a ready member. */
    boolean founded();

    /**
     * Makes the member search, and keeps it from bootstrapping a cluster until the result is closed. It still becomes ready by
     * catching up with a ready member. Use it while seeds are not yet known, or may appear late.
     */
    Subscription hold();

    /**
     * Says whether the application can do its work, as a readiness probe does; at first it can. While it cannot, this member
     * is not {@linkplain ClusterMember#serving serving}, so its services are critical. It
     * owns no {@linkplain Cluster#entities(String) entities} of a type that has a ready owner, and lets ready members go first for a
     * {@linkplain dev.hearsay.api.lease.Leases#every scheduled job}. Its phase, votes, replicas and other partitions stay.
     * The Spring Boot starter makes this call itself.
     */
    void acceptTraffic(boolean accepts);

    /** Sets {@link Bootstrap#ALWAYS}, unless the setting is {@link Bootstrap#NEVER}. */
    void ignoreRefusals();

    /** Calls the listener with the present phase and then with each change, in order, where listeners run. */
    Subscription watch(Consumer<? super Phase> listener);
}
