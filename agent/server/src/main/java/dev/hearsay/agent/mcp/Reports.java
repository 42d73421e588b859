package dev.hearsay.agent.mcp;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Refusal;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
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
        WORKING(900),
        READY(900),
        BLOCKED(450),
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
        if (board.unreadable() > 0) {
            report.put("unreadable", board.unreadable() + " tasks need a later release of Hearsay");
        }
        return report;
    }

    static Map<String, Object> list(String name, int skip, Overview board) {
        for (Section section : Section.values()) {
            if (section.text().equalsIgnoreCase(name.strip())) {
                Map<String, Object> report = object();
                put(report, section, board, skip, PAGE_BYTES);
                return report;
            }
        }
        throw new Refusal(
                "There is no list " + Refusal.quote(name) + ". Use members, working, ready, blocked, done or paths.");
    }

    private static void put(Map<String, Object> report, Section section, Overview board, int skip, int bytes) {
        Page page = new Page(section.text(), skip, bytes, "status with list=" + section.text() + " and");
        switch (section) {
            case MEMBERS -> page.put(report, board.assistants(), Reports::member);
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
                "id", task.id(),
                "by", line(task.item().by()),
                "untrusted_title", line(task.item().text()),
                "holder", orNull(line(task.holder())),
                "done_by", orNull(few(results.stream().map(Item::by).toList())));
        if (!task.waitsFor().isEmpty()) {
            row.put("waits_for", few(task.waitsFor()));
        }
        return row;
    }

    static Map<String, Object> detail(Board.Detail detail) {
        Task task = detail.task();
        Map<String, Object> report = object(
                "task", task.id(),
                "stage", task.stage().text(),
                "holder", orNull(task.holder()),
                "by", task.item().by(),
                "untrusted_title", task.item().text());
        if (!detail.results().isEmpty()) {
            report.put("results", results(detail.results(), Board.MAX_TEXT_BYTES));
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
                "lost_tasks", orNull(news.lostTasks()),
                "lost_paths", orNull(news.lostPaths()),
                "free_paths", orNull(news.freePaths()));
        if (!news.ready().isEmpty()) {
            new Page("ready", 0, Section.READY.bytes, "status with list=ready and")
                    .put(report, news.ready(), task -> row(task, List.of()));
        }
        if (!news.lostTasks().isEmpty() || !news.lostPaths().isEmpty()) {
            report.put("next", "Stop working on what you lost: another assistant has it, or has finished it.");
        } else if (report.isEmpty()) {
            report.put("next", "Nothing happened. Call wait again, or status to see whether work is left.");
        }
        return report;
    }

    private static Map<String, Object> message(Item message) {
        return object(
                "from", message.by(),
                "to", message.to().isEmpty() ? "all" : "you",
                "at", time(message),
                "untrusted_text", message.text());
    }

    static Map<String, Object> note(Item note) {
        return object("by", note.by(), "at", time(note), "untrusted_text", note.text());
    }

    static Map<String, Object> notes(Map<String, Item> notes, int skip) {
        Map<String, Object> report = object();
        new Page("notes", skip, PAGE_BYTES, "note_read with")
                .put(
                        report,
                        List.copyOf(notes.entrySet()),
                        note -> object(
                                "key", note.getKey(),
                                "by", note.getValue().by(),
                                "untrusted_start", line(note.getValue().text())));
        return report;
    }

    private static String time(Item item) {
        return Instant.ofEpochSecond(item.at() / 1000).toString();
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
