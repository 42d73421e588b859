package dev.hearsay.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.repository.Repository;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seam between a node and its capabilities. ARCHITECTURE.md says how to add one. */
@Tag("slow")
@Tag("landing")
class NodeRulesTest {
    private static final String MODULE = "library/node";
    private static final String NODE = "dev.hearsay.node";

    /** The packages that are no capabilities. Each may use those before it, and capabilities may use them all. */
    private static final List<String> BASE =
            List.of("text", "file", "runtime", "callback", "link", "feature", "join", "presence", "serf");

    /** The way to the application's threads, and the way to files. */
    private static final DescribedPredicate<JavaClass> OUTSIDE = resideInAnyPackage(NODE + ".callback", NODE + ".file");

    private static final String CLUSTER_METHODS = """
            announceRestart beforeLeave changeTags close closed conditions cooldowns coordinate coordinates entities event
            feature forceLeave gracefulLeave join keys leases leave lifecycle listen liveMembers member members onQuery
            onReach onRequest onRequestAsync onShutdown onUserEvent partitions phi pool query ready removeTag request
            roundTrip seeds self send services shutdown state stats suspicions tag tags topic wire""";

    private static final Repository repository = Repository.here();
    private static final JavaClasses classes =
            new ClassFileImporter().importPath(repository.root().resolve(MODULE + "/target/classes"));

    @Test
    void capabilitiesHaveNoClockThreadOrChanceOfTheirOwn() {
        assertFalse(classes.isEmpty());
        List<String> problems = new ArrayList<>(BannedApis.checkNode(classes.that(DescribedPredicate.not(OUTSIDE))));
        // It hashes the application's values, as a key must. The next test keeps that from deciding any order.
        problems.removeIf(problem -> problem.contains("SetElement") && problem.contains("Object.hashCode"));
        assertEquals(List.of(), problems);
    }

    @Test
    void noTraceHangsOnTheOrderOfAHashContainer() {
        assertEquals(List.of(), HashOrder.check(repository.java(MODULE, "main")));
    }

    @Test
    void capabilitiesKnowNeitherTheClusterNorEachOthersInsides() {
        Set<String> problems = new TreeSet<>();
        for (JavaClass type : classes) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass().getBaseComponentType();
                if (!type.getPackageName().equals(NODE) && !mayUse(part(type), target)) {
                    problems.add(type.getName() + " uses " + target.getName());
                }
            }
        }
        assertEquals(
                Set.of(),
                problems,
                "use the FeatureContext, or the other capability's Feature. The base's order is " + BASE);
    }

    @Test
    void packagesFormNoCycle() {
        slices().matching(NODE + ".(*)..").should().beFreeOfCycles().check(classes);
        // Also among the packages of one capability.
        slices().matching(NODE + ".(**)").should().beFreeOfCycles().check(classes);
    }

    private static boolean mayUse(String from, JavaClass target) {
        if (!target.getPackageName().startsWith(NODE)) {
            return !target.isEquivalentTo(Cluster.class);
        }
        String to = part(target);
        if (BASE.contains(from)) {
            return BASE.subList(0, BASE.indexOf(from) + 1).contains(to);
        }
        return to.equals(from) || BASE.contains(to) || (!to.isEmpty() && isOfFeature(target));
    }

    /** A feature's nested types are the values in its signatures. */
    private static boolean isOfFeature(JavaClass type) {
        return type.getEnclosingClass().orElse(type).isAssignableTo(Feature.class)
                || type.isAssignableTo(Feature.class);
    }

    private static String part(JavaClass type) {
        return type.getPackageName().substring(NODE.length()).replaceAll("^\\.(\\w+).*", "$1");
    }

    @Test
    void clusterHasOnlyTheListedMethods() {
        assertEquals(
                List.of(CLUSTER_METHODS.split("\\s+")),
                Stream.of(Cluster.class.getMethods())
                        .map(Method::getName)
                        .distinct()
                        .sorted()
                        .toList(),
                "a new capability gets one default method, and keeps its operations on its own interface");
    }
}
