package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.text.HostPort;
import java.net.InetAddress;

/** Turns the errors of sockets into conditions, where the fault is on this machine. */
record SocketFaults(ConditionList conditions) {
    void onNoSocket(String action, Throwable cause) {
        conditions.observe(
                ConditionKind.SOCKETS_FAILING,
                "cannot " + action + " a connection (" + cause + ")",
                "raise the limit on open files (ulimit -n, LimitNOFILE), or find what holds them open");
    }

    /** The kernel only says "Invalid argument" when a socket on loopback connects to another machine. */
    void onUnreachable(InetAddress bound, Address target) {
        if (bound.isLoopbackAddress() && !Endpoints.toIp(target.ip()).isLoopbackAddress()) {
            conditions.observe(
                    ConditionKind.BOUND_TO_LOOPBACK,
                    "it is bound to " + HostPort.text(bound) + ", so it cannot reach " + target + " on another machine",
                    "set 'bind' to an address of this machine's network, or to 0.0.0.0");
        }
    }
}
