package dev.hearsay.api.internal;

import java.util.function.DoubleSupplier;

/** Takes a member's meters, so that they have one definition with and without Micrometer. */
public interface MeterSink {
    /** Whether a value goes up and down, or only grows. */
    enum Type {
        GAUGE,
        COUNTER
    }

    /**
     * One time series.
     *
     * @param name as Micrometer has it: with dots, and without {@code _total}
     * @param label empty for none
     */
    record Meter(Type type, String name, String help, String label, String labelValue) {
        public static Meter gauge(String name, String help) {
            return new Meter(Type.GAUGE, name, help, "", "");
        }

        public static Meter counter(String name, String help) {
            return new Meter(Type.COUNTER, name, help, "", "");
        }

        public Meter with(String key, String value) {
            return new Meter(type, name, help, key, value);
        }
    }

    /** Adds a meter, and returns what removes it. Any thread, also within a read of another meter's value. */
    Runnable add(Meter meter, DoubleSupplier value);

    /** Returns monotonic nanoseconds. */
    long nanoTime();
}
