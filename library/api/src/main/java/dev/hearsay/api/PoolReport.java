package dev.hearsay.api;

import java.util.List;
import java.util.Map;

/**
 * What {@link Conditions#examinePool} has found, ordered by name. Its texts come from other members, so escape them in a page.
 *
 * @param healthy whether there is no condition, no difference and no member that should have answered
 * @param answered how many members were examined
 * @param conditions the members' conditions, and the problems that their checks have found
 * @param differences the members with each value, for each setting that differs but must agree
 * @param versions the members of each release
 * @param unanswered the members that did not respond, or have failed and were not replaced
 * @param unsupported the members that have no report to give: Serf's agents and programs on memberlist
 * @param notes what is worth knowing, and is no problem
 */
public record PoolReport(
        boolean healthy,
        int answered,
        List<Finding> conditions,
        Map<String, Map<String, List<String>>> differences,
        Map<String, List<String>> versions,
        List<Absent> unanswered,
        List<String> unsupported,
        List<Finding> notes) {
    /**
     * A problem or a note.
     *
     * @param member who reports it; empty if it follows from all reports together
     * @param name its kind, as in {@link Condition}
     * @param detail what was found, for people
     * @param remedy what to do about it, for people
     */
    public record Finding(String member, String name, String detail, String remedy) {}

    /**
     * A member without a report.
     *
     * @param member its name
     * @param reason why, for people
     */
    public record Absent(String member, String reason) {}
}
