package dev.hearsay.api.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.node.Callbacks;
import dev.hearsay.api.node.NodeLoop;

/** The node on which partitions run. */
record Host(Cluster cluster, String name, NodeLoop loop, Callbacks callbacks) {}
