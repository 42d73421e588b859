package dev.hearsay.experiment.run;

import dev.hearsay.core.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One member's story: what it reports about the others, and what they report about it. */
final class MemberStory {
    /** Most lines. The story then says that it was cut. */
    static final int MAX_LINES = 2_000;

    /** Equal reports of several members within this time become one line. */
    private static final long SAME_NANOS = 10_000_000_000L;

    private final String watched;
    private final List<Line> lines = new ArrayList<>();
    private final Map<String, Line> told = new HashMap<>();

    /** A report, perhaps by several members. */
    private static final class Line {
        private final long at;
        private final String text;
        private int tellers;

        private Line(long at, String text, int tellers) {
            this.at = at;
            this.text = text;
            this.tellers = tellers;
        }

        private Incident incident() {
            String by = tellers == 0 ? "" : tellers == 1 ? " (told by one other)" : " (told by " + tellers + " others)";
            return new Incident(at / 1e9, text + by);
        }
    }

    MemberStory(String watched) {
        this.watched = watched;
    }

    /** Takes a member's event. */
    void on(String teller, Event event, long now) {
        if (teller.equals(watched)) {
            text(event).ifPresent(text -> add(now, text));
        } else if (event instanceof Event.MemberEvent about
                && about.member().name().equals(watched)) {
            text(event).ifPresent(text -> others(now, text));
        }
    }

    /** Adds another member's report about the watched one, or counts it with an equal recent one. */
    private void others(long now, String text) {
        Line before = told.get(text);
        if (before == null || now - before.at > SAME_NANOS) {
            Line line = new Line(now, text, 1);
            told.put(text, line);
            add(line);
        } else {
            before.tellers++;
        }
    }

    /** Adds a line for an action of the scenario, or for the member's own report. */
    void add(long now, String text) {
        add(new Line(now, text, 0));
    }

    private void add(Line line) {
        if (lines.size() < MAX_LINES) {
            lines.add(line);
        } else if (lines.size() == MAX_LINES) {
            lines.add(new Line(line.at, "and more: only the first " + MAX_LINES + " lines are kept", 0));
        }
    }

    List<Incident> lines() {
        return lines.stream().map(Line::incident).toList();
    }

    /** Describes an event in a few words; empty for routine events. */
    private static Optional<String> text(Event event) {
        return switch (event) {
            case Event.MemberSuspected suspected ->
                Optional.of(suspected.member().name() + " is suspected by " + suspected.accuser());
            case Event.MemberFailed failed ->
                Optional.of(failed.member().name() + " has failed, says " + failed.accuser());
            case Event.MemberEvent about -> {
                String what = switch (about.getClass().getSimpleName()) {
                    case "MemberJoined" -> "has joined";
                    case "MemberUpdated" -> "has other metadata";
                    case "MemberRefuted" -> "has refuted";
                    case "MemberDamped" -> "is suppressed for flapping: it has failed too often";
                    case "MemberLeaving" -> "is leaving";
                    case "MemberLeft" -> "has left";
                    case "MemberReaped" -> "is forgotten";
                    default -> about.getClass().getSimpleName();
                };
                yield Optional.of(about.member().name() + " " + what);
            }
            case Event.LocalPause pause -> Optional.of("it was away for " + pause.nanos() / 1_000_000 + " ms");
            case Event.SeedFailed failed -> Optional.of("a join failed: " + failed.failure());
            case Event.LeaveCompleted _ -> Optional.of("it has said goodbye");
            default -> Optional.empty();
        };
    }
}
