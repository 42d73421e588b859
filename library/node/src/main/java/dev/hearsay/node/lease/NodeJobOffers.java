package dev.hearsay.node.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.internal.JobOffers;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Says which jobs this member runs, and which of them it leaves to others. <b>After its start, a member that does not serve
 * stands back while a serving member offers the same job.</b> So a job still runs if nobody serves, and clocks play no part.
 *
 * <p>A member's offers are one fact, which lists the hashes of its jobs. A job that is not listed, as at a member without
 * shared state, only makes nobody stand back. On the loop, except for the methods of {@link JobOffers}.
 */
public final class NodeJobOffers implements JobOffers, Feature {
    /** Asks a member whether it serves, and offers the job with that hash. */
    private static final RequestType<byte[], byte[]> CONFIRM =
            RequestType.of("hearsay.job").withTimeout(Duration.ofSeconds(2));

    /** Keeps the fact within 8 KiB. */
    private static final int MAX_LISTED = 1024;

    /** Jobs that an application registers in a row share one write. */
    private static final long WRITE_AFTER = 10 * Time.MILLISECOND;

    private final FeatureContext context;
    private final Set<Offer> offers = new LinkedHashSet<>();

    /** A serving member for each job that one offers. Null if it has to be found again. */
    private @Nullable Map<Long, String> servers;

    private int starts;
    private boolean answers;
    private boolean writeIsDue;
    private boolean reviewIsDue;

    /** One registration of a job at this member. */
    final class Offer {
        private final long hash;
        private Runnable review = () -> {};

        private Offer(long hash) {
            this.hash = hash;
        }

        /** Announces the job, unless that has happened. The action runs whenever {@link #standsBack} may have changed. */
        void open(Runnable onChange) {
            review = onChange;
            if (offers.add(this)) {
                writeAfter(WRITE_AFTER);
            }
        }

        void close() {
            if (offers.remove(this)) {
                writeAfter(WRITE_AFTER);
            }
        }

        boolean standsBack() {
            return substitute(hash) != null;
        }
    }

    /** Starts nothing. Any thread. */
    public NodeJobOffers(FeatureContext context) {
        this.context = context;
    }

    /** Returns an offer that is not open yet. Any thread. */
    Offer prepare(String job) {
        return new Offer(hash(job));
    }

    private static long hash(String job) {
        return Fnv.text(Fnv.START, job);
    }

    // ---- what frameworks call

    @Override
    public Subscription beginStart() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        context.loop().command(() -> starts++);
        var unused = ended.thenRun(() -> context.loop().command(() -> {
            starts--;
            onChange();
        }));
        return () -> ended.complete(null);
    }

    @Override
    public Subscription offer(String job) {
        Offer offer = prepare(job);
        context.loop().command(() -> {
            if (!answers) {
                answers = true;
                context.onRequest(CONFIRM, request -> CompletableFuture.completedFuture(confirm(request.payload())));
            }
            offer.open(() -> {});
        });
        return () -> context.loop().command(offer::close);
    }

    private byte[] confirm(byte[] question) {
        long hash = new BinaryReader("a job's hash", question).i64();
        boolean runs = context.members().self().serving()
                && !context.lifecycle().phase().departing()
                && offers.stream().anyMatch(offer -> offer.hash == hash);
        return new BinaryWriter().flag(runs).toArray();
    }

    /** A scheduler does not try again, so news that is a second old would cost a run. */
    @Override
    public CompletableFuture<Boolean> isLeftToAnother(String job) {
        long hash = hash(job);
        CompletableFuture<Boolean> result = context.promises().make();
        context.loop().command(() -> {
            String member = substitute(hash);
            if (member == null) {
                context.promises().complete(result, false);
            } else {
                context.whenDone(
                        context.request(
                                member, CONFIRM, new BinaryWriter().i64(hash).toArray()),
                        (answer, failure) -> context.promises()
                                .complete(result, failure == null && answer.length > 0 && answer[0] == 1));
            }
        });
        return result;
    }

    // ---- the other members' offers

    /** Returns the member to which this one leaves the job, or null if it competes itself. */
    private @Nullable String substitute(long hash) {
        if (starts > 0 || context.members().self().serving()) {
            return null;
        }
        if (servers == null) {
            servers = new HashMap<>();
            context.members().all().stream().filter(ClusterMember::serving).forEach(this::readOffers);
        }
        return servers.get(hash);
    }

    private void readOffers(ClusterMember member) {
        Bytes list = Views.fact(context.entries(), member.name(), ReservedFacts.JOBS, context.factMillis());
        Entry fact = context.entries().get(EntryId.first(StateKind.FACT, member.name(), ReservedFacts.JOBS));
        // An earlier process with that name may have had other jobs.
        if (list != null && fact != null && ProcessId.ofReplica(fact.writer()) == member.processId()) {
            BinaryReader hashes = new BinaryReader("a list of jobs", list.toArray());
            while (hashes.remaining() >= Long.BYTES) {
                requireNonNull(servers).putIfAbsent(hashes.i64(), member.name());
            }
        }
    }

    @Override
    public void onEvents(List<Event> events) {
        if (events.stream().anyMatch(Event.MemberEvent.class::isInstance)) {
            onChange();
        }
    }

    @Override
    public void onFact(EntryId fact) {
        if (fact.key().length() == 0 || fact.key().equals(ReservedFacts.JOBS)) {
            onChange();
        }
    }

    /** Tells the offers in a later turn, because this one may be under way. */
    private void onChange() {
        servers = null;
        if (!reviewIsDue && !offers.isEmpty()) {
            reviewIsDue = true;
            context.loop().command(() -> {
                reviewIsDue = false;
                List.copyOf(offers).forEach(offer -> offer.review.run());
            });
        }
    }

    // ---- this member's offers

    private void writeAfter(long nanos) {
        if (!writeIsDue && context.setup().state().enabled()) {
            writeIsDue = true;
            context.loop().schedule(this::write, nanos);
        }
    }

    private void write() {
        writeIsDue = false;
        if (context.loop().stopped() || context.lifecycle().phase().departing()) {
            return;
        }
        BinaryWriter list = new BinaryWriter();
        offers.stream()
                .mapToLong(offer -> offer.hash)
                .distinct()
                .limit(Math.min(MAX_LISTED, context.setup().state().maxValueBytes() / Long.BYTES))
                .forEach(list::i64);
        Write fact = new Write.Fact(ReservedFacts.JOBS, offers.isEmpty() ? null : Bytes.adopt(list.toArray()));
        context.loop().turn((node, now, out) -> {
            try {
                context.feature(NodeSharedState.class).core().write(fact, now, out);
            } catch (IllegalArgumentException | IllegalStateException full) {
                writeAfter(Time.SECOND);
            }
        });
    }
}
