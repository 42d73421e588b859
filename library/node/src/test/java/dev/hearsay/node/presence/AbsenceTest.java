package dev.hearsay.node.presence;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Address;
import dev.hearsay.node.presence.Absence.Sign;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsenceTest {
    private static final Address ADDRESS = Address.ipv4(10, 0, 0, 1, 7946);

    /** A step is a sign with its size, the number of live members, a wait in seconds, or another member's removal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SUSPECTED 5; live 5; wait 60                                | 5 | neither
            FAILED 5; live 4; wait 60                                   | 5 | missing
            FAILED 5; live 4; live 5; wait 29                           | 5 | neither
            FAILED 5; live 4; live 5; wait 30                           | 5 | replaced
            FAILED 5; live 5; wait 20; live 6; wait 10                  | 5 | replaced
            FAILED 5; live 5; wait 29; live 4; wait 60                  | 5 | neither
            FAILED 5; live 5; wait 29; live 4; live 5; wait 29          | 5 | neither
            FAILED 5; live 5; wait 29; live 4; live 5; wait 30          | 5 | replaced
            FAILED 5; live 5; wait 30; live 1                           | 5 | replaced
            SUSPECTED 5; FAILED 6; live 5; wait 30                      | 5 | replaced
            SUSPECTED 5; FAILED 4                                       | 4 | missing
            FAILED 5; FAILED 6                                          | 6 | missing
            REPORTED 5; wait 4; SUSPECTED 6; FAILED 6                   | 5 | missing
            REPORTED 5; wait 5; SUSPECTED 6; FAILED 6                   | 6 | missing
            REPORTED 5; FAILED 6                                        | 6 | missing
            REPORTED 5; REPORTED 7                                      | 7 | neither
            SUSPECTED 6; REPORTED 5; FAILED 6                           | 5 | missing
            FAILED 6; REPORTED 5                                        | 6 | missing
            FAILED 5; live 3; removal 1; live 4; wait 30                | 4 | replaced
            FAILED 5; live 5; live 4; removal 1                         | 5 | neither
            REPLACED 0; live 1                                          | 0 | replaced
            """)
    void aMemberIsReplacedOnceTheFormerSizeHasLasted(String steps, int formerSize, String verdict) {
        Absence absence = null;
        long now = 0;
        for (String step : steps.split("; ")) {
            String word = step.split(" ")[0];
            int number = Integer.parseInt(step.split(" ")[1]);
            switch (word) {
                case "wait" -> now += SECONDS.toNanos(number);
                case "live" -> absence = requireNonNull(absence).among(number, 0, now);
                case "removal" ->
                    absence = requireNonNull(absence).without(Absence.after(null, Sign.FAILED, ADDRESS, 5, now));
                default -> absence = Absence.after(absence, Sign.valueOf(word), ADDRESS, number, now);
            }
        }
        assertEquals(formerSize, requireNonNull(absence).formerSize());
        assertEquals(verdict, absence.isReplaced(now) ? "replaced" : absence.isMissing() ? "missing" : "neither");
    }
}
