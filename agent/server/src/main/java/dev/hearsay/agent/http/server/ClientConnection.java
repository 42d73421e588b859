package dev.hearsay.agent.http.server;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;

/**
 * Whether the client of a long answer is still there. Writing tells that late: the first bytes to a closed connection go out all the
 * same. Belongs to the thread that answers, while nobody else reads from the connection.
 */
public final class ClientConnection {
    private final EndPoint connection;
    private final ByteBuffer ignored = BufferUtil.allocate(1024);

    ClientConnection(HttpServletRequest request) {
        connection = ServletContextRequest.getServletContextRequest(request)
                .getConnectionMetaData()
                .getConnection()
                .getEndPoint();
    }

    /**
     * Returns while it is there. What it sends before the answer has ended is dropped: no client of a stream does that.
     *
     * @throws IOException if it has closed the connection
     */
    public void checkOpen() throws IOException {
        BufferUtil.clear(ignored);
        if (connection.fill(ignored) < 0) {
            throw new IOException("the client has closed the connection");
        }
    }
}
