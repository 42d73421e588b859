package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.request.Interception;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.repository.Repository;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A caller can start any number of calls that return a future, so each reaches the loop through the {@link CallLimiter}. */
@Tag("slow")
@Tag("landing")
class CallLimiterRuleTest {
    private static final String NODE = "dev.hearsay.node";

    /** The methods that post to the loop without the call limiter, and why they may. */
    private static final String EXEMPT = """
            # Stops and releases are never refused.
            NodeShutdown.command NodePartitions.handOver NodeLeases.resign NodeServices.remove
            # These continue a call that has been admitted, or has ended.
            RegisterUpdates.write Promises.run NodeSharedState.onceReadable FeatureContext.whenDone
            # These have no payload, and wait for an event or for other members. The loop's queue is the least of their wait.
            NodeLifecycle.ready NodeLeases.ready LivePartitions.loaded LoopTime.after
            NodeCooldowns.confirm Joins.join NodePool.isGone NodeConditions.examinePool
            NodeJobOffers.isLeftToAnother
            # This blocks its caller until the loop has answered, so no thread can pile it up.
            NodeBackup.isLastMember
            # This posts once until the loop has answered.
            NodeServices.refuseWhileAwaiting
            """;

    private final Set<JavaCodeUnit> visited = new HashSet<>();
    private final Set<String> bypassing = new TreeSet<>();

    @Test
    void callsThatReturnAFutureReachTheLoopThroughTheLimiter() {
        JavaClasses classes = new ClassFileImporter()
                .importPaths(Stream.of("library/node", "library/api")
                        .map(module -> Repository.here().root().resolve(module + "/target/classes"))
                        .toList());
        classes.stream()
                .filter(type -> type.getPackageName().startsWith(NODE))
                .flatMap(type -> type.getMethods().stream())
                .filter(CallLimiterRuleTest::isCallOfTheApi)
                .forEach(this::follow);

        assertFalse(bypassing.isEmpty(), "the rule has found no method");
        EXEMPT.lines()
                .filter(line -> !line.startsWith("#"))
                .flatMap(line -> Stream.of(line.split(" ")))
                .forEach(bypassing::remove);
        assertEquals(Set.of(), bypassing, "post with Promises.post, or list the method with its reason");
    }

    private static boolean isCallOfTheApi(JavaMethod method) {
        return method.getRawReturnType().isEquivalentTo(CompletableFuture.class)
                && method.getOwner().getAllRawInterfaces().stream()
                        .filter(type -> type.getPackageName().startsWith("dev.hearsay.api"))
                        .flatMap(type -> type.getMethods().stream())
                        .anyMatch(declared -> declared.getName().equals(method.getName()));
    }

    /** Follows the caller's thread. Lambdas run later, except the one that an interceptor calls. */
    private void follow(JavaCodeUnit unit) {
        if (!unit.getOwner().getPackageName().startsWith(NODE) || !visited.add(unit)) {
            return;
        }
        List<JavaCodeUnitAccess<?>> accesses = Stream.of(
                        unit.getMethodCallsFromSelf(), unit.getMethodReferencesFromSelf())
                .<JavaCodeUnitAccess<?>>flatMap(Set::stream)
                .toList();
        if (accesses.stream().anyMatch(CallLimiterRuleTest::admits)) {
            return;
        }
        if (accesses.stream().anyMatch(CallLimiterRuleTest::posts)) {
            bypassing.add(unit.getOwner().getSimpleName() + "." + unit.getName());
            return;
        }
        boolean intercepted = accesses.stream().anyMatch(access -> is(access, Interception.class, "send"));
        accesses.stream()
                .filter(access -> intercepted || (access instanceof JavaMethodCall && !access.isDeclaredInLambda()))
                .forEach(access -> access.getTarget().resolveMember().ifPresent(this::follow));
    }

    private static boolean admits(JavaAccess<?> access) {
        return Stream.of("post", "admit", "admitUntil").anyMatch(method -> is(access, Promises.class, method))
                || is(access, CallLimiter.class, "enter");
    }

    private static boolean posts(JavaAccess<?> access) {
        return Stream.of("execute", "submit", "command").anyMatch(method -> is(access, NodeLoop.class, method));
    }

    private static boolean is(JavaAccess<?> access, Class<?> type, String method) {
        JavaClass owner = access.getTargetOwner();
        return owner.isAssignableTo(type) && access.getName().equals(method);
    }
}
