package dev.hearsay.agent.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import java.util.List;

/** Who may register a check that runs a program. */
public enum ScriptChecks {
    /** Nobody. */
    OFF,
    /** The agent's configuration files. */
    LOCAL,
    /** Clients, too. */
    ALL;

    /**
     * Admits the checks of a configuration file.
     *
     * @throws IllegalArgumentException if one may not run
     */
    public void admitLocal(List<Check> checks) {
        if (this == OFF) {
            refuseScripts(
                    checks, "Scripts are disabled on this agent: start it with enable_local_script_checks set to true");
        }
    }

    /** Admits the checks of a client, likewise. */
    void admitRemote(List<Check> checks) {
        if (this != ALL) {
            refuseScripts(
                    checks,
                    "Scripts are disabled on this agent from remote calls: define the check in its configuration "
                            + "and set enable_local_script_checks, or start it with -enable-script-checks");
        }
    }

    private static void refuseScripts(List<Check> checks, String message) {
        if (checks.stream().anyMatch(check -> check.target() instanceof CheckTarget.Script)) {
            throw new IllegalArgumentException(message);
        }
    }
}
