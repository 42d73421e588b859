package dev.hearsay.gossipsub.sim;

import java.util.Arrays;
import java.util.Optional;

/** The Sybil attacks of the GossipSub paper (Vyzovitis et al. 2020), with a Sybil's links in the paper's proportion. */
public enum Attack {
    /** Sybils with many links join a running network. */
    ECLIPSE("gossipsub-eclipse", "Sybils crowd into the meshes of a running GossipSub network.", 50, 15, 15),
    /** Sybils are there while the first meshes form. */
    COLD_BOOT("gossipsub-cold-boot", "Sybils are there while a GossipSub network starts.", 10, 0, 0),
    /** Sybils earn good scores, and then all stop forwarding at once. */
    COVERT_FLASH("gossipsub-covert-flash", "Sybils earn good scores, then all stop forwarding at once.", 10, 0, 120);

    public final int linksPerSybil;
    public final int connectSecond;
    public final int attackSecond;

    private final String scenario;
    private final String about;

    Attack(String scenario, String about, int linksPerSybil, int connectSecond, int attackSecond) {
        this.scenario = scenario;
        this.about = about;
        this.linksPerSybil = linksPerSybil;
        this.connectSecond = connectSecond;
        this.attackSecond = attackSecond;
    }

    /** Returns the attack with that name on the command line, if there is one. */
    public static Optional<Attack> named(String scenario) {
        return Arrays.stream(values())
                .filter(each -> each.scenario.equals(scenario))
                .findFirst();
    }

    /** Returns its name on the command line. */
    public String scenario() {
        return scenario;
    }

    /** Returns what happens, in a sentence. */
    public String about() {
        return about;
    }
}
