package dev.hearsay.agent.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.agent.FakeCluster;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.log.LogRing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;

/** How long a client waits for an agent. */
class RpcClientTest {
    private static final int BOUND_MILLIS = 200;

    @Test
    void anAgentThatTakesTheConnectionAndSaysNothingIsWaitedForWithinABound() throws Exception {
        try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            InetSocketAddress at = (InetSocketAddress) hung.getLocalSocketAddress();
            assertThrows(SocketTimeoutException.class, () -> RpcClient.connect(new Socket(), at, "", BOUND_MILLIS));
        }
    }

    @Test
    void whatIsAskedOnceTheAgentHasLetTheClientInMayTakeLonger() throws Exception {
        FakeCluster cluster = FakeCluster.captured();
        Socket socket = new Socket();
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RpcServer server = RpcServer.start(free, cluster, new LogRing(), Tokens.NONE, () -> {});
                RpcClient client = RpcClient.connect(socket, server.address(), "", RpcClient.CONNECT_MILLIS)) {
            assertEquals(0, socket.getSoTimeout(), "reads have no time limit");
            client.leave();
            assertEquals("leave", cluster.done.get(0));
        }
    }
}
