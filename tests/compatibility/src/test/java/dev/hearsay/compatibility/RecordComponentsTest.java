package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;

/** A record pattern names every component in order, so a public record keeps exactly those that a release had. */
class RecordComponentsTest {
    private final Repository repository = Repository.here();
    private final PublicTypes types = PublicTypes.parse(repository.read(Baseline.FOLDER + "public.txt"));

    /** These gained components between releases 0.1 and 0.2. The list never grows. */
    private static final Set<String> BROKEN_AFTER_95988F6 = Set.of(
            "dev/hearsay/api/ClusterMember",
            "dev/hearsay/api/JoinResult$Seed",
            "dev/hearsay/core/Event$StateChanged",
            "dev/hearsay/core/Message$Ack",
            "dev/hearsay/core/Vitals");

    @Test
    void publicRecordsKeepTheirComponents() {
        Map<String, byte[]> now = types.signatures(Baseline.libraries(repository.root()));
        List<String> problems = new ArrayList<>();
        for (Path release : Baseline.releases(repository.root())) {
            Map<String, String> changed = changed(Baseline.signatures(release), now);
            if (release.endsWith("95988f6")) {
                changed.keySet().removeAll(BROKEN_AFTER_95988F6);
            }
            changed.forEach((name, how) -> problems.add(release.getFileName() + ": " + name + " " + how));
        }
        Baseline.none(
                "Record patterns of users no longer compile. Add a method or a new type instead of a component:",
                problems);
    }

    @Test
    void theManualNamesTheRecordsThatBroke() {
        Path folder = repository.root().resolve(Baseline.FOLDER);
        Map<String, String> broken =
                changed(Baseline.signatures(folder.resolve("95988f6")), Baseline.signatures(folder.resolve("b96d25d")));
        assertEquals(BROKEN_AFTER_95988F6, broken.keySet());
        String page = repository.read("docs/migrate/compatibility.md");
        Baseline.none(
                "docs/migrate/compatibility.md does not name:",
                broken.keySet().stream()
                        .filter(name ->
                                !page.contains("`" + name.replaceAll(".*/", "").replace('$', '.') + "`"))
                        .toList());
    }

    private Map<String, String> changed(Map<String, byte[]> before, Map<String, byte[]> now) {
        Map<String, String> changed = new TreeMap<>();
        before.forEach((name, signature) -> {
            // SignaturesTest reports classes that are gone.
            if (types.held(name)
                    && now.containsKey(name)
                    && "java/lang/Record".equals(new ClassReader(signature).getSuperName())) {
                List<String> old = components(signature);
                List<String> present = components(now.get(name));
                if (!old.equals(present)) {
                    changed.put(name, "had " + old + " and has " + present);
                }
            }
        });
        return changed;
    }

    private static List<String> components(byte[] signature) {
        List<String> names = new ArrayList<>();
        new ClassReader(signature)
                .accept(
                        new ClassVisitor(Opcodes.ASM9) {
                            @Override
                            public @Nullable RecordComponentVisitor visitRecordComponent(
                                    String name, String type, @Nullable String generic) {
                                names.add(name);
                                return null;
                            }
                        },
                        ClassReader.SKIP_CODE);
        return names;
    }
}
