package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.hearsay.repository.Repository;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A seed repeats a run of GossipSub peers, because the node and its virtual host get everything from the driver. */
@Tag("slow")
@Tag("landing")
class PeerRulesTest {
    private static final Repository repository = Repository.here();

    @ParameterizedTest
    @CsvSource({"extras/gossipsub, dev/hearsay/gossipsub/node", "extras/gossipsub-sim, dev/hearsay/gossipsub/testing"})
    void noClockThreadChanceOrHashOrderOfItsOwn(String module, String folder) {
        JavaClasses classes =
                new ClassFileImporter().importPath(repository.root().resolve(module + "/target/classes/" + folder));
        assertFalse(classes.isEmpty());
        assertEquals(List.of(), BannedApis.checkNode(classes));
        assertEquals(
                List.of(),
                HashOrder.check(repository.java(module, "main").stream()
                        .filter(file -> file.path().contains(folder))
                        .toList()));
    }
}
