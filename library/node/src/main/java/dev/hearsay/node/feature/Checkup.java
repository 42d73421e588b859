package dev.hearsay.node.feature;

/** Takes what a {@link Feature} tells the doctor. Names and keys are public: docs/reference/conditions.md lists them. */
public interface Checkup {
    /** Adds a setting that must be equal on all members that have it. An empty value is left out. */
    void setting(String key, String value);

    /** Adds a setting whose difference does no harm at present. It is a note if all members say so. */
    void tolerantSetting(String key, String value);

    /** Adds a mistake that makes the pool unhealthy. */
    void problem(String name, String detail, String remedy);

    /** Adds something that is worth knowing. */
    void note(String name, String detail, String remedy);

    /** Adds a note that counts only if every member adds it. */
    void noteIfUnanimous(String name, String detail, String remedy);
}
