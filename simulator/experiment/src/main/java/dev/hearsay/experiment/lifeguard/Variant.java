package dev.hearsay.experiment.lifeguard;

import dev.hearsay.core.Config;
import java.time.Duration;

/**
 * One configuration of the same core.
 *
 * @param system whose rules it follows: SWIM, Lifeguard, Hearsay
 * @param alpha Lifeguard's name for {@code suspicionMult}
 */
public record Variant(String system, int alpha, Config config) {
    /** Returns SWIM as Lifeguard's paper measures it: a fixed suspicion, no local health, no buddy system. */
    public static Variant swim(int alpha) {
        Config config = memberlist().toBuilder()
                .suspicionMult(alpha)
                .suspicionMaxMult(1)
                .confirmations(0)
                .healthMax(1)
                .buddySystem(false)
                .build();
        return new Variant("SWIM", alpha, config);
    }

    /** Returns Lifeguard, with the paper's beta of 6 and K of 3. */
    public static Variant lifeguard(int alpha) {
        Config config =
                memberlist().toBuilder().suspicionMult(alpha).confirmations(3).build();
        return new Variant("Lifeguard", alpha, config);
    }

    /** Returns SWIM with Lifeguard's first part: a member that misses answers probes more slowly (LHA-Probe). */
    public static Variant localHealthProbe(int alpha) {
        Config config = swim(alpha).config.toBuilder().healthMax(8).build();
        return new Variant("LHA-Probe", alpha, config);
    }

    /** Returns SWIM with Lifeguard's second part: a suspicion is long until others confirm it (LHA-Suspicion). */
    public static Variant localHealthSuspicion(int alpha) {
        Config config = swim(alpha).config.toBuilder()
                .suspicionMaxMult(6)
                .confirmations(3)
                .build();
        return new Variant("LHA-Suspicion", alpha, config);
    }

    /** Returns SWIM with Lifeguard's third part: the suspect is told first. */
    public static Variant buddySystem(int alpha) {
        Config config = swim(alpha).config.toBuilder().buddySystem(true).build();
        return new Variant("Buddy System", alpha, config);
    }

    /** Returns Hearsay's LAN profile. */
    public static Variant hearsay(int alpha) {
        return new Variant(
                "Hearsay", alpha, Config.lan().toBuilder().suspicionMult(alpha).build());
    }

    /** Returns memberlist's failure detector, and nothing else that only Hearsay has. */
    private static Config memberlist() {
        return Config.memberlist().toBuilder()
                .guards(0)
                .forwardDelay(Duration.ZERO)
                .flapThreshold(0)
                .build();
    }
}
