package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.TreeScanner;
import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No message tells an operator to start, replace or force out another member on a guess that the member has stopped. */
class AdviceRuleTest {
    private static final Pattern STEP = Pattern.compile(
            "(?i)(?<![\\w/-])(?<!may |you )(force-leave |forceLeave\\b|delete (that|the) pod"
                    + "|((re)?start|replace)( or \\w+)? (them|it(?=[,.]|$| under| with the same)|(the|that|a) (voter|seed|member)))");

    /** These are about a member that answers, or that has ended by its own word or by a complete list. */
    private static final List<String> ON_EVIDENCE = List.of(
            "start it under that name, or correct the voters on all members",
            "none is needed. 'hearsay force-leave -prune' removes it from the list",
            " has or had a wrong clock (correct it, and restart the voter)",
            "restart it, or bind it to 0.0.0.0 or [::] so that it follows address changes");

    @Test
    void adviceAboutASilentMemberAsksForEvidence() {
        Repository repository = Repository.here();
        assertEquals(
                List.of(),
                Stream.of(
                                "library/node",
                                "library/net",
                                "integrations/cache",
                                "integrations/spring-boot-starter",
                                "agent/server")
                        .flatMap(module -> repository.java(module, "main").stream())
                        .filter(file -> Stream.of(file.content().split("\""))
                                .anyMatch(text -> STEP.matcher(text).find()))
                        .flatMap(file -> guesses(file).stream())
                        .toList(),
                "word it with SilentMembers.ifStopped");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    raise("it has failed. Restart it, or force-leave it")       | 1
                    raise("start or reconnect the voters")                      | 1
                    raise("replace the voter " + name)                          | 1
                    raise(SilentMembers.ifStopped("force-leave " + name))       | 0
                    route("agent/force-leave/")                                 | 0
                    raise("start it with -mcp=on")                              | 0
                    """)
    void ruleFindsBareAdvice(String call, int expected) {
        assertEquals(
                expected,
                guesses(new TextFile("A.java", "class A { void a() { " + call + "; } }"))
                        .size());
    }

    private static List<String> guesses(TextFile file) {
        JavaFile parsed = JavaFile.parse(file);
        List<String> found = new ArrayList<>();
        new TreeScanner<Void, Void>() {
            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
                return call.getMethodSelect().toString().equals("SilentMembers.ifStopped")
                        ? null
                        : super.visitMethodInvocation(call, null);
            }

            @Override
            public Void visitLiteral(LiteralTree literal, Void unused) {
                if (literal.getValue() instanceof String text
                        && STEP.matcher(text).find()
                        && !ON_EVIDENCE.contains(text)) {
                    found.add(file.path() + ":" + parsed.line(literal) + ": " + text);
                }
                return null;
            }
        }.scan(parsed.unit(), null);
        return found;
    }
}
