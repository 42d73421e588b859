package dev.hearsay.agent.demo;

import dev.hearsay.agent.CommandName;
import dev.hearsay.agent.Signals;
import dev.hearsay.agent.Terminal;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * Prepares agents for the {@link DemoStory}, and keeps them running after it.
 *
 * <p>Whatever happens to this process, its agents end: a shutdown hook kills them, and if even that does not run they
 * see their standard input end.
 */
public final class Demo {
    private final DemoSettings settings;
    private final PrintStream err;
    private final DemoView view = new DemoView();
    private final Screen screen;
    private final List<DemoAgent> agents = new ArrayList<>();
    private final CountDownLatch told = new CountDownLatch(1);
    private volatile boolean staying;

    public Demo(DemoSettings settings, PrintStream out, PrintStream err) {
        this.settings = settings;
        this.err = err;
        this.screen = new Screen(out, Terminal.out());
    }

    /** Tells the story; returns the exit code. */
    public int run() throws InterruptedException {
        Signals.listen(this::onSignal);
        try {
            Path logs = Files.createTempDirectory("hearsay-demo-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(logs), "demo-end"));
            prepare(logs);
            new DemoStory(agents, view, screen, settings.open()).tell();
        } catch (IOException | RpcException | DemoFailure e) {
            screen.settle();
            err.println("Error: " + e.getMessage());
            return 1;
        }
        if (!settings.once()) {
            stay();
        }
        return 0;
    }

    private void prepare(Path logs) throws IOException, DemoFailure {
        List<HostPort> places = DemoPlaces.find(settings.nodes(), settings.basePort());
        for (int i = 0; i < places.size(); i++) {
            String name = "n" + (i + 1);
            HostPort place = places.get(i);
            agents.add(new DemoAgent(name, place, logs.resolve(name + ".log"), view));
        }
        DemoTable table = new DemoTable(
                agents.stream().map(DemoAgent::name).toList(),
                view,
                screen.terminal() && System.getenv("NO_COLOR") == null);
        screen.block(table::lines);
        view.onChange(screen::refresh);
    }

    private void stay() throws InterruptedException {
        DemoAgent seed = agents.get(0);
        DemoAgent second = agents.get(1);
        screen.settle();
        staying = true;
        String at = " -rpc-addr=";
        String call = "  " + CommandName.text();
        screen.line("Dashboard: http://" + seed.http() + "/ui/");
        DemoActivity activity = new DemoActivity(agents);
        screen.line(activity.description());
        screen.line("In another terminal, try:");
        screen.line(call + " members" + at + seed.rpcAddress());
        screen.line(call + " services" + at + seed.rpcAddress() + " " + DemoApplication.SERVICE);
        screen.line(call + " map" + at + seed.rpcAddress() + " " + DemoApplication.MAP);
        screen.line(call + " leases" + at + seed.rpcAddress());
        screen.line(call + " monitor" + at + seed.rpcAddress());
        screen.line(call + " query" + at + seed.rpcAddress() + " " + DemoAgent.UPTIME);
        screen.line("  curl -N http://" + seed.http() + "/v1/stream");
        screen.line("  kill -9 " + second.pid() + "          # that is " + second.name());
        screen.line(call + " agent -node=you -bind=127.0.0.1:" + settings.basePort() + " -rpc-addr=127.0.0.1:"
                + (settings.basePort() + 1) + " -http-addr=off -join=" + seed.bind());
        screen.line("Ctrl-C ends the demo and everything it started.");
        activity.runUntil(told);
    }

    private void onSignal(String name) {
        if (staying && name.equals("interrupt")) {
            told.countDown();
        } else {
            // 128 + the signal's number, as a shell reports it.
            System.exit(name.equals("interrupt") ? 130 : 143);
        }
    }

    /** Ends all agents and removes their logs. */
    private void end(Path logs) {
        told.countDown();
        agents.forEach(DemoAgent::destroy);
        try {
            for (DemoAgent agent : agents) {
                agent.awaitEnd();
            }
            try (Stream<Path> files = Files.list(logs)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            Files.delete(logs);
        } catch (IOException e) {
            err.println("Could not remove " + logs + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
