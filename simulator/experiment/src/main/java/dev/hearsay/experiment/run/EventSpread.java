package dev.hearsay.experiment.run;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.experiment.run.Infection.Curve;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;

/** The user events of a run: who fired them, and when each member heard. */
final class EventSpread extends Spread<EventSpread.Fired> {
    private static final String PREFIX = "load-";
    private static final int MAX_POINTS = 200;

    /** How many members should have heard of an event that many nanoseconds after it was fired. */
    private final LongToDoubleFunction expected;

    private final Map<Integer, Fired> open = new TreeMap<>();
    private final List<Curve> curves = new ArrayList<>();
    private int fired;
    private long copies;

    /** One event that is still followed. */
    static final class Fired extends Spread.Thing {
        private final int number;
        private final List<Double> times = new ArrayList<>();

        private Fired(int number, int origin, long at) {
            super(origin, at);
            this.number = number;
        }
    }

    EventSpread(int members, GroundTruth truth, LongToDoubleFunction expected) {
        super(members, truth);
        this.expected = expected;
    }

    /** Notes that a member is about to fire an event, and returns the event's name. */
    String fires(int origin, long now) {
        Fired next = new Fired(fired++, origin, now);
        open.put(next.number, next);
        follow(next);
        return PREFIX + next.number;
    }

    /** Returns an event's payload. */
    static Bytes payload(int bytes) {
        return Bytes.of(new byte[bytes]);
    }

    /** Notes that a member has heard an event. */
    void heard(int member, Event.UserEvent event, long now) {
        Fired about = event.name().startsWith(PREFIX) ? open.get(number(event.name())) : null;
        if (about != null && reach(about, member, now) && about.number < Infection.MAX_CURVES) {
            about.times.add((now - about.at) / 1e9);
        }
    }

    private static int number(String name) {
        return Integer.parseInt(name.substring(PREFIX.length()));
    }

    /** Counts the copies of events in a packet. */
    void sent(Message message) {
        if (message instanceof Message.UserEvent event) {
            copies += event.name().startsWith(PREFIX) ? 1 : 0;
        } else if (message instanceof Message.Compound compound) {
            compound.parts().forEach(this::sent);
        }
    }

    @Override
    void closed(Fired about) {
        open.remove(about.number);
        if (about.number < Infection.MAX_CURVES) {
            curves.add(curve(about));
        }
    }

    /** Thins an event's curve for drawing: the first point, the last, and evenly spaced ones between. */
    private Curve curve(Fired about) {
        List<Double> seconds = new ArrayList<>();
        List<Integer> informed = new ArrayList<>();
        List<Double> theory = new ArrayList<>();
        int size = about.times.size();
        int points = Math.min(size, MAX_POINTS);
        for (int i = 1; i <= points; i++) {
            int count = (int) ((long) i * size / points);
            double time = about.times.get(count - 1);
            seconds.add(time);
            informed.add(count);
            theory.add(expected.applyAsDouble(Math.round(time * 1e9)));
        }
        return new Curve(
                PREFIX + about.number,
                "n" + about.origin,
                about.at / 1e9,
                List.copyOf(seconds),
                List.copyOf(informed),
                List.copyOf(theory));
    }

    /** Puts what was measured into a result. */
    void report(Measurements measured) {
        measured.put("events-sent", fired);
        if (fired > 0) {
            measured.put("event-copies", (double) copies / fired / members);
        }
        report(measured, "event", "events-delivered");
        measured.infections(curves);
    }
}
