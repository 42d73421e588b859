package dev.hearsay.bench.consul;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Writes and listings among 100,000 keys, while a query is held for each of their 1,000 folders. */
final class KeyLoad {
    private static final int FOLDERS = 1000;
    private static final int KEYS_IN_FOLDER = 100;
    private static final int ROUNDS = 300;

    private KeyLoad() {}

    private interface Step {
        void run(int round) throws IOException;
    }

    static void measure() throws IOException {
        List<Client> clients = new ArrayList<>();
        try {
            while (clients.size() < FOLDERS) {
                clients.add(new Client());
            }
            fill(clients);
            timeBeside(clients);
        } finally {
            for (Client each : clients) {
                each.close();
            }
        }
    }

    private static void fill(List<Client> clients) throws IOException {
        for (int key = 0; key < KEYS_IN_FOLDER; key++) {
            for (int folder = 0; folder < FOLDERS; folder++) {
                clients.get(folder).send("PUT", folder(folder) + key, "v".repeat(50));
            }
            for (Client each : clients) {
                each.read();
            }
        }
    }

    private static void timeBeside(List<Client> watchers) throws IOException {
        try (Client client = new Client()) {
            for (int folder = 0; folder < FOLDERS; folder++) {
                String path = folder(folder) + "?recurse";
                watchers.get(folder)
                        .send("GET", path + "&index=" + client.get(path).index(), "");
            }
            time("an unrelated write and a read", round -> {
                client.put("kv/status/last-run", String.valueOf(round));
                client.get(folder(0) + 0);
            });
            time("?keys&separator=/ with two names", round -> client.get("kv/?keys&separator=/"));
        }
    }

    private static String folder(int number) {
        return "kv/config/app" + number + "/";
    }

    private static void time(String what, Step step) throws IOException {
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long began = System.nanoTime();
            step.run(round);
            nanos[round] = System.nanoTime() - began;
        }
        Arrays.sort(nanos);
        System.out.printf("  %s, beside %d held queries: median %.2f ms%n", what, FOLDERS, nanos[ROUNDS / 2] / 1e6);
    }
}
