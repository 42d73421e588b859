package dev.hearsay.cache;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.ProtocolHandler;
import dev.hearsay.api.message.RequestType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reports this instance's position to two collectors in each interval, and passes their answers to {@link Freshness}.
 * All instances rank each other by a hash, so they choose the same two. One answer is enough. Thread-safe.
 */
final class Reporter {
    private static final int COLLECTORS = 2;

    /** The next in rank stands in for one that does not answer, up to this many. Further ones are replaced when they are declared failed. */
    private static final int MAX_CHOSEN = 6;

    /** An outranked collector is asked this many times more, until its successor has heard everybody. */
    private static final int OVERLAP = 3;

    /**
     * A new collector can confirm nothing until all instances have reported to it twice. So it gets this many extra
     * reports in its first interval. Otherwise, replacing both collectors could take the whole staleness bound.
     */
    private static final int EXTRA_REPORTS = 3;

    private static final class Contact {
        final CollectorView view = new CollectorView();
        int intervalsLeft;
        int extraReports = EXTRA_REPORTS;
        long askedNanos;
        boolean waiting;
        boolean failing;
        /** See {@link Summary#accusers}. It counts until the next answer is overdue. */
        int accusers;
        /** See {@link Summary#failed}. */
        List<Integer> failed = List.of();
    }

    private final Group group;
    private final Publisher publisher;
    private final Freshness freshness;
    private final ScheduledExecutorService scheduler;
    private final Collector own;
    private final RequestType<byte[], byte[]> type;
    private final Map<String, Contact> contacts = new LinkedHashMap<>();
    private List<Integer> failed = List.of();
    private List<Integer> suspected = List.of();

    Reporter(Group group, Publisher publisher, Freshness freshness, ScheduledExecutorService scheduler) {
        this.group = group;
        this.publisher = publisher;
        this.freshness = freshness;
        this.scheduler = scheduler;
        this.own = new Collector(group, publisher.position().session());
        this.type = RequestType.of(group.factKey());
    }

    /** Answers the reports of other instances until the subscription is closed. */
    Cluster.Subscription collect() {
        ProtocolHandler<byte[], byte[]> handler = request -> CompletableFuture.completedFuture(
                own.onReport(request.from(), Report.decode(request.payload())).encode());
        return group.cluster().onRequestAsync(type, handler);
    }

    /** Returns false if the first two collectors beside this instance both owe an answer. */
    synchronized boolean tick(List<Integer> failedInstances, List<Integer> suspectedInstances) {
        failed = failedInstances;
        suspected = suspectedInstances;
        boolean answered = choose();
        contacts.values().removeIf(contact -> contact.intervalsLeft-- == 0);
        contacts.forEach(this::report);
        return answered;
    }

    /** Replaces the member at once if it is a collector that has stopped. */
    synchronized void onChange(String member) {
        if (contacts.containsKey(member)
                && !member.equals(group.cluster().self().name())
                && freshness.hasStopped(member)) {
            choose();
            contacts.forEach(this::report);
        }
    }

    private boolean isOverdue(Contact contact) {
        // A report that was sent at the previous tick is a little less than an interval old.
        return contact.failing
                || (contact.waiting && group.ticker().read() - contact.askedNanos >= group.heartbeatNanos() * 9 / 10);
    }

    private boolean choose() {
        String self = group.cluster().self().name();
        List<String> candidates = new ArrayList<>(freshness.collectors());
        candidates.add(self);
        contacts.keySet().retainAll(candidates);
        List<Boolean> answering = new ArrayList<>();
        while (Collections.frequency(answering, true) < COLLECTORS
                && answering.size() < MAX_CHOSEN
                && !candidates.isEmpty()) {
            String member = Collections.min(
                    candidates, Comparator.comparingLong(group::rank).thenComparing(name -> name));
            candidates.remove(member);
            Contact contact = contacts.computeIfAbsent(member, name -> new Contact());
            contact.intervalsLeft = 1 + OVERLAP;
            if (!member.equals(self)) {
                answering.add(!isOverdue(contact));
            }
        }
        return answering.isEmpty() || answering.stream().limit(COLLECTORS).anyMatch(answers -> answers);
    }

    private synchronized void report(String member, Contact contact) {
        if (isOverdue(contact)) {
            contact.accusers = 0;
        }
        if (contact.waiting || !publisher.active()) {
            return;
        }
        long asked = group.ticker().read();
        Report report = contact.view.report(asked, publisher.position(), failed, suspected);
        CompletableFuture<Summary> answer = member.equals(group.cluster().self().name())
                ? CompletableFuture.completedFuture(own.onReport(member, report))
                : group.cluster().request(member, type, report.encode()).thenApply(Summary::decode);
        contact.waiting = true;
        contact.askedNanos = asked;
        var _ = answer.whenComplete((summary, failure) -> onAnswer(member, contact, report, asked, summary));
    }

    private synchronized void onAnswer(
            String member, Contact contact, Report report, long asked, @Nullable Summary summary) {
        contact.waiting = false;
        contact.failing = summary == null;
        if (summary == null) {
            return;
        }
        contact.accusers = summary.accusers();
        int accusers =
                contacts.values().stream().mapToInt(each -> each.accusers).max().orElse(0);
        contact.failed = summary.failed();
        Set<Integer> awaited =
                contacts.values().stream().flatMap(each -> each.failed.stream()).collect(Collectors.toSet());
        freshness.confirm(contact.view.onSummary(summary, asked, group.ticker().read()), accusers, awaited);
        if (report.epoch() == 0 && summary.epoch() != 0) {
            // The first answer has only told the collector's time.
            report(member, contact);
        } else if (contact.extraReports > 0 && publisher.active()) {
            contact.extraReports--;
            var _ = scheduler.schedule(
                    () -> report(member, contact), group.heartbeatNanos() / (1 + EXTRA_REPORTS), TimeUnit.NANOSECONDS);
        }
    }
}
