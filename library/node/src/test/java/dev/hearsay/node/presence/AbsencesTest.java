package dev.hearsay.node.presence;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsencesTest {
    private static final Bytes META = Tags.encode(Map.of(), Capability.ours());

    private final Absences absences = new Absences(SECONDS.toNanos(10));
    private final Set<String> live = new TreeSet<>();
    private boolean nobodyAnswers;
    private long now;

    /**
     * Each letter is a member, and the observer is o. A capital letter has the address of its small one. "stop" and
     * "restart" are failures that were announced. "list" and "other" are the answers of two complete lists.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # others | steps                                            | missing | dropped  | in doubt
            ab       | fail a                                           | a       | ''       | ''
            a        | fail a                                           | a       | ''       | a
            abc      | fail ab                                          | ab      | ''       | ab
            abcd     | fail ab                                          | ab      | ''       | ''
            abc      | suspect b; fail a                                | a       | ''       | ab
            abc      | suspect b; fail a; join b                        | a       | ''       | ''
            abc      | fail a; wait 10; fail b                          | ab      | ''       | ab
            abc      | fail a; wait 1; join x; fail b                   | ab      | ''       | ''
            abcde    | fail ab; join x; fail c                          | abc     | ''       | abc
            abc      | fail a; wait 11; fail b                          | ab      | ''       | ''
            abc      | fail a; suspect b; wait 60; fail b               | ab      | ''       | ab
            abcd     | fail a; wait 60; fail bc                         | abc     | ''       | bc
            abcde    | fail abc; wait 60; fail d                        | abcd    | ''       | abc
            abcd     | fail a; alone 1                                  | a       | ''       | a
            abcd     | fail a; wait 60; fail b; alone 1                 | ab      | ''       | b
            abc      | stop ab                                          | ab      | ''       | ''
            abc      | restart ab                                       | ab      | ''       | ''
            abc      | restart a; fail b                                | ab      | ''       | ''
            ab       | fail a; leave b                                  | a       | ''       | ''
            abc      | fail ab; join x                                  | ab      | ''       | ab
            abcd     | suspect abc; join x; fail a                      | a       | ''       | abc
            abc      | fail ab; join a                                  | b       | ''       | ''
            abcd     | fail abc; leave a                                | bc      | ''       | bc
            abcd     | fail abc; leave ab                               | c       | ''       | ''
            a        | told xy 4                                        | xy      | ''       | xy
            a        | told xy 4; join x                                | y       | ''       | ''
            ab       | told xy 6                                        | xy      | ''       | xy
            # Neither time nor a head count is evidence.
            abc      | fail ab; join xy; wait 9999                      | ab      | ''       | ab
            ab       | join x; stop a; wait 9999                        | a       | ''       | ''
            a        | told xy 4; join bc; wait 9999                    | xy      | ''       | xy
            # A complete list is, for the members that it has had.
            a        | list oa; fail a; list o; wait 60; list o         | ''      | a        | ''
            a        | list oa; fail a; list o; wait 59; list o         | a       | ''       | a
            a        | list oa; fail a; list o; wait 60                 | a       | ''       | a
            a        | list oa; fail a; list oa; wait 60; list oa       | a       | ''       | a
            a        | list oa; fail a; list o; list oa; wait 60; list o | a       | ''       | a
            a        | list oa; list o; wait 60; fail a; list o         | a       | ''       | a
            a        | list oa; suspect a; list o; wait 60; list o      | ''      | ''       | a
            a        | list o; fail a; list o; wait 60; list o          | a       | ''       | a
            ab       | list oab; fail a; list b; wait 60; list b        | a       | ''       | ''
            a        | other oa; fail a; list o; wait 60; list o        | a       | ''       | a
            a        | list oa; fail a; join A; list oa; wait 60; list oa | ''      | a        | ''
            a        | list oa; fail a; list o; wait 60; list o; join a | ''      | ''       | ''
            a        | told x 3; list ox; list o; wait 60; list o       | ''      | x        | ''
            abcd     | list oabc; fail abc; list obc; wait 60; list obc | bc      | a        | bc
            """)
    void theRule(String others, String steps, String missing, String dropped, String inDoubt) {
        run(others, steps);
        assertEquals(missing, String.join("", absences.names(Absence::isMissing)));
        assertEquals(dropped, String.join("", absences.names(each -> each.state == State.DROPPED)));
        assertEquals(
                inDoubt, String.join("", absences.inDoubt(nobodyAnswers, now).keySet()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # steps                                            | state
            fail a; refuse a                                   | REFUSED
            told a 3; refuse a                                 | REFUSED
            suspect a; firewall a                              | SUSPECTED
            fail a; refuse a; firewall a                       | FAILED
            fail a; refuse a; join a; fail a                   | FAILED
            list oa; fail a; refuse a; list o; wait 60; list o | DROPPED
            list oa; fail a; list o; wait 60; list o; refuse a | DROPPED
            """)
    void refusalCountsOnlyForTheFailureThatItFollows(String steps, State state) {
        run("ab", steps);
        assertEquals(state, absences.get("a").state);
    }

    private void run(String others, String steps) {
        live.addAll(letters(others));
        for (String step : steps.split("; ")) {
            String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "wait" -> now += SECONDS.toNanos(Integer.parseInt(words[1]));
                case "alone" -> nobodyAnswers = true;
                case "refuse", "firewall" -> absences.setRefused(words[1], words[0].equals("refuse"));
                case "told" -> tell(letters(words[1]), Integer.parseInt(words[2]));
                case "list", "other" -> answer(words[0], letters(words[1]));
                default -> letters(words[1]).forEach(name -> apply(words[0], name));
            }
        }
    }

    private void tell(List<String> names, int size) {
        names.forEach(name -> absences.onTold(name, address(name), now));
        absences.adoptLoss(names, size);
    }

    private void apply(String verb, String name) {
        Event.MemberEvent event = switch (verb) {
            case "join" -> new Event.MemberJoined(member(name, MemberState.ALIVE, META));
            case "suspect" -> new Event.MemberSuspected(member(name, MemberState.SUSPECT, META), "");
            case "leave" -> new Event.MemberLeft(member(name, MemberState.LEFT, META));
            case "stop" -> failed(name, Trailer.announceShutdown(META, Trailer.STOPPING));
            case "restart" -> failed(name, Trailer.announceRestart(META, 60));
            default -> failed(name, META);
        };
        var _ = event.member().state().live() ? live.add(name) : live.remove(name);
        absences.onEvents(List.of(event), live.size() + 1, now);
    }

    private void answer(String list, List<String> names) {
        List<Member> members = live.stream()
                .map(name -> member(
                        name, absences.is(name, State.SUSPECTED) ? MemberState.SUSPECT : MemberState.ALIVE, META))
                .toList();
        absences.onList(
                list,
                names.stream().map(AbsencesTest::address).toList(),
                member("o", MemberState.ALIVE, META),
                members,
                now);
    }

    private static Address address(String name) {
        return Address.ipv4(10, 0, 0, Character.toLowerCase(name.charAt(0)), 7946);
    }

    private static Event.MemberEvent failed(String name, Bytes meta) {
        return new Event.MemberFailed(member(name, MemberState.DEAD, meta), "");
    }

    private static Member member(String name, MemberState state, Bytes meta) {
        return new Member(new MemberClaim(name, 1, address(name), meta, Versions.SERF, state), false, 0);
    }

    private static List<String> letters(String word) {
        return Stream.of(word.split("")).toList();
    }
}
