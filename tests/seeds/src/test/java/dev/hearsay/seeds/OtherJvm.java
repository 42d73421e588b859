package dev.hearsay.seeds;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Repeats a seeded run in another process, which has other hash codes and other orders of {@code Set.of}. */
public final class OtherJvm {
    private OtherJvm() {}

    /** Returns the result of a static method without parameters, as text. */
    public static String call(Class<?> type, String method) throws IOException, InterruptedException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Process process = new ProcessBuilder(
                        java.toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName(),
                        type.getName(),
                        method)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Method method = Class.forName(arguments[0]).getDeclaredMethod(arguments[1]);
        method.setAccessible(true);
        System.out.print(method.invoke(null));
    }
}
