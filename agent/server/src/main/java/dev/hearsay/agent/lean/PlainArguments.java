package dev.hearsay.agent.lean;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Fills a client command from arguments that have only one reading, without building picocli's model, which takes longer than
 * the rest of the process. Help, mistakes and every unusual spelling are left to picocli.
 *
 * <p>Fields are found by name, because reading an annotation generates proxy classes, which is slow too. The field of {@code
 * -rpc-addr} is {@code rpcAddrFlag}, and that of positional arguments is {@code words}. A test checks the names against picocli's model.
 */
public final class PlainArguments {
    private final Object command;
    private final List<Assignment> assignments = new ArrayList<>();

    /** An argument that begins with a dash: its name with one dash, and what follows {@code =}, if there is one. */
    public record Flag(String name, @Nullable String value) {
        public static Flag of(String arg) {
            String single = arg.startsWith("--") ? arg.substring(1) : arg;
            int equals = single.indexOf('=');
            return equals < 0
                    ? new Flag(single, null)
                    : new Flag(single.substring(0, equals), single.substring(equals + 1));
        }
    }

    private record Assignment(Field field, String value) {}

    private PlainArguments(Object command) {
        this.command = command;
    }

    /**
     * Returns whether the command has been filled. If not, it is untouched.
     *
     * @param takesPayload whether flags end at the first positional argument
     */
    public static boolean fill(Object command, boolean takesPayload, String... args) {
        PlainArguments plain = new PlainArguments(command);
        if (!plain.read(args, takesPayload)) {
            return false;
        }
        for (Assignment assignment : plain.assignments) {
            plain.assign(assignment.field(), assignment.value());
        }
        return true;
    }

    private boolean read(String[] args, boolean takesPayload) {
        boolean flagsEnded = false;
        for (int i = 0; i < args.length; i++) {
            if (flagsEnded || !args[i].startsWith("-")) {
                if (!take(field("words"), args[i])) {
                    return false;
                }
                flagsEnded = takesPayload;
                continue;
            }
            Flag flag = Flag.of(args[i]);
            Field field = field(fieldName(flag.name()));
            if (field == null) {
                return false;
            }
            String value = flag.value();
            if (field.getType() == boolean.class) {
                value = value == null ? "true" : null;
            } else if (value == null && i + 1 < args.length) {
                value = args[++i];
            }
            if (!take(field, value)) {
                return false;
            }
        }
        return true;
    }

    private boolean take(@Nullable Field field, @Nullable String value) {
        // To picocli, a value with a dash may be a flag, and one with an at sign a file of arguments.
        if (field == null || value == null || value.isEmpty() || value.startsWith("-") || value.startsWith("@")) {
            return false;
        }
        assignments.add(new Assignment(field, value));
        return true;
    }

    /** Returns the name of a flag's field; empty if no flag has this spelling. */
    public static String fieldName(String flag) {
        StringBuilder name = new StringBuilder();
        for (String part : flag.substring(1).split("-", -1)) {
            if (part.isEmpty()
                    || part.charAt(0) < 'a'
                    || part.charAt(0) > 'z'
                    || !part.equals(part.toLowerCase(Locale.ROOT))) {
                return "";
            }
            name.append(name.isEmpty() ? part.charAt(0) : Character.toUpperCase(part.charAt(0)))
                    .append(part, 1, part.length());
        }
        return name + "Flag";
    }

    private @Nullable Field field(String name) {
        for (Class<?> type = command.getClass(); type != Object.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return field;
                }
            }
        }
        return null;
    }

    @SuppressWarnings("unchecked") // Flags are switches, texts or lists of texts; a test tries each.
    private void assign(Field field, String value) {
        try {
            // From Java 18 on, Field.set generates classes. A VarHandle does not.
            VarHandle handle = MethodHandles.privateLookupIn(field.getDeclaringClass(), MethodHandles.lookup())
                    .unreflectVarHandle(field);
            if (field.getType() == boolean.class) {
                handle.set(command, true);
            } else if (field.getType() == List.class) {
                ((List<String>) handle.get(command)).add(value);
            } else {
                handle.set(command, value);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot set " + field, e);
        }
    }
}
