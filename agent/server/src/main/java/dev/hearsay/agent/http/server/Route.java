package dev.hearsay.agent.http.server;

import io.javalin.http.HandlerType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Something that can be asked: what the server answers it with, and what the OpenAPI document says of it. A route is made once
 * and then only read.
 */
public final class Route {
    /** The content type of server-sent events. */
    public static final String EVENT_STREAM = "text/event-stream";
    /** The content type of any bytes. */
    public static final String BYTES = "application/octet-stream";
    /** The content type of text. */
    public static final String TEXT = "text/plain";
    /** What everything else comes as. */
    public static final String JSON = "application/json";

    private final HandlerType method;
    private final String path;
    private final String summary;
    private Action action;
    private final List<Parameter> parameters = new ArrayList<>();
    private final Map<Integer, List<Answer>> answers = new LinkedHashMap<>();
    private @Nullable Class<? extends Record> body;
    private boolean bodyOptional;
    private boolean takesRaw;
    private boolean streamsBody;
    private boolean open;

    /** Carries a request out: replies, or throws why not. Runs on a thread of the server, and may block. */
    @FunctionalInterface
    public interface Action {
        void run(Call call) throws Exception;
    }

    /**
     * What may stand behind the question mark.
     *
     * @param repeated whether it may stand there more than once
     */
    public record Parameter(String name, String text, boolean required, boolean repeated) {}

    /**
     * What may come back.
     *
     * @param type the content type
     * @param schema the record, if it is JSON
     * @param list whether the answer is an array of such records
     */
    public record Answer(String type, @Nullable Class<? extends Record> schema, boolean list) {}

    private Route(HandlerType method, String path, String summary, Action action) {
        this.method = method;
        this.path = path;
        this.summary = summary;
        this.action = action;
    }

    /**
     * A route.
     *
     * @param path a part in braces is a parameter
     * @param summary one line for the OpenAPI document
     */
    public static Route of(HandlerType method, String path, String summary, Action action) {
        return new Route(method, path, summary, action);
    }

    /** It understands that parameter; any that no route names is refused. */
    public Route parameter(String name, String text) {
        parameters.add(new Parameter(name, text, false, false));
        return this;
    }

    /** It needs that parameter. */
    public Route required(String name, String text) {
        parameters.add(new Parameter(name, text, true, false));
        return this;
    }

    /** It understands that parameter, once or more often. */
    public Route repeated(String name, String text) {
        parameters.add(new Parameter(name, text, false, true));
        return this;
    }

    /** It needs a body of that form. */
    public Route takes(Class<? extends Record> form) {
        body = form;
        return this;
    }

    /** It takes a body of that form; none is an empty one. */
    public Route mayTake(Class<? extends Record> form) {
        bodyOptional = true;
        return takes(form);
    }

    /** It needs a body: a value as text or bytes, with the parameter {@code ttl}, or in a record of that form. */
    public Route takesValue(Class<? extends Record> form) {
        takesRaw = true;
        return takes(form).parameter("ttl", "for how long, as 10m or 1h30m, if the body is the value itself");
    }

    /** It needs a body of any type and length, which it reads itself. */
    public Route takesStream() {
        streamsBody = true;
        return this;
    }

    /** It answers with that status and that record. */
    public Route answers(int status, Class<? extends Record> form) {
        return answers(status, "application/json", form);
    }

    /** It answers with 200 and an array of these records. */
    public Route answersList(Class<? extends Record> form) {
        return answers(200, new Answer(JSON, form, true));
    }

    /** It answers with 200 and that content type. */
    public Route answers(String type) {
        return answers(200, type, null);
    }

    /** It answers with 200 and the value itself, as bytes or text, too. */
    public Route answersRaw() {
        return answers(BYTES).answers(TEXT);
    }

    /** It answers a question with 200 for yes and 503 for no, as text or in that form. */
    public Route answersWhether(Class<? extends Record> form) {
        for (int status : new int[] {200, 503}) {
            answers(status, TEXT, null).answers(status, form);
        }
        return this;
    }

    /** Runs a check before the action. The check refuses the request by throwing. */
    public Route guarded(Action check) {
        Action guarded = action;
        action = call -> {
            check.run(call);
            guarded.run(call);
        };
        return this;
    }

    /** It needs no token: what it tells is no secret. */
    public Route open() {
        open = true;
        return this;
    }

    private Route answers(int status, String type, @Nullable Class<? extends Record> form) {
        return answers(status, new Answer(type, form, false));
    }

    private Route answers(int status, Answer answer) {
        answers.computeIfAbsent(status, none -> new ArrayList<>()).add(answer);
        return this;
    }

    public HandlerType method() {
        return method;
    }

    public String path() {
        return path;
    }

    public String summary() {
        return summary;
    }

    public Action action() {
        return action;
    }

    public List<Parameter> parameters() {
        return parameters;
    }

    /** What may come back, by status. */
    public Map<Integer, List<Answer>> answers() {
        return answers;
    }

    public @Nullable Class<? extends Record> body() {
        return body;
    }

    /** Whether it needs no token. */
    public boolean isOpen() {
        return open;
    }

    /** Whether the body may be a value itself. */
    public boolean takesRaw() {
        return takesRaw;
    }

    /** Whether it reads the body itself. */
    public boolean streamsBody() {
        return streamsBody;
    }

    public boolean bodyOptional() {
        return bodyOptional;
    }

    /** Whether all it answers is a stream of events. */
    public boolean streams() {
        return answers.values().stream()
                .flatMap(List::stream)
                .allMatch(a -> a.type().equals(EVENT_STREAM));
    }
}
