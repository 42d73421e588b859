package dev.hearsay.core.query;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.NoRoom;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.SummedTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The queries that this node asks. One ends as soon as all members that matched when it was asked have answered or
 * gone, and at the latest with its timeout (Serf always waits for that: its issue 509).
 */
public final class Queries {
    /** Most queries of this node that wait for answers at the same time. */
    public static final int MAX_OPEN = 1024;

    /**
     * A query accepts this many more senders than it expects, as some may have joined meanwhile. Others count as stale.
     * A guess.
     */
    static final int UNEXPECTED = 64;

    /**
     * A query may take this many gossip intervals for each decimal digit of the number of members (Serf
     * {@code QueryTimeoutMult}).
     */
    private static final int TIMEOUT_INTERVALS = 16;

    private final NodeContext node;
    private final SummedTable table;
    private final Membership membership;
    private final NodeDelegate delegate;
    private final QueryBuffer heard;

    /** In the order in which they were asked. */
    private final Map<Long, Open> open = new LinkedHashMap<>();

    private final Map<QueryKey, Open> byKey = new HashMap<>();
    private long goneBefore;

    /** A query that waits for answers. */
    private static final class Open {
        final long number;
        final Message.Query query;
        /** The members that match and have not answered. */
        final Set<String> missing = new HashSet<>();

        final Set<String> acks = new HashSet<>();
        final Set<String> answers = new HashSet<>();
        final int most;

        Open(long number, Message.Query query, List<String> meant) {
            this.number = number;
            this.query = query;
            this.missing.addAll(meant);
            this.most = meant.size() + UNEXPECTED;
        }

        /** A reachability check has no other answers than acks. */
        boolean acksAnswer() {
            return query.name().equals(Replies.PING);
        }
    }

    public Queries(NodeContext node, Membership membership, NodeDelegate delegate, QueryBuffer heard) {
        this.node = node;
        this.table = node.table();
        this.membership = membership;
        this.delegate = delegate;
        this.heard = heard;
    }

    /** Returns the default timeout of a query, in nanoseconds. */
    public long defaultTimeoutNanos() {
        return node.config().gossipIntervalNanos() * TIMEOUT_INTERVALS * Dissemination.digits(table.live());
    }

    /**
     * Opens a query, and returns its message. The caller passes that to {@link Replies#onQuery}, as this node is one of
     * the members.
     *
     * @throws IllegalArgumentException if the query is longer than its limit
     * @throws IllegalStateException if {@link #MAX_OPEN} queries wait already
     */
    public Message.Query ask(long number, Question question, Outbox out) {
        if (open.size() >= MAX_OPEN) {
            throw new NoRoom(MAX_OPEN + " queries of this member are waiting for answers, which is the limit");
        }
        Member self = membership.self();
        Message.Query query = new Message.Query(
                heard.time(),
                node.random().nextInt() >>> 1,
                self.address(),
                self.name(),
                question.filters(),
                question.ack(),
                true,
                question.relayFactor(),
                question.timeoutNanos() == 0 ? defaultTimeoutNanos() : question.timeoutNanos(),
                question.name(),
                question.payload());
        int most = Math.min(node.longestPart(), delegate.serfConfig().queryBytes());
        if (node.sizes().of(query) - 1 > most) {
            throw new IllegalArgumentException("query exceeds limit of " + most + " bytes");
        }
        Open asked = new Open(number, query, meant(query));
        open.put(number, asked);
        byKey.put(QueryKey.of(asked.query), asked);
        out.schedule(query.timeoutNanos(), new Timer.QueryDeadline(number));
        return query;
    }

    /** Returns the names of the live members that match the filters. */
    private List<String> meant(Message.Query query) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < table.live(); i++) {
            Member member = table.at(i);
            if (isThere(member) && delegate.matches(query.filters(), member)) {
                names.add(member.name());
            }
        }
        return names;
    }

    /** Stops waiting; no effect if that query has ended. */
    public void cancel(long number) {
        forget(open.get(number));
    }

    /** Handles an answer or an ack. */
    public void onAnswer(Message.QueryAnswer answer, Outbox out) {
        Open asked = byKey.get(new QueryKey(answer.time(), answer.id()));
        if (asked == null || !isNew(asked, answer)) {
            node.counters().count(Counter.QUERY_ANSWERS_STALE);
            return;
        }
        if (answer.ack()) {
            out.emit(new Event.QueryAcked(asked.number, answer.from()));
        } else {
            out.emit(new Event.QueryAnswered(asked.number, answer.from(), answer.payload()));
        }
        if (answer.ack() == asked.acksAnswer() && asked.missing.remove(answer.from()) && asked.missing.isEmpty()) {
            end(asked, out);
        }
    }

    private static boolean isNew(Open asked, Message.QueryAnswer answer) {
        Set<String> from = answer.ack() ? asked.acks : asked.answers;
        boolean wanted = !answer.ack() || asked.query.ack();
        return wanted && from.size() < asked.most && from.add(answer.from());
    }

    /** Ends the queries whose missing members are all gone. Called after each input. */
    public void afterInput(Outbox out) {
        if (open.isEmpty()) {
            return;
        }
        long gone = table.gone() + membership.restarts().count();
        if (gone == goneBefore) {
            return;
        }
        goneBefore = gone;
        for (Open asked : List.copyOf(open.values())) {
            if (!asked.missing.isEmpty() && asked.missing.stream().noneMatch(this::live)) {
                end(asked, out);
            }
        }
    }

    /** Ends a query that has timed out. */
    public void onDeadline(Timer.QueryDeadline timer, Outbox out) {
        Open asked = open.get(timer.number());
        if (asked != null) {
            end(asked, out);
        }
    }

    private void end(Open asked, Outbox out) {
        forget(asked);
        // A member that has failed or left meanwhile is not reported as silent.
        List<String> silent = asked.missing.stream().filter(this::live).sorted().toList();
        out.emit(new Event.QueryEnded(asked.number, silent));
    }

    private boolean live(String name) {
        Member member = table.find(name);
        return member != null && isThere(member);
    }

    private boolean isThere(Member member) {
        return member.state().live() && !membership.restarts().announced(member.meta());
    }

    private void forget(@Nullable Open asked) {
        if (asked != null) {
            open.remove(asked.number);
            byKey.remove(QueryKey.of(asked.query));
        }
    }
}
