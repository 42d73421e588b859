package dev.hearsay.experiment.survivable;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.Collection;

/**
 * What the processes of one run share.
 *
 * @param running a live view of all processes
 */
record World(
        SimulatedClusters clusters,
        Script script,
        Ledger ledger,
        Database database,
        Bugs bugs,
        Collection<Application> running) {}
