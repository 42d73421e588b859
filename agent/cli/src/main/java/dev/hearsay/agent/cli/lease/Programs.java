package dev.hearsay.agent.cli.lease;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds programs as Unix does, without starting them. */
final class Programs {
    /** Linux reads no more of a script's first line. */
    private static final int HEAD_BYTES = 256;

    /** The interpreter's path, or the name that {@code env} looks up. A carriage return is part of either. */
    private static final Pattern INTERPRETER =
            Pattern.compile("#![ \t]*(?:/usr/bin/env[ \t]+(\\w[\\w.-]*\r?)[ \t]*\n|(/[!-~\r]+)[ \t\n])");

    private Programs() {}

    static boolean isExecutable(String program) {
        return find(program).isPresent();
    }

    /** Returns why a program cannot start, as far as its file shows. Windows has other rules, and gets no answer. */
    static Optional<String> obstacle(String program) {
        if (File.separatorChar != '/') {
            return Optional.empty();
        }
        Optional<File> file = find(program);
        if (file.isEmpty()) {
            return Optional.of("it is missing, or not executable");
        }
        return interpreter(file.get())
                .filter(name -> !isExecutable(name))
                .map(name -> name.endsWith("\r")
                        ? "its lines end in CRLF: save it with LF"
                        : "its interpreter " + name + " is missing, or not executable");
    }

    private static Optional<String> interpreter(File script) {
        try (InputStream in = new FileInputStream(script)) {
            Matcher line = INTERPRETER.matcher(new String(in.readNBytes(HEAD_BYTES), ISO_8859_1));
            return line.lookingAt() ? Optional.of(line.group(line.group(1) != null ? 1 : 2)) : Optional.empty();
        } catch (IOException unreadable) {
            // A binary need not be readable.
            return Optional.empty();
        }
    }

    private static Optional<File> find(String program) {
        Stream<File> places = program.contains("/")
                ? Stream.of(new File(program))
                : Stream.of(System.getenv()
                                .getOrDefault("PATH", ":/bin:/usr/bin")
                                .split(File.pathSeparator, -1))
                        .map(folder -> new File(folder.isEmpty() ? "." : folder, program));
        return places.filter(file -> file.isFile() && file.canExecute()).findFirst();
    }
}
