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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Says which jobs this member runs, and which of them it leaves to others. <b>After its start, a member that does not serve
 * stands back while a serving member offers the same job.</b> So a job still runs if nobody serves, and clocks play no part.
 *
 * <p>A member's offers are one fact, which lists the hashes of its jobs. A job that is not listed, as at a member without
 * shared state, only makes nobody stand back. On the loop, except for the methods of {@link JobOffers}.
 */
public final class NodeJobOffers implements JobOffers, Feature {
    /** Asks a member whether it serves, and has taken a run of the job with that hash. */
    private static final RequestType<byte[], byte[]> CONFIRM =
            RequestType.of("hearsay.job").withTimeout(Duration.ofSeconds(2));

    private static final byte NO = 0;
    private static final byte TAKEN = 1;
    private static final byte NOT_YET = 2;
    private static final long ASK_AGAIN_AFTER = 100 * Time.MILLISECOND;

    /** Keeps the fact within 8 KiB. */
    private static final int MAX_LISTED = 1024;

    /** Jobs that an application registers in a row share one write. */
    private static final long WRITE_AFTER = 10 * Time.MILLISECOND;

    private final FeatureContext context;
    private final Set<Offer> offers = new LinkedHashSet<>();

    /** Also has those that are not open yet. Any thread. */
    private final Set<Offer> registered = ConcurrentHashMap.newKeySet();

    /** A serving member for each job that one offers. Null if it has to be found again. */
    private @Nullable Map<Long, String> servers;

    private int starts;
    private boolean answers;
    private boolean writeIsDue;
    private boolean reviewIsDue;

    private record Run(long id, long notedAt, long validNanos) {}

    /** One registration of a job at this member. */
    final class Offer {
        private final long hash;
        private Runnable review = () -> {};
        private @Nullable Run last;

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
            registered.remove(this);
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
        Offer offer = new Offer(hash(job));
        registered.add(offer);
        return offer;
    }

    private static long hash(String job) {
        return Fnv.text(Fnv.START, job);
    }

    // ---- what frameworks call

    @Override
    public Subscription beginStart() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        context.loop().command(() -> starts++);
        var _ = ended.thenRun(() -> context.loop().command(() -> {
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

    @Override
    public boolean hasJobs() {
        return !registered.isEmpty();
    }

    @Override
    public void noteRun(String job, long run, Duration validFor) {
        long hash = hash(job);
        context.loop()
                .command(() -> offers.stream()
                        .filter(offer -> offer.hash == hash)
                        .forEach(offer -> offer.last = new Run(run, now(), TimeUnit.NANOSECONDS.convert(validFor))));
    }

    private long now() {
        return context.loop().nanoTime();
    }

    private byte[] confirm(byte[] question) {
        BinaryReader reader = new BinaryReader("a job's run", question);
        long hash = reader.i64();
        long run = reader.i64();
        Offer offer =
                offers.stream().filter(each -> each.hash == hash).findFirst().orElse(null);
        if (offer == null
                || !context.members().self().serving()
                || context.lifecycle().phase().departing()) {
            return new byte[] {NO};
        }
        Run last = offer.last;
        boolean taken = last != null && last.id == run && now() - last.notedAt < last.validNanos;
        return new byte[] {taken ? TAKEN : NOT_YET};
    }

    /** A scheduler does not try again, and the other one may be busy until it stops. So only a run that has begun counts. */
    @Override
    public CompletableFuture<Boolean> isLeftToAnother(String job, long run, Duration wait) {
        long hash = hash(job);
        CompletableFuture<Boolean> result = context.promises().make();
        context.loop().command(() -> ask(hash, run, now() + wait.toNanos(), result));
        return result;
    }

    private void ask(long hash, long run, long deadline, CompletableFuture<Boolean> result) {
        String member = substitute(hash);
        if (member == null) {
            context.promises().complete(result, false);
            return;
        }
        byte[] question = new BinaryWriter().i64(hash).i64(run).toArray();
        context.whenDone(context.request(member, CONFIRM, question), (reply, failure) -> {
            byte answer = failure == null && reply.length > 0 ? reply[0] : NO;
            long left = deadline - now();
            if (answer == NOT_YET && left > 0) {
                context.loop().schedule(() -> ask(hash, run, deadline, result), Math.min(left, ASK_AGAIN_AFTER));
            } else {
                context.promises().complete(result, answer == TAKEN);
            }
        });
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
