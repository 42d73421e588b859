package dev.hearsay.experiment.steady;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Weighs all objects that one member reaches, with the layout of compressed pointers. The walk stops at the simulator, which
 * leads to the other members. Unlike the size of the JVM's heap, the result is repeatable and names what has grown.
 */
final class RetainedHeap {
    private static final Map<Class<?>, Integer> WIDTHS =
            Map.of(long.class, 8, double.class, 8, short.class, 2, char.class, 2, byte.class, 1, boolean.class, 1);
    private static final Set<String> MEMBER_PARTS = Set.of("VirtualCluster", "VirtualLoop", "VirtualFuture");

    private interface Getter {
        Object get(Object from) throws ReflectiveOperationException;
    }

    /** A field that refers to an object. The label is empty for a field of the JDK or a library. */
    private record Edge(String label, Getter getter) {}

    private record Layout(long bytes, List<Edge> edges) {}

    private record Found(Object object, String label) {}

    private final Map<Class<?>, Layout> layouts = new HashMap<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Found> open = new ArrayDeque<>();

    private final Set<String> skipped;

    private RetainedHeap(Set<String> skipped) {
        this.skipped = skipped;
    }

    /** Returns the bytes by the nearest of Hearsay's fields that holds them. The walk does not follow the skipped fields. */
    static Map<String, Long> of(List<Object> roots, Set<String> skipped) throws ReflectiveOperationException {
        RetainedHeap heap = new RetainedHeap(skipped);
        roots.forEach(root -> heap.reach(root, "root"));
        Map<String, Long> bytes = new TreeMap<>();
        while (!heap.open.isEmpty()) {
            Found next = heap.open.remove();
            bytes.merge(next.label, (heap.visit(next.object, next.label) + 7) & ~7L, Long::sum);
        }
        return bytes;
    }

    private void reach(Object object, String label) {
        if (object != null && !skipped.contains(label) && seen.add(object) && belongsToMember(object)) {
            open.add(new Found(object, label));
        }
    }

    private static boolean belongsToMember(Object object) {
        String name = object.getClass().getName();
        if (name.startsWith("dev.hearsay.sim.") || name.startsWith("dev.hearsay.experiment.")) {
            return MEMBER_PARTS.contains(object.getClass().getSimpleName());
        }
        return !(object instanceof Class
                || object instanceof ClassLoader
                || object instanceof Thread
                || object instanceof Reference
                || object instanceof Logger);
    }

    private long visit(Object object, String label) throws ReflectiveOperationException {
        Class<?> type = object.getClass();
        if (object instanceof Object[] elements) {
            for (Object element : elements) {
                reach(element, label);
            }
        }
        if (type.isArray()) {
            return 16 + (long) Array.getLength(object) * WIDTHS.getOrDefault(type.componentType(), 4);
        }
        if (!layouts.containsKey(type)) {
            layouts.put(type, layout(type));
        }
        for (Edge edge : layouts.get(type).edges) {
            reach(edge.getter.get(object), edge.label.isEmpty() ? label : edge.label);
        }
        return layouts.get(type).bytes;
    }

    private static Layout layout(Class<?> type) throws ReflectiveOperationException {
        long bytes = 12;
        List<Edge> edges = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            boolean labels = each.getName().startsWith("dev.hearsay.") && !each.isHidden();
            for (Field field : each.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                bytes += WIDTHS.getOrDefault(field.getType(), 4);
                if (!field.getType().isPrimitive()) {
                    edges.add(new Edge(labels ? each.getSimpleName() + "." + field.getName() : "", getter(field)));
                }
            }
        }
        return new Layout(bytes, edges);
    }

    /** The JDK's collections and futures are closed to reflection. Its lambdas and records stay unread. */
    private static Getter getter(Field field) throws ReflectiveOperationException {
        if (field.trySetAccessible()) {
            return field::get;
        }
        if (field.getDeclaringClass().isHidden() || field.getDeclaringClass().isRecord()) {
            return from -> null;
        }
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object unsafe = instance.get(null);
        Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, field);
        Method read = type.getMethod("getObject", Object.class, long.class);
        return from -> read.invoke(unsafe, from, offset);
    }
}
