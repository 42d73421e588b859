package dev.hearsay.agent.cli.command;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.state.TokenFile;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/**
 * A command that talks to a running agent. This class finds the agent, and explains when it cannot be reached.
 */
public abstract class ClientCommand extends PlainCommand {
    static final int DEFAULT_PORT = 7373;

    private static final String OTHER_PORT = ". Check that this is the agent's -rpc-addr, not its gossip or HTTP port";

    @Option(
            names = "-rpc-addr",
            order = 100,
            paramLabel = "HOST:PORT",
            description = "Where the agent listens for commands. Default: $SERF_RPC_ADDR, else 127.0.0.1:7373.")
    private String rpcAddrFlag = "";

    @Option(
            names = "-rpc-auth",
            order = 101,
            paramLabel = "TOKEN",
            description =
                    "An admin token, if the agent has tokens. Default: $SERF_RPC_AUTH, else the content of the file $HEARSAY_TOKEN_FILE, else, for 127.0.0.1:7373, of /etc/hearsay/token.")
    private String rpcAuthFlag = "";

    protected ClientCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Checks what can be checked without an agent. */
    protected void check() throws UsageException {}

    /** Does the work; returns the exit code. */
    protected abstract int run(RpcClient agent) throws IOException, RpcException;

    /** Names the action for an error line, such as "retrieving members". */
    protected abstract String doing();

    /** Returns where the agent listens. */
    protected final InetSocketAddress address() throws UsageException {
        String from = rpcAddrFlag.isEmpty() ? System.getenv().getOrDefault("SERF_RPC_ADDR", "") : rpcAddrFlag;
        String text = from.isEmpty() ? "127.0.0.1:" + DEFAULT_PORT : from;
        return FlagValues.resolved(rpcAddrFlag.isEmpty() ? "SERF_RPC_ADDR" : "-rpc-addr", text, DEFAULT_PORT);
    }

    protected final RpcClient connect(InetSocketAddress at) throws IOException, RpcException {
        InetSocketAddress own = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), DEFAULT_PORT);
        return new Login(System.getenv(), own, Path.of(TokenFile.PACKAGED)).connect(at, rpcAuthFlag);
    }

    @Override
    public final Integer call() throws UsageException {
        check();
        InetSocketAddress at = address();
        RpcClient agent;
        try {
            agent = connect(at);
        } catch (IOException | RpcException e) {
            err.println("Error connecting to Hearsay agent at " + HostPort.of(at) + ": " + reason(e));
            return 1;
        }
        try (agent) {
            agent.warnOn(err);
            return run(agent);
        } catch (IOException | RpcException e) {
            err.println("Error " + doing() + ": " + PlainText.block(String.valueOf(e.getMessage())));
            return 1;
        }
    }

    private static String reason(Exception e) {
        if (e instanceof ConnectException) {
            return "connection refused. Start one with: " + CommandName.text() + " agent";
        }
        if (e instanceof SocketTimeoutException) {
            return "no answer within " + RpcClient.CONNECT_MILLIS / 1000 + " s" + OTHER_PORT;
        }
        return e.getMessage() + (e instanceof IOException ? OTHER_PORT : "");
    }
}
