package dev.hearsay.api.service;

import java.util.Locale;

/** The verdict of a check, from best to worst. An instance has the worst status of its checks. */
public enum HealthStatus {
    /** It works. */
    PASSING,
    /** It works, but needs attention. It still gets calls, by its {@linkplain Service.Weights#warning weight}. */
    WARNING,
    /** It gets no calls. */
    CRITICAL;

    private final String text = name().toLowerCase(Locale.ROOT);

    /** Returns the lower-case word, as Consul writes it. */
    public String text() {
        return text;
    }

    /**
     * Returns the status with this word, in any letter case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static HealthStatus of(String text) {
        for (HealthStatus status : values()) {
            if (status.text.equalsIgnoreCase(text.strip())) {
                return status;
            }
        }
        throw new IllegalArgumentException("status is '" + text + "': must be passing, warning or critical");
    }
}
