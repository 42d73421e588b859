package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.node.NodeCluster;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class AgentClusterTest {
    /** The compiler does not notice a missing method that has a default. */
    @Test
    void itForwardsWhatTheNodeImplementsUnlessTheDefaultWorks() throws Exception {
        Set<String> inherited = new TreeSet<>();
        for (Method method : Cluster.class.getMethods()) {
            if (method.isDefault() && inherits(AgentCluster.class, method) && !inherits(NodeCluster.class, method)) {
                inherited.add(method.getName());
            }
        }
        assertEquals(Set.of("phi", "roundTrip"), inherited);
    }

    private static boolean inherits(Class<?> type, Method method) throws NoSuchMethodException {
        return type.getMethod(method.getName(), method.getParameterTypes()).isDefault();
    }
}
