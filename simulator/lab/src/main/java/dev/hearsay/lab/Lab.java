package dev.hearsay.lab;

import org.teavm.jso.JSExport;

/** The functions that the JavaScript module {@code engine/engine.js} exports. */
public final class Lab {
    /** The seed of the ten nodes, as {@link TenNodes#main} has it. */
    private static final long TEN = 10;

    private Lab() {}

    /** Returns all settings with their ranges and meanings, as a JSON list. */
    @JSExport
    public static String schema() {
        return LabSettings.schema();
    }

    /**
     * Parses a link into JSON: settings, actions and problems. An invalid setting gets its default, and adds a problem.
     */
    @JSExport
    public static String parse(String link) {
        return LabLink.parse(link).json();
    }

    /**
     * Returns the part of a link to this run that follows the {@code #}.
     *
     * @throws IllegalArgumentException naming what is wrong with the settings or the actions
     */
    @JSExport
    public static String link(String settingsJson, String actionsJson) {
        return LabLink.of(LabSettings.of(settingsJson), LabAction.all(actionsJson));
    }

    /**
     * Returns a scenario file for {@code hearsay sim run} that does the same with complete nodes.
     *
     * @throws IllegalArgumentException naming what is wrong with the settings or the actions, or if no scenario can say it
     */
    @JSExport
    public static String scenario(String settingsJson, String actionsJson) {
        return LabScenario.of(LabSettings.of(settingsJson), LabAction.all(actionsJson));
    }

    /**
     * Begins a run.
     *
     * @throws IllegalArgumentException naming what is wrong with the settings
     */
    @JSExport
    public static Run create(String settingsJson) {
        return new Run(LabSettings.of(settingsJson));
    }

    /**
     * Runs the lab's GossipSub scene with that peer as the forger, and returns its timed events as JSON.
     *
     * @throws IllegalArgumentException unless the forger is 0 to 29
     */
    @JSExport
    public static String strangers(int forger) {
        return Strangers.story(forger);
    }

    /**
     * Runs the three failure detectors, and returns JSON with a sample for each {@code step}. Times are in milliseconds, and -1
     * stands for no value.
     *
     * @param jitter the longest random delay of a packet, 0 to 5,000
     * @param timeout the silence after which plain heartbeats raise a suspicion, 1,000 to 20,000
     * @param threshold the value of phi that raises one, 1 to 100
     * @throws IllegalArgumentException if a value is out of range
     */
    @JSExport
    public static String detectors(int jitter, int timeout, int threshold, int seed) {
        return DetectorScene.json(jitter, timeout, threshold, seed);
    }

    /**
     * Runs a counter through a split, and returns JSON as {@link #detectors} does.
     *
     * @param cut how many of the ten members are cut off, 1 to 9
     * @param seconds how long the split lasts, 1 to 300
     * @param loss the percentage of lost packets, 0 to 50
     * @throws IllegalArgumentException if a value is out of range
     */
    @JSExport
    public static String counter(int cut, int seconds, int loss, int seed) {
        return CounterScene.json(cut, seconds, loss, seed);
    }

    /** Begins a run of the tour's shared counter. */
    @JSExport
    public static CounterRun counterRun(int seed) {
        return new CounterRun(seed);
    }

    /** Runs {@link TenNodes}, so that a test can compare JavaScript's result with the JVM's. */
    @JSExport
    public static String tenNodes() {
        return TenNodes.story(TEN);
    }
}
