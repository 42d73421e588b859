package dev.hearsay.agent.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.state.TokenFile;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import dev.hearsay.wire.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Named tokens, one a line: {@code NAME SCOPE [services=A,B] [keys=PREFIX,...] [prefix=PREFIX]... TOKEN}.
 * The value comes last, so a line
 * that is half written never allows more than the whole. A wrong line grants nothing. No message quotes the file.
 */
public final class AccessFile {
    static final AccessFile EMPTY = new AccessFile();

    private static final int MAX_BYTES = 1 << 20;

    /** By SHA-256, so the time of a look-up tells nothing about a value. */
    private final Map<Bytes, Token> tokens = new LinkedHashMap<>();

    private final List<String> mistakes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private AccessFile() {}

    /** Reads what is right in the file. */
    public static AccessFile read(Path path) {
        AccessFile file = new AccessFile();
        try (InputStream in = Files.newInputStream(path)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IOException("it has more than " + MAX_BYTES + " bytes");
            }
            List<String> lines = UnicodeText.decode(content).lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                String place = path + ", line " + (i + 1) + ": ";
                try {
                    file.add(place, lines.get(i).replaceFirst("(^|\\s)#.*", "").strip());
                } catch (IllegalArgumentException e) {
                    boolean hidden = lines.get(i).indexOf('\u00A0') >= 0;
                    file.mistakes.add(place + e.getMessage() + (hidden ? ". Replace its no-break spaces" : ""));
                }
            }
        } catch (IOException e) {
            file.mistakes.add(path + ": " + FileErrors.reason(e));
        }
        return file;
    }

    /** Returns what is wrong, with file and line. */
    public List<String> mistakes() {
        return List.copyOf(mistakes);
    }

    /** Returns the lines that probably do not grant what was meant. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns the tokens in the order of their lines. */
    public List<Token> tokens() {
        return List.copyOf(tokens.values());
    }

    /** Returns the token with this value, or null. */
    public @Nullable Token find(String value) {
        return tokens.isEmpty() ? null : tokens.get(digest(value));
    }

    /** Returns the names whose line is new or changed, compared with the other file. */
    List<String> namesNotIn(AccessFile other) {
        return tokens.entrySet().stream()
                .filter(each -> !each.getValue().equals(other.tokens.get(each.getKey())))
                .map(each -> each.getValue().name())
                .sorted()
                .toList();
    }

    private void add(String place, String line) {
        if (line.isEmpty()) {
            return;
        }
        List<String> words = List.of(line.split("\\s+", -1));
        check(words.size() >= 3, "write NAME SCOPE TOKEN");
        String name = words.get(0);
        check(
                name.matches("[\\w.@-]{1,64}") && !name.equals(Token.MAIN.name()),
                "a name has at most 64 letters, digits and . _ @ -, and is not http_token");
        Scope scope = Stream.of(Scope.values())
                .filter(each -> each.text().equalsIgnoreCase(words.get(1)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the second word must be read, service or admin"));
        Map<String, List<String>> limits = new HashMap<>();
        List<String> prefixes = new ArrayList<>();
        for (String word : words.subList(2, words.size() - 1)) {
            check(
                    word.matches("(?i)(services|keys)=.*|prefix=.+"),
                    "only services=, keys= and prefix=PREFIX may stand between the scope and the token, which comes last");
            check(!word.contains("*"), "a limit has no wildcard: write whole names of services, and prefixes of keys");
            String[] pair = word.split("=", 2);
            if (pair[0].equalsIgnoreCase("prefix")) {
                prefixes.add(pair[1]);
                continue;
            }
            if (word.matches("(?i)keys=.*(/[^,/]+,[^,]|%2C).*")) {
                warnings.add(
                        place
                                + "each comma in keys= begins another prefix, and there is no escape. For a prefix with a comma, write prefix=config/web,prod/");
            }
            List<String> items = Stream.of(pair[1].split(",", -1))
                    .filter(item -> !item.isEmpty())
                    .toList();
            check(limits.put(pair[0].toLowerCase(Locale.ROOT), items) == null, "a limit is repeated");
        }
        if (!prefixes.isEmpty()) {
            prefixes.addAll(0, limits.getOrDefault("keys", List.of()));
            limits.put("keys", List.copyOf(prefixes));
        }
        check(scope != Scope.ADMIN || limits.isEmpty(), "the scope admin takes no limits");
        check(scope == Scope.SERVICE || !limits.containsKey("services"), "services= needs the scope service");
        Bytes digest = digest(TokenFile.checked(words.get(words.size() - 1)));
        check(
                tokens.putIfAbsent(digest, new Token(name, scope, limits.get("services"), limits.get("keys"))) == null,
                "an earlier line has the same token");
    }

    private static void check(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    private static Bytes digest(String value) {
        return Bytes.adopt(Sha256.of(value.getBytes(UTF_8)));
    }
}
