package dev.hearsay.agent.assistants;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Note;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Task;
import dev.hearsay.agent.tasks.Texts;
import java.time.Instant;
import java.util.List;

/** The task board, as {@code GET /v1/tasks} and {@code hearsay tasks -format=json} show it. */
public record TasksBody(
        @Field("The live members that take part") List<AssistantBody> assistants,

        @Field("Tasks that a member holds") StageBody working,

        @Field("Tasks that anybody may claim, the next one first")
        StageBody ready,

        @Field("Tasks that wait for others") StageBody blocked,

        @Field("Tasks that could not be done") StageBody failed,
        @Field("Tasks that are no longer wanted") StageBody cancelled,
        @Field("Tasks with a result, the latest first") StageBody done,
        @Field("The claimed files and folders") List<PathBody> paths,
        @Field("How many tasks this release cannot read") int unreadable,

        @Field("Assistants that have ended, and still get mail")
        List<String> absent,

        @Field("Why the board may be incomplete") List<String> warnings) {

    record AssistantBody(
            String name,
            @Field("What its program calls itself") String client,
            @Field("What it says that it does") String doing,
            @Field("Where it was started, or empty") String worktree) {}

    record StageBody(
            @Field("How many there are, also beyond the limit")
            int total,

            List<TaskBody> tasks) {}

    record TaskBody(
            String id,
            String title,
            @Field("The member that wrote it") String by,
            @Field("When it was added, in ISO 8601") String added,
            @Field("The tasks that must be done first") List<String> after,
            @Field("Those of them that are not done") List<String> waitsFor,
            @Field("The member that works on it, or empty") String holder,

            @Field("One if it is done; more if both sides of a network partition did it")
            List<ResultBody> results,

            @Field("working, ready, blocked, failed, cancelled or done")
            String stage,

            @Field("urgent, high, normal or low") String priority,

            @Field("What has happened to it, the oldest first")
            List<StepBody> history) {}

    record StepBody(
            @Field("claimed, given_back, taken_back, failed, cancelled, done, reopened or priority")
            String event,

            String by,
            @Field("When, in ISO 8601") String at,

            @Field("Where a claim's holder worked, or empty")
            String worktree,

            @Field("The reason, an earlier result, the priority, or empty")
            String text) {}

    record NotesBody(List<NoteBody> notes) {}

    record NoteBody(
            String key,

            @Field("The current one, then those that were written concurrently")
            List<NoteVersionBody> versions) {}

    record NoteVersionBody(
            String id,
            String by,
            @Field("When, in ISO 8601") String at,
            String text) {}

    record BoardMessagesBody(
            @Field("Those to all and the unread ones, the oldest first")
            List<BoardMessageBody> messages) {}

    record BoardMessageBody(
            String from,
            @Field("Empty for all") String to,
            @Field("When, in ISO 8601") String at,
            String text) {}

    record RecipientsBody(
            List<String> to,

            @Field("Those of them that get it when they return")
            List<String> absent) {}

    record ResultBody(
            String by,
            @Field("When, in ISO 8601") String at,
            @Field("How many members agreed to the claim") int agreed,
            String text) {}

    record PathBody(String path, String holder) {}

    /** Shows at most that many tasks of each stage. */
    public static TasksBody of(Overview board, int limit) {
        return new TasksBody(
                board.assistants().stream()
                        .map(one -> new AssistantBody(one.name(), one.client(), one.doing(), one.where()))
                        .toList(),
                stage(board, Task.Stage.WORKING, limit),
                stage(board, Task.Stage.READY, limit),
                stage(board, Task.Stage.BLOCKED, limit),
                stage(board, Task.Stage.FAILED, limit),
                stage(board, Task.Stage.CANCELLED, limit),
                stage(board, Task.Stage.DONE, limit),
                board.paths().entrySet().stream()
                        .map(path -> new PathBody(path.getKey(), path.getValue()))
                        .toList(),
                board.unreadable(),
                board.absent(),
                board.warnings());
    }

    private static StageBody stage(Overview board, Task.Stage stage, int limit) {
        List<Task> all = board.tasks(stage);
        return new StageBody(
                all.size(),
                all.stream()
                        .limit(limit)
                        .map(task -> task(task, board.results(task)))
                        .toList());
    }

    /** Shows one task. */
    public static Record task(Board.Detail detail) {
        return task(detail.task(), detail.results());
    }

    private static TaskBody task(Task task, List<Item> results) {
        Item item = task.item();
        return new TaskBody(
                task.id(),
                item.text(),
                item.by(),
                time(item.at()),
                item.after(),
                task.waitsFor(),
                task.holder(),
                results.stream()
                        .map(result -> new ResultBody(result.by(), time(result.at()), result.agreed(), result.text()))
                        .toList(),
                task.stage().text(),
                Texts.word(task.history().priority()),
                task.history().steps().stream()
                        .map(step -> new StepBody(
                                Texts.word(step.kind()), step.by(), time(step.at()), step.where(), step.text()))
                        .toList());
    }

    /** Shows notes in full. */
    public static Record notes(List<Note> notes) {
        return new NotesBody(notes.stream().map(TasksBody::noteBody).toList());
    }

    /** Shows one note. */
    public static Record note(Note note) {
        return noteBody(note);
    }

    private static NoteBody noteBody(Note note) {
        return new NoteBody(
                note.key(),
                note.versions().stream()
                        .map(one -> new NoteVersionBody(Note.id(one), one.by(), time(one.at()), one.text()))
                        .toList());
    }

    /** Shows messages. */
    public static Record messages(List<Item> messages) {
        return new BoardMessagesBody(messages.stream()
                .map(one -> new BoardMessageBody(one.by(), one.to(), time(one.at()), one.text()))
                .toList());
    }

    /** Shows who gets a message. */
    public static Record sent(Board.Sent sent) {
        return new RecipientsBody(sent.to(), sent.absent());
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
