package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.History;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Outlook;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Step;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns what the board knows into results for a model. Whatever a member wrote freely stands in a field whose name begins
 * with {@code untrusted_}, beside its author. Every list has a budget in bytes, and says how much it has left out.
 */
final class Reports {
    private static final int LINE_BYTES = 80;
    private static final int EXCERPT_BYTES = 500;
    private static final int FEW = 5;

    /** The budget of a list that is shown alone. */
    private static final int PAGE_BYTES = 4_000;

    /** The lists of a status, with their budgets. The sum keeps a status within 2,000 tokens. */
    private enum Section {
        MEMBERS(900),
        ABSENT(150),
        WORKING(900),
        READY(900),
        BLOCKED(450),
        FAILED(450),
        CANCELLED(200),
        DONE(500),
        PATHS(550);

        final int bytes;

        Section(int bytes) {
            this.bytes = bytes;
        }

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Reports() {}

    static Map<String, Object> status(String self, Overview board) {
        Map<String, Object> report = object("you", self);
        for (Section section : Section.values()) {
            put(report, section, board, 0, section.bytes);
        }
        Stream.of(Section.ABSENT, Section.FAILED, Section.CANCELLED)
                .forEach(rare -> report.remove(rare.text(), List.of()));
        if (board.unreadable() > 0) {
            report.put("unreadable", board.unreadable() + " tasks need a later release of Hearsay");
        }
        return report;
    }

    static Map<String, Object> list(String name, int skip, Overview board) {
        Map<String, Object> report = object();
        put(report, Texts.choice("list", name, Section.values()), board, skip, PAGE_BYTES);
        return report;
    }

    private static void put(Map<String, Object> report, Section section, Overview board, int skip, int bytes) {
        Page page = new Page(section.text(), skip, bytes, "status with list=" + section.text() + " and");
        switch (section) {
            case MEMBERS -> page.put(report, board.assistants(), Reports::member);
            case ABSENT -> page.put(report, board.absent(), name -> object("name", line(name)));
            case PATHS ->
                page.put(
                        report,
                        List.copyOf(board.paths().entrySet()),
                        path -> object("holder", line(path.getValue()), "untrusted_path", path.getKey()));
            default ->
                page.put(
                        report,
                        board.tasks(Task.Stage.valueOf(section.name())),
                        task -> row(task, board.results(task)));
        }
    }

    private static Map<String, Object> member(Overview.Assistant member) {
        return object(
                "name", member.name(),
                "untrusted_client", orNull(line(member.client())),
                "untrusted_doing", orNull(line(member.doing())));
    }

    private static Map<String, Object> row(Task task, List<Item> results) {
        Map<String, Object> row = object(
                "id",
                task.id(),
                "by",
                line(task.item().by()),
                "untrusted_title",
                line(task.item().text()),
                "priority",
                priority(task),
                "holder",
                orNull(line(task.holder())),
                "done_by",
                orNull(few(results.stream().map(Item::by).toList())));
        if (!task.waitsFor().isEmpty()) {
            row.put("waits_for", few(task.waitsFor()));
        }
        Step latest = task.history().latest();
        if (latest != null && task.stage() != Task.Stage.DONE && task.stage() != Task.Stage.WORKING) {
            row.put(
                    "last",
                    object(
                            "event",
                            event(latest),
                            "by",
                            line(latest.by()),
                            "untrusted_text",
                            orNull(line(latest.text()))));
        }
        return row;
    }

    private static @Nullable String priority(Task task) {
        Task.Priority priority = task.history().priority();
        return priority == Task.Priority.NORMAL ? null : Texts.word(priority);
    }

    /** Names the last step of a task that has no holder. */
    private static String event(Step last) {
        return last.kind() == Step.Kind.CLAIMED ? "abandoned" : Texts.word(last.kind());
    }

    private static Map<String, Object> step(Step step) {
        return object(
                "event",
                Texts.word(step.kind()),
                "by",
                step.by(),
                "at",
                time(step.at()),
                "untrusted_worktree",
                orNull(step.where()),
                "untrusted_text",
                orNull(step.text()));
    }

    static Map<String, Object> changed(Task task) {
        return object(
                "task",
                task.id(),
                "stage",
                task.stage().text(),
                "holder",
                orNull(task.holder()),
                "priority",
                priority(task),
                "waits_for",
                orNull(few(task.waitsFor())));
    }

    /** Says what a failed or cancelled task means for those after it. */
    static Map<String, Object> stopped(List<String> dependants) {
        return dependants.isEmpty()
                ? object()
                : object(
                        "still_blocked",
                        few(dependants),
                        "next",
                        "These stay blocked until this task is reopened and done. If the plan has changed, cancel them or change their after with task_add. Otherwise claim another task.");
    }

    /** Shows a task to its new holder, with the history before this claim. */
    static Map<String, Object> begun(Board.Detail detail) {
        List<Step> steps = new ArrayList<>(detail.task().history().steps());
        steps.remove(detail.task().history().openClaim());
        Map<String, Object> report = detail(detail, steps);
        Step before = new History(steps).latest();
        if (before != null) {
            advise(
                    report,
                    before.kind() == Step.Kind.CLAIMED
                            ? (before.by().equals(detail.task().holder())
                                            ? "An earlier session under your name"
                                            : "The last holder")
                                    + " exited or stopped answering before it released this task. Look for unfinished work in its worktree, which history names."
                            : "Read history first: it says why this task came back. If nobody can do it, release it with outcome=failed.");
        }
        return report;
    }

    /** Adds the paths of a claim to the report on its task. */
    static Map<String, Object> claimed(Map<String, Object> report, Board.Claimed claimed, List<String> missing) {
        report.putAll(object(
                "paths", orNull(claimed.paths()), "agreed", claimed.agreed(), "not_found", orNull(few(missing))));
        if (claimed.paths().isEmpty()) {
            advise(report, "Before you edit files, call claim with this task and their paths.");
        }
        if (claimed.heldBefore()) {
            advise(
                    report,
                    claimed.task().isEmpty()
                            ? "This server already held some of these paths. Go on if that claim was yours, and not another sub-agent's."
                            : "The paths are added to the task, which you or a sub-agent claimed earlier. Releasing it frees them.");
        }
        if (!missing.isEmpty()) {
            advise(
                    report,
                    "The paths in not_found are claimed, but do not exist. Unless you will create them, claim them again as absolute paths.");
        }
        return report;
    }

    /** Adds a sentence to the advice at the end of a report. */
    private static void advise(Map<String, Object> report, String advice) {
        Object earlier = report.remove("next");
        report.put("next", earlier == null ? advice : earlier + " " + advice);
    }

    static Map<String, Object> sent(Board.Sent sent) {
        return object(
                "sent_to",
                sent.to().size(),
                "absent",
                orNull(few(sent.absent())),
                "next",
                sent.absent().isEmpty()
                        ? null
                        : "The message is kept a week for those who are absent. Do not wait for their answer.");
    }

    static Map<String, Object> detail(Board.Detail detail) {
        return detail(detail, detail.task().history().steps());
    }

    private static Map<String, Object> detail(Board.Detail detail, List<Step> steps) {
        Task task = detail.task();
        Map<String, Object> report = object(
                "task",
                task.id(),
                "stage",
                task.stage().text(),
                "holder",
                orNull(task.holder()),
                "priority",
                priority(task),
                "waits_for",
                orNull(few(task.waitsFor())),
                "by",
                task.item().by(),
                "untrusted_title",
                task.item().text());
        if (!detail.results().isEmpty()) {
            report.put("results", results(detail.results(), Board.MAX_TEXT_BYTES));
        }
        List<Step> latestFirst = new ArrayList<>(steps);
        latestFirst.removeIf(step -> step.kind() == Step.Kind.PRIORITY);
        Collections.reverse(latestFirst);
        if (!latestFirst.isEmpty()) {
            new Page("history", 0, Board.MAX_TEXT_BYTES + PAGE_BYTES, null).put(report, latestFirst, Reports::step);
        }
        if (!detail.earlier().isEmpty()) {
            report.put("after", task.item().after());
            new Page("earlier_results", 0, PAGE_BYTES, null)
                    .put(
                            report,
                            List.copyOf(detail.earlier().entrySet()),
                            one -> object("task", one.getKey(), "results", results(one.getValue(), EXCERPT_BYTES)));
        }
        return report;
    }

    private static List<Map<String, Object>> results(List<Item> results, int bytes) {
        return results.stream()
                .map(result -> object(
                        "by", result.by(),
                        "agreed", result.agreed(),
                        "untrusted_result", Texts.cut(result.text(), bytes)))
                .toList();
    }

    static Map<String, Object> news(Board.News news) {
        Map<String, Object> report = object(
                "messages",
                orNull(news.messages().stream().map(Reports::message).toList()),
                "lost_tasks",
                orNull(news.lostTasks().stream().map(Task::id).toList()),
                "lost_because",
                orNull(news.lostTasks().stream().limit(FEW).map(Reports::loss).toList()),
                "lost_paths",
                orNull(news.lostPaths()),
                "free_paths",
                orNull(news.freePaths()));
        if (!news.ready().isEmpty()) {
            new Page("ready", 0, Section.READY.bytes, "status with list=ready and")
                    .put(report, news.ready(), task -> row(task, List.of()));
        }
        if (!news.lostTasks().isEmpty() || !news.lostPaths().isEmpty()) {
            advise(report, "Stop working on what you lost. You need not release it.");
        }
        if (!news.freePaths().isEmpty()) {
            advise(report, "Claim the free paths if you still need them.");
        }
        if (news.unread() > 0) {
            report.put("unread", news.unread());
            advise(report, "Call wait again for what is unread.");
        }
        if (!news.ready().isEmpty()) {
            advise(report, "When you are free, call claim for the next ready task.");
        } else if (news.outlook() != Outlook.ACTIVE) {
            advise(
                    report,
                    (news.messages().isEmpty() && news.unread() == 0 ? "" : "Read the messages first. ")
                            + news.outlook().advice());
        } else if (report.isEmpty()) {
            advise(report, "Nothing happened. " + news.outlook().advice());
        }
        report.put("cursor", news.cursor());
        return report;
    }

    private static Map<String, Object> loss(Task task) {
        Step latest = task.history().latest();
        return object(
                "task",
                task.id(),
                "stage",
                task.stage().text(),
                "holder",
                orNull(task.holder()),
                "last",
                latest == null || latest.kind() == Step.Kind.CLAIMED ? null : step(latest));
    }

    private static Map<String, Object> message(Item message) {
        return object(
                "from", message.by(),
                "to", message.to().isEmpty() ? "all" : "you",
                "at", time(message.at()),
                "untrusted_text", message.text());
    }

    static Map<String, Object> note(Note note) {
        Map<String, Object> report = version(note.current());
        if (!note.others().isEmpty()) {
            report.put(
                    "other_versions",
                    note.others().stream().map(Reports::version).toList());
            advise(
                    report,
                    "These versions were written without knowing of each other. Merge them with note_write, which replaces them all.");
        }
        return report;
    }

    private static Map<String, Object> version(Item note) {
        return object("by", note.by(), "at", time(note.at()), "untrusted_text", note.text());
    }

    static Map<String, Object> written(String key, boolean deleted, Note note) {
        Map<String, Object> report = object(deleted ? "deleted" : "saved", key);
        if (note.versions().size() > (deleted ? 0 : 1)) {
            report.put("versions", note.versions().size());
            advise(
                    report,
                    "The note also keeps text by others that you have not read. Call note_read, and write one merged version.");
        }
        return report;
    }

    static Map<String, Object> notes(List<Note> notes, int skip) {
        Map<String, Object> report = object();
        new Page("notes", skip, PAGE_BYTES, "note_read with")
                .put(
                        report,
                        notes,
                        note -> object(
                                "key",
                                note.key(),
                                "by",
                                note.current().by(),
                                "versions",
                                note.others().isEmpty() ? null : note.versions().size(),
                                "untrusted_start",
                                line(note.current().text())));
        return report;
    }

    private static String time(long millis) {
        return Instant.ofEpochSecond(millis / 1000).toString();
    }

    private static String line(String text) {
        String first = text.strip().lines().findFirst().orElse("");
        return Texts.cut(first.length() < text.strip().length() ? first + " …" : first, LINE_BYTES);
    }

    static List<String> few(List<String> all) {
        List<String> some = new ArrayList<>(all.subList(0, Math.min(FEW, all.size())));
        if (all.size() > FEW) {
            some.add("and " + (all.size() - FEW) + " more");
        }
        return some;
    }

    static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    static @Nullable List<?> orNull(List<?> list) {
        return list.isEmpty() ? null : list;
    }

    /**
     * Part of a list: as many rows as fit the budget, and at least one.
     *
     * @param call the call that shows more, up to its argument {@code skip}; null if there is none
     */
    private record Page(
            String name, int skip, int bytes, @Nullable String call) {
        <T> void put(Map<String, Object> report, List<T> all, Function<T, Map<String, Object>> show) {
            List<Object> rows = new ArrayList<>();
            int used = 0;
            for (int i = skip; i < all.size(); i++) {
                Map<String, Object> row = show.apply(all.get(i));
                used += JsonValues.write(row).length + 1;
                if (used > bytes && !rows.isEmpty()) {
                    break;
                }
                rows.add(row);
            }
            report.put(name, rows);
            int left = all.size() - skip - rows.size();
            if (left > 0) {
                report.put(
                        name + "_left_out",
                        left + (call == null ? "" : "; call " + call + " skip=" + (skip + rows.size())));
            }
        }
    }
}
