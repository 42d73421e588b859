package dev.hearsay.core;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What is said about shared state, as short lines of text. A version is named by the last digits of its hash. */
final class StateWords {
    private StateWords() {}

    static String of(StateFrame frame) {
        return switch (frame) {
            case StateFrame.News news ->
                "news"
                        + news.entries().stream()
                                .map(each -> " " + of(each.entry()) + " hops " + each.hops())
                                .collect(Collectors.joining())
                        + (news.announced().isEmpty() ? "" : " has" + hashes(news.announced()))
                        + (news.large().isEmpty() ? "" : " has large" + hashes(news.large()));
            case StateFrame.Want want -> "want" + hashes(want.hashes());
            case StateFrame.Summary summary ->
                (summary.answer() ? "the same, exchange " : "exchange ") + summary.number() + ": " + summary.count()
                        + " entries with sum" + hash(summary.sum());
            case StateFrame.MoreCells more -> "exchange " + more.number() + ": want " + more.count() + " cells";
            case StateFrame.Cells cells ->
                "exchange " + cells.number() + ": " + cells.cells().size() + " cells of " + cells.count() + " entries";
            case StateFrame.FetchAll all -> "want all" + (all.after() == null ? "" : " behind " + of(all.after()));
            case StateFrame.Chunk chunk ->
                "chunk" + entries(chunk.entries()) + (chunk.more() ? " and more" : "") + " of " + chunk.total();
            case StateFrame.Relayed batch -> "relayed" + entries(batch.entries());
            case StateFrame.Offer offer -> "offer" + entries(offer.entries());
        };
    }

    /** What is told about shared state; null if it is about something else. */
    static @Nullable String of(Event event) {
        if (event instanceof Event.StateChanged changed) {
            return "StateChanged " + of(changed.before()) + " -> " + of(changed.after());
        }
        if (event instanceof Event.StateQuarantined quarantined) {
            return "StateQuarantined " + of(quarantined.what().entry()) + " "
                    + quarantined.what().reason().text();
        }
        return null;
    }

    private static String of(@Nullable Entry entry) {
        return entry == null
                ? "nothing"
                : of(entry.id()) + (entry.deleted() ? " deleted" : "=" + value(entry)) + hash(entry.hash());
    }

    private static String value(Entry entry) {
        return entry.value().length() > 20
                ? entry.value().length() + " bytes"
                : "'" + SerfScript.text(entry.value()) + "'";
    }

    private static String of(EntryId id) {
        return StateKind.text(id.kind()) + " " + id.collection()
                + (id.key().length() == 0 ? "" : "/" + SerfScript.text(id.key()));
    }

    private static String entries(List<Entry> entries) {
        return entries.stream().map(entry -> " " + of(entry)).collect(Collectors.joining());
    }

    private static String hashes(List<Long> hashes) {
        return hashes.stream().map(StateWords::hash).collect(Collectors.joining());
    }

    private static String hash(long hash) {
        return String.format(" #%04x", hash & 0xFFFF);
    }
}
