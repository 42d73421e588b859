package dev.hearsay.sim.time;

/**
 * A machine's monotonic clock. It has an origin of its own, and may run faster or slower than virtual time. It never
 * jumps or runs backwards when its speed changes.
 */
public final class MachineClock {
    /** The greatest drift: half the speed, in ppm. */
    static final double MAX_PPM = 500_000;

    private static final long BILLION = 1_000_000_000L;

    private long origin;

    /** Its reading since its origin at the last change of speed, and the virtual time of that change. */
    private long base;

    private long since;

    /** How much faster than virtual time it runs, in billionths. */
    private long gain;

    public MachineClock(long origin) {
        this.origin = origin;
    }

    /** Gives it another origin, as a boot does. No process may run on its machine. */
    public void boot(long uptime, long now) {
        origin = uptime - elapsed(now);
    }

    /** Returns what it shows at that virtual time, in nanoseconds. */
    public long local(long now) {
        return origin + elapsed(now);
    }

    /** Returns how much it has counted by that virtual time, which must not precede the last change of speed. */
    public long elapsed(long now) {
        long passed = now - since;
        // In two parts, as the product would overflow after some hours.
        return gain == 0
                ? base + passed
                : base + passed + passed / BILLION * gain + Math.floorDiv(passed % BILLION * gain, BILLION);
    }

    /** Returns the first virtual time at which it shows {@code local}, which must not be in the past. */
    public long when(long local, long now) {
        long left = local - local(now);
        if (gain == 0) {
            return now + left;
        }
        long speed = BILLION + gain;
        long time = now + left / speed * BILLION + left % speed * BILLION / speed;
        // Rounding hides up to a nanosecond of its time, which is two virtual ones at half speed.
        time = Math.max(now, time - 2);
        while (local(time) < local) {
            time++;
        }
        return time;
    }

    /** Returns the virtual time at which it will have advanced by the delay. */
    public long after(long delay, long now) {
        return gain == 0 ? now + delay : when(local(now) + delay, now);
    }

    /**
     * Checks the range of a drift.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public static void check(double ppm) {
        if (!(ppm >= -MAX_PPM && ppm <= MAX_PPM)) {
            throw new IllegalArgumentException(
                    "drift " + ppm + " is out of range: must be -500000 to 500000 millionths (ppm)");
        }
    }

    /** Changes its speed. */
    public void drift(double ppm, long now) {
        base = elapsed(now);
        since = now;
        gain = Math.round(ppm * 1_000);
    }

    /** Returns how much faster than virtual time it runs, in millionths; below 0 if slower. */
    public double ppm() {
        return gain / 1e3;
    }
}
