package dev.hearsay.bench.consul;

import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The measurements, which are the same for both servers. */
final class Load {
    static final int SERVICES = 100;

    private static final int LOOKUPS = 5000;
    private static final long QUIET_CPU_NANOS = 30_000_000;

    private final long pid;
    private final Client client;

    private Load(long pid, Client client) {
        this.pid = pid;
        this.client = client;
    }

    static void measure(Process server, int held) throws Exception {
        try (Client client = new Client()) {
            Load load = new Load(server.pid(), client);
            load.settle();
            row("resident at first, MB", Machine.residentBytes(server.pid()) / 1e6);
            row("answer, KB", client.get(path(0)).bytes() / 1e3);
            load.lookUp("look-up", false);
            load.lookUp("look-up with a new filter", true);
            row("resident after the look-ups, MB", Machine.residentBytes(server.pid()) / 1e6);
            load.holdAndWake(held);
        }
    }

    static String name(int service) {
        return "service-" + service;
    }

    private static String path(int number) {
        return "health/service/" + name(number % SERVICES) + "?passing&stale";
    }

    /** The first half warms up. A new filter accepts every instance, but defeats a cache of answers. */
    private void lookUp(String what, boolean newFilter) throws IOException {
        long[] nanos = new long[LOOKUPS];
        for (int i = 0; i < 2 * LOOKUPS; i++) {
            String path = path(i) + (newFilter ? "&filter=Service.ID!=x" + i : "");
            long start = System.nanoTime();
            client.get(path);
            nanos[i % LOOKUPS] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        row(what + ", median, ms", nanos[LOOKUPS / 2] / 1e6);
        row(what + ", p99, ms", nanos[LOOKUPS * 99 / 100] / 1e6);
    }

    private void holdAndWake(int count) throws Exception {
        int each = count / SERVICES;
        List<Client> held = new ArrayList<>();
        try {
            for (int service = 0; service < SERVICES; service++) {
                String watch =
                        path(service) + "&index=" + client.get(path(service)).index();
                for (int i = 0; i < each; i++) {
                    Client watcher = new Client();
                    held.add(watcher);
                    watcher.send("GET", watch, "");
                }
            }
            settle();
            row("resident with " + held.size() + " held queries, MB", Machine.residentBytes(pid) / 1e6);
            wake(held.subList(0, each), 0, 1);
            wake(held.subList(each, held.size()), 1, SERVICES);
            row("resident afterwards, MB", Machine.residentBytes(pid) / 1e6);
        } finally {
            for (Client watcher : held) {
                watcher.close();
            }
        }
    }

    /** From the first registration in this range of services until the last watcher has read its answer. */
    private void wake(List<Client> watchers, int from, int to) throws IOException {
        for (Client watcher : watchers) {
            if (watcher.answered()) {
                throw new IllegalStateException("a query was answered before its service changed");
            }
        }
        long cpu = Machine.cpuNanos(pid);
        long start = System.nanoTime();
        for (int service = from; service < to; service++) {
            client.put("agent/service/register", "{\"Name\":\"" + name(service) + "\"}");
        }
        for (Client watcher : watchers) {
            watcher.read();
        }
        row("wake " + watchers.size() + ", ms", Machine.seconds(start) * 1e3);
        row("wake " + watchers.size() + ", server's CPU, ms", (Machine.cpuNanos(pid) - cpu) / 1e6);
    }

    /** Waits for a second in which the server has next to nothing to do. */
    private void settle() throws Exception {
        LoopbackAgent.patiently(() -> {
            long before = Machine.cpuNanos(pid);
            TimeUnit.SECONDS.sleep(1);
            if (Machine.cpuNanos(pid) - before > QUIET_CPU_NANOS) {
                throw new IOException("the server stays busy");
            }
            return true;
        });
    }

    private static void row(String what, double value) {
        System.out.printf(Locale.ROOT, "  %-42s %10.2f%n", what, value);
    }
}
