package dev.hearsay.examples.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Starts an agent, three instances and HAProxy, kills an instance under load, and reports the failed calls. */
public final class WebShop {
    private static final int INSTANCES = 3;
    private static final int WARM_UP_MILLIS = 5000;
    /** The kill comes at a random point between two of the slowest checks, as a real crash does. */
    private static final int JITTER_MILLIS = 2000;

    private final Processes processes;
    private final String seed;
    private final ShopDns dns;
    private final List<Integer> instancePorts;
    private final List<Frontend> frontends = new ArrayList<>();

    private WebShop(Processes processes) throws IOException {
        this.processes = processes;
        Deque<Integer> ports = Processes.freePorts(2 + 2 * Detection.values().length + INSTANCES);
        seed = "127.0.0.1:" + ports.pop();
        dns = new ShopDns(ports.pop());
        for (Detection detection : Detection.values()) {
            frontends.add(new Frontend(detection, false, ports.pop()));
            frontends.add(new Frontend(detection, true, ports.pop()));
        }
        instancePorts = List.copyOf(ports);
    }

    /** Takes the path of the {@code hearsay} command, and a folder for the page and the logs. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2) {
            System.err.println("Usage: java -jar web-shop.jar HEARSAY_COMMAND OUTPUT_FOLDER");
            System.exit(2);
        }
        Path folder = Path.of(args[1]);
        try (Processes processes = new Processes(Files.createDirectories(folder))) {
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            WebShop shop = new WebShop(processes);
            System.out.println("Starting an agent, " + INSTANCES + " instances and HAProxy.");
            shop.startAgent(args[0]);
            shop.startInstances();
            Path config = folder.resolve("haproxy.cfg");
            shop.startHaproxy(config);
            Report report = shop.killUnderLoad("shop-2");
            Path page = Files.writeString(folder.resolve("index.html"), report.page(Files.readString(config)));
            System.out.println(report.text() + "\nOpen " + page.toUri());
        } catch (IOException e) {
            System.err.println("web-shop: " + e.getMessage());
            System.exit(1);
        }
    }

    private void startAgent(String hearsay) throws IOException, InterruptedException {
        processes.start(
                "agent",
                hearsay,
                "agent",
                "-node=gateway",
                "-bind=" + seed,
                "-dns-addr=127.0.0.1:" + dns.port(),
                "-rpc-addr=127.0.0.1:0",
                "-http-addr=off",
                "-stop-with-parent");
        processes.await("the agent", () -> dns.instances() == 0);
    }

    private void startInstances() throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        for (int i = 0; i < INSTANCES; i++) {
            String name = "shop-" + (i + 1);
            processes.start(
                    name,
                    java,
                    "-Xmx64m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("java.class.path"),
                    ShopInstance.class.getName(),
                    name,
                    instancePorts.get(i).toString(),
                    seed);
        }
        processes.await("the instances", () -> dns.instances() == INSTANCES);
    }

    private void startHaproxy(Path config) throws IOException, InterruptedException {
        Files.writeString(config, HaproxyConfig.of(frontends, dns.port(), instancePorts));
        processes.start("haproxy", "haproxy", "-db", "-f", config.toString());
        processes.await("HAProxy", () -> frontends.stream().allMatch(Load::answers));
    }

    private Report killUnderLoad(String victim) throws IOException, InterruptedException {
        try (Load load = new Load(frontends)) {
            System.out.println(
                    "Calling each of " + frontends.size() + " frontends " + Load.CALLS_PER_SECOND + " times a second.");
            load.start();
            long calm = WARM_UP_MILLIS + new Random().nextLong(JITTER_MILLIS);
            // On an overloaded machine calls fail without a kill, and the figures would mean nothing.
            processes.await("a warm-up without failed calls", () -> load.millisWithoutFailure() >= calm);
            System.out.println("kill -9 " + victim);
            long killed = System.nanoTime();
            processes.kill(victim);
            processes.await("DNS to drop " + victim, () -> dns.instances() == INSTANCES - 1);
            long outOfDns = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killed);
            TimeUnit.MILLISECONDS.sleep(Timeline.UNTIL_MILLIS - outOfDns);
            processes.requireAllAlive();
            return new Report(load.finish(), killed, outOfDns);
        }
    }
}
