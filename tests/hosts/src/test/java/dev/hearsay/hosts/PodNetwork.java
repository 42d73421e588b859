package dev.hearsay.hosts;

import dev.hearsay.net.dns.SmallDns;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plays what Kubernetes gives a pod: an address, its variables, and DNS for one headless service in each namespace. */
final class PodNetwork implements AutoCloseable {
    private static final String DNS = "10.3.0.53";
    /** Every secret has this key, so only labels keep clusters apart. */
    private static final String KEY = "T9jncgl9mbLus+baTTa7q7nPSUrXwbDi2dhbtqir37s=";

    private final Network network;
    private final Path zone;
    private final String service;
    private final Map<String, String> records = new TreeMap<>();

    private PodNetwork(Network network, Path zone, Service service) {
        this.network = network;
        this.zone = zone;
        this.service = service.getMetadata().getName();
    }

    /** Starts DNS, without records. */
    static PodNetwork create(Path folder, Service service) throws IOException, InterruptedException {
        Path zone = Files.createFile(folder.resolve("zone"));
        Network network = Network.create();
        try {
            network.host("dns")
                    .plug("eth0", "lan", DNS + "/24")
                    .start(SmallDns.class, zone.toString())
                    .awaitLog("DNS answers");
        } catch (IOException | InterruptedException | AssertionError e) {
            network.close();
            throw e;
        }
        return new PodNetwork(network, zone, service);
    }

    /** A pod in which nothing runs yet. Its host name differs from its name, which only the variables have. */
    Pod pod(String namespace, String name, String address) throws IOException, InterruptedException {
        String search = "search " + namespace + ".svc.cluster.local svc.cluster.local cluster.local\n";
        Host host = network.host("host-" + name)
                .plug("eth0", "lan", address + "/24")
                .file("resolv.conf", search + "options ndots:5\nnameserver " + DNS + "\n");
        return new Pod(host, namespace, name, address);
    }

    /** Has the service of their namespace resolve to exactly these pods. */
    void publish(Pod... pods) throws IOException {
        String name = service + "." + pods[0].namespace() + ".svc.cluster.local";
        records.put(name, Stream.of(pods).map(Pod::address).collect(Collectors.joining(" ", name + " ", "")));
        // The server may be reading the file.
        Files.move(Files.write(zone.resolveSibling("next"), records.values()), zone, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        network.close();
    }

    record Pod(Host host, String namespace, String name, String address) {
        /** Starts the command with the container's variables. */
        ProcessOnHost start(Container container, List<String> command) throws IOException {
            Map<String, String> variables = new TreeMap<>();
            for (EnvVar variable : container.getEnv()) {
                variables.put(variable.getName(), value(variable, variables));
            }
            List<String> all = new ArrayList<>(List.of("env"));
            variables.forEach((key, value) -> all.add(key + "=" + value));
            all.addAll(command);
            return host.start(all);
        }

        private String value(EnvVar variable, Map<String, String> earlier) {
            if (variable.getValueFrom() == null) {
                return Pattern.compile("\\$\\((\\w+)\\)")
                        .matcher(variable.getValue())
                        .replaceAll(reference -> earlier.get(reference.group(1)));
            }
            if (variable.getValueFrom().getSecretKeyRef() != null) {
                return KEY;
            }
            return switch (variable.getValueFrom().getFieldRef().getFieldPath()) {
                case "metadata.name" -> name;
                case "metadata.namespace" -> namespace;
                case "status.podIP" -> address;
                default -> throw new AssertionError("unknown field in " + variable);
            };
        }
    }
}
