package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.tasks.Board;
import dev.hearsay.agent.tasks.Item;
import dev.hearsay.agent.tasks.Overview;
import dev.hearsay.agent.tasks.Task;
import java.time.Instant;
import java.util.List;

/** The task board, as {@code GET /v1/tasks} and {@code hearsay tasks -format=json} show it. */
public record TasksBody(
        @Field("The live members that take part") List<AssistantBody> assistants,

        @Field("Tasks that a member holds, the oldest first")
        StageBody working,

        @Field("Tasks that anybody may claim, the oldest first")
        StageBody ready,

        @Field("Tasks that wait for others, the oldest first")
        StageBody blocked,

        @Field("Tasks with a result, the latest first") StageBody done,
        @Field("The claimed files and folders") List<PathBody> paths,
        @Field("How many tasks this release cannot read") int unreadable) {

    record AssistantBody(
            String name,
            @Field("What its program calls itself") String client,
            @Field("What it says that it does") String doing) {}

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

            @Field("One if it is done; more if both sides of a split did it")
            List<ResultBody> results) {}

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
                        .map(one -> new AssistantBody(one.name(), one.client(), one.doing()))
                        .toList(),
                stage(board, Task.Stage.WORKING, limit),
                stage(board, Task.Stage.READY, limit),
                stage(board, Task.Stage.BLOCKED, limit),
                stage(board, Task.Stage.DONE, limit),
                board.paths().entrySet().stream()
                        .map(path -> new PathBody(path.getKey(), path.getValue()))
                        .toList(),
                board.unreadable());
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
                time(item),
                item.after(),
                task.waitsFor(),
                task.holder(),
                results.stream()
                        .map(result -> new ResultBody(result.by(), time(result), result.agreed(), result.text()))
                        .toList());
    }

    private static String time(Item item) {
        return Instant.ofEpochMilli(item.at()).toString();
    }
}
