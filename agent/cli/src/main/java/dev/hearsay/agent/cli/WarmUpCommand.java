package dev.hearsay.agent.cli;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.log.AgentLog;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.Cluster;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Loads the classes that agents and short commands use, and exits. {@code ./hearsay} has the JVM record its class
 * archive during this run. An agent and another node meet on free loopback ports, and every short command asks the
 * agent. Not for people.
 *
 * <p>Of HTTP, only a probe is included: every agent holds the whole archive in memory, whether it uses those classes or not.
 */
@Command(name = "warm-up", hidden = true)
final class WarmUpCommand implements Callable<Integer> {
    private final PrintStream out;

    WarmUpCommand(PrintStream out) {
        this.out = out;
    }

    @Override
    public Integer call() throws Exception {
        AgentLog.install(new LogRing(), LogLevel.INFO);
        try (Cluster other =
                Hearsay.builder().name("warm-up-2").bind(WarmUpAgent.HOST, 0).start()) {
            String seed = WarmUpAgent.HOST + ":" + other.self().address().getPort();
            WarmUpAgent agent = new WarmUpAgent();
            agent.start(seed);
            InetSocketAddress rpc = agent.address("RPC");
            String at = "-rpc-addr=" + WarmUpAgent.HOST + ":" + rpc.getPort();
            PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            Cli cli = new Cli(nowhere, nowhere);
            cli.run("members", at, "-detailed");
            cli.run("members", at, "-format=json");
            cli.run("info", at);
            cli.run("join", at, seed);
            cli.run("force-leave", at, "nobody");
            cli.run("leave", "-help");
            cli.run("event", at, "warm-up");
            cli.run("query", at, "-timeout=200ms", "-format=json", "warm-up");
            cli.run("keys", at, "-list");
            cli.run("tags", at, "-set", "warm=up");
            cli.run("rtt", at, "warm-up-2");
            cli.run("reachability", at);
            cli.run("map", at, "put", "warm-up", "warm", "up");
            cli.run("map", at, "warm-up");
            cli.run("set", at, "contains", "warm-up", "warm");
            cli.run("counter", at, "add", "warm-up", "-1");
            cli.run("register", at, "get", "warm-up");
            cli.run("state", at, "list");
            cli.run("version");
            cli.run("agent", "-print-config");
            try (RpcClient client = RpcClient.connect(rpc, "")) {
                client.stream("*");
                client.monitor("info");
            }
            agent.probe();
            // Last, because it takes over the signals.
            cli.run("lock", at, "-claim", "-timeout=2s", "warm-up", "--", "true");
            try (RpcClient client = RpcClient.connect(rpc, "")) {
                client.leave();
            }
            out.println("warm");
            return agent.awaitExit();
        }
    }
}
