package dev.hearsay.rules;

import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who may use whom: between modules, and between the packages of the core. */
final class Direction {
    /**
     * Each module of the product, and the modules directly below it. A module may use those and whatever they may use.
     * ARCHITECTURE.md draws the same picture.
     */
    private static final Map<String, Set<String>> BELOW = Map.ofEntries(
            entry("library/core", Set.of()),
            entry("library/wire", Set.of("library/core")),
            entry("library/api", Set.of("library/wire")),
            entry("library/node", Set.of("library/api")),
            entry("library/net", Set.of("library/node")),
            entry("extras/gossipsub", Set.of("library/node")),
            entry("extras/learning", Set.of("library/api")),
            entry("integrations/cache", Set.of("library/node")),
            entry("integrations/spring-boot-starter", Set.of("library/net")),
            entry("simulator/sim", Set.of("library/node")),
            entry("extras/gossipsub-sim", Set.of("simulator/sim", "extras/gossipsub")),
            entry("simulator/epidemic", Set.of("library/core")),
            entry("simulator/lab", Set.of("extras/gossipsub-sim", "simulator/epidemic")),
            entry("simulator/experiment", Set.of("extras/gossipsub-sim", "simulator/epidemic", "integrations/cache")),
            entry("simulator/spark", Set.of("simulator/experiment")),
            entry("agent/web", Set.of()),
            entry("agent/server", Set.of("library/net", "extras/learning", "agent/web")),
            entry("agent/assistants", Set.of("agent/server")),
            entry("agent/cli", Set.of("agent/assistants", "simulator/experiment")));

    /** Examples stand on what is published. */
    private static final Set<String> BELOW_EXAMPLES =
            Set.of("integrations/spring-boot-starter", "extras/gossipsub-sim", "extras/learning");

    /**
     * The components of the core, each allowed to use those before it. They share the vocabulary in {@code dev.hearsay.core};
     * only the façade there, {@code Node}, knows them all.
     */
    static final List<String> COMPONENTS =
            List.of("membership", "dissemination", "coordinate", "detector", "event", "query", "state", "sync");

    /** The packages of shared state, each allowed to use those before it. */
    private static final List<String> STATE_PARTS = List.of("table", "merge", "spread", "time", "exchange");

    static final String CORE = "dev.hearsay.core";

    private static final String FACADE = CORE + ".Node";

    /** Methods that releases have offered, and that make a circle: see {@link #circles}. */
    private static final Map<String, Set<String>> PROMISED = Map.of(
            CORE + ".membership.Member",
            Set.of(CORE + ".Message"),
            CORE + ".Suspected",
            Set.of(FACADE, CORE + ".membership.Suspicions"),
            "dev.hearsay.gossipsub.Peer",
            Set.of("dev.hearsay.gossipsub.node.NodeBuilder"));

    private Direction() {}

    /** Returns all that a module may use, or null if it has no place. Benchmarks and tests may use the whole product. */
    private static Set<String> allowed(String module) {
        Set<String> direct = module.startsWith("examples/")
                ? BELOW_EXAMPLES
                : module.equals("bench") || module.startsWith("tests/") ? BELOW.keySet() : BELOW.get(module);
        if (direct == null) {
            return null;
        }
        Set<String> all = new TreeSet<>(direct);
        direct.forEach(below -> all.addAll(allowed(below)));
        if (module.equals("bench")) {
            // The table of accuracy measures the example's trainer.
            all.add("examples/learning");
        }
        return all;
    }

    /** Checks what the classes of each module use. */
    static List<String> betweenModules(Map<String, ? extends Iterable<JavaClass>> classesByModule) {
        List<String> problems = new ArrayList<>();
        Map<String, String> homes = new TreeMap<>();
        classesByModule.forEach((module, classes) -> classes.forEach(c -> homes.put(c.getName(), module)));
        classesByModule.forEach((module, classes) -> {
            Set<String> allowed = allowed(module);
            if (allowed == null) {
                problems.add("module " + module
                        + " is not in the table of directions: say there what it may use, and draw it "
                        + "in ARCHITECTURE.md.");
                return;
            }
            // Two builds of one example have the same classes.
            classes.forEach(c -> homes.put(c.getName(), module));
            Set<String> seen = new LinkedHashSet<>();
            for (JavaClass type : classes) {
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    String target =
                            dependency.getTargetClass().getBaseComponentType().getName();
                    String home = homes.getOrDefault(target, module);
                    if (!home.equals(module) && !allowed.contains(home) && seen.add(type.getName() + target)) {
                        problems.add(type.getName() + " (" + module + ") uses " + target + " (" + home + "): "
                                + why(module, home));
                    }
                }
            }
        });
        return problems;
    }

    private static String why(String module, String home) {
        if (module.equals("library/core")) {
            return "the core depends on nothing, so that any driver can run it; give it what it needs as an argument.";
        }
        if (Set.of("library/net", "simulator/sim").equals(Set.of(module, home))) {
            return "the two drivers never meet: both stand on core.Outbox and api.Cluster, and what they share belongs below.";
        }
        return module + " may use only " + allowed(module)
                + "; turn the dependency round, or move what both need down.";
    }

    /** Checks that the core's components use each other in one direction. */
    static List<String> insideCore(Iterable<JavaClass> classes) {
        List<String> problems = new ArrayList<>();
        Set<String> seen = new LinkedHashSet<>();
        for (JavaClass type : classes) {
            String from = component(type.getPackageName());
            if (from.isEmpty()) {
                continue;
            }
            if (!COMPONENTS.contains(from)) {
                if (seen.add(from)) {
                    problems.add("package " + type.getPackageName() + " is not in the order of components " + COMPONENTS
                            + ": say there whom it may use.");
                }
                continue;
            }
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                String to = component(target.getPackageName());
                boolean upward = COMPONENTS.indexOf(to) > COMPONENTS.indexOf(from)
                        || (statePart(type) >= 0 && statePart(target) > statePart(type));
                boolean facade = target.getName().equals(FACADE);
                if ((upward || facade) && seen.add(type.getName() + target.getName())) {
                    problems.add(type.getName() + " uses " + target.getName()
                            + ": components call each other in one direction, "
                            + COMPONENTS
                            + ", each using those before it, and never the façade. The way back is an interface that "
                            + "the lower component declares (as Rumors and Gossip are), so that each can be read, and tested, "
                            + "without those above it.");
                }
            }
        }
        return problems;
    }

    /**
     * Checks that no two classes in different packages need each other, in however many steps: so the core's vocabulary stands below the
     * components, and {@code Node} above them, though both are in one package.
     */
    static List<String> circles(Iterable<JavaClass> classes) {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass type : classes) {
            Set<String> used = uses.computeIfAbsent(file(type), any -> new TreeSet<>());
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                used.add(file(dependency.getTargetClass().getBaseComponentType()));
            }
        }
        PROMISED.forEach((from, to) -> uses.getOrDefault(from, new TreeSet<>()).removeAll(to));
        List<String> problems = new ArrayList<>();
        uses.forEach((from, used) -> {
            for (String to : used) {
                if (uses.containsKey(to) && !packageOf(from).equals(packageOf(to)) && reaches(uses, to, from)) {
                    problems.add(from + " uses " + to
                            + ", which needs it in turn: neither can be read, or tested, without the "
                            + "other. Hand the one what it needs of the other, or move that to the lower one.");
                }
            }
        });
        return problems;
    }

    private static boolean reaches(Map<String, Set<String>> uses, String from, String to) {
        Set<String> seen = new LinkedHashSet<>();
        Deque<String> next = new ArrayDeque<>(Set.of(from));
        while (!next.isEmpty()) {
            String type = next.remove();
            if (type.equals(to)) {
                return true;
            }
            if (seen.add(type)) {
                next.addAll(uses.getOrDefault(type, Set.of()));
            }
        }
        return false;
    }

    private static int statePart(JavaClass type) {
        return STATE_PARTS.indexOf(type.getPackageName().replace(CORE + ".state.", ""));
    }

    /** The class that has the name of the file. */
    private static String file(JavaClass type) {
        return type.getName().replaceAll("\\$.*", "");
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    /** The first package below the core's own, or empty for the vocabulary itself and for everything elsewhere. */
    private static String component(String packageName) {
        if (!packageName.startsWith(CORE + ".")) {
            return "";
        }
        String rest = packageName.substring(CORE.length() + 1);
        return rest.contains(".") ? rest.substring(0, rest.indexOf('.')) : rest;
    }
}
