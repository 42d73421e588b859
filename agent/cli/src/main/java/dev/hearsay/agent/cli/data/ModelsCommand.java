package dev.hearsay.agent.cli.data;

import static java.util.stream.Collectors.joining;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.command.SharedCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.ModelClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code hearsay models}. */
@Command(
        name = "models",
        sortOptions = false,
        customSynopsis = {"hearsay models [list] [options] [NAME]", "   or: hearsay models save [options] NAME FILE"},
        description = {
            "",
            "Lists the models that members learn together, with each member's age in samples and its mean scores from live judges. "
                    + "With a NAME, it also shows who gave which score. save writes a member's model to a safetensors file.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay models",
            "  hearsay models fashion",
            "  hearsay models save -member=n3 fashion fashion.safetensors",
            "",
            "Exits with 1 if there is no model of that NAME."
        })
public final class ModelsCommand extends SharedCommand {
    private static final List<Verb> VERBS =
            List.of(Verb.of("list", "[NAME]", "listing models"), Verb.of("save", "NAME FILE", "saving the model"));
    private static final MathContext DIGITS = new MathContext(4);

    @Option(
            names = "-member",
            order = 11,
            paramLabel = "NAME",
            description = "Whose model to save. Default: the agent's own.")
    private String memberFlag = "";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "list|save",
            description = "What to do. FILE is replaced in one step; - is the standard output.")
    private final List<String> words = new ArrayList<>();

    public ModelsCommand(PrintStream out, PrintStream err) {
        super("models", VERBS, out, err);
    }

    @Override
    protected void check() throws UsageException {
        choose(words, "list");
        only("-member", !memberFlag.isEmpty(), "save");
        if (verb().equals("save")) {
            BackupTransfer.check(arg(1));
        }
    }

    @Override
    protected int run(RpcClient agent) throws IOException, RpcException {
        ModelClient models = new ModelClient(agent);
        return verb().equals("save") ? save(models) : list(models.list(arg(0)));
    }

    private int save(ModelClient models) throws IOException {
        BackupTransfer target = new BackupTransfer(out, err, json, arg(1));
        long bytes = target.save(to -> models.fetch(arg(0), memberFlag, to));
        target.report(Map.of("bytes", bytes), "Saved " + bytes + " bytes");
        return 0;
    }

    private int list(byte[] body) {
        JsonMapper mapper = JsonMapper.shared();
        JsonNode models = mapper.readTree(body).path("models");
        if (models.isEmpty() && !args().isEmpty()) {
            return missing("There is no model '" + ValueText.cell(arg(0)) + "'");
        }
        if (json) {
            out.println(GoJson.show(mapper.readValue(body, Object.class)));
        } else if (models.isEmpty()) {
            err.println("No member offers a model");
        } else {
            out.println(offers(models));
            if (!args().isEmpty() && !models.path(0).path("scores").isEmpty()) {
                out.println("\n" + scores(models.path(0)));
            }
        }
        return 0;
    }

    private static String offers(JsonNode models) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Model", "Member", "Age", "Bytes", "Layout", "Scores"));
        for (JsonNode model : models) {
            String name = model.path("name").asString();
            Map<String, List<String>> members = new TreeMap<>();
            for (JsonNode score : model.path("scores")) {
                members.put(score.path("member").asString(), List.of("-", "-", "-"));
            }
            for (JsonNode offer : model.path("offers")) {
                members.put(offer.path("member").asString(), texts(offer, "age", "bytes", "layout"));
            }
            members.forEach((member, offer) ->
                    rows.add(List.of(name, member, offer.get(0), offer.get(1), offer.get(2), means(model, member))));
        }
        return Columns.align(rows);
    }

    /** Returns a member's mean over the live judges for each metric. */
    private static String means(JsonNode model, String member) {
        Map<String, DoubleSummaryStatistics> metrics = new TreeMap<>();
        for (JsonNode score : model.path("scores")) {
            if (score.path("member").asString().equals(member)
                    && score.path("live").asBoolean(true)) {
                metrics.computeIfAbsent(score.path("metric").asString(), absent -> new DoubleSummaryStatistics())
                        .accept(score.path("value").asDouble());
            }
        }
        return metrics.isEmpty()
                ? "-"
                : metrics.entrySet().stream()
                        .map(metric -> metric.getKey() + "="
                                + rounded(metric.getValue().getAverage()))
                        .collect(joining(", "));
    }

    private static String scores(JsonNode model) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Judge", "Member", "Metric", "Value"));
        for (JsonNode score : model.path("scores")) {
            List<String> row = texts(score, "judge", "member", "metric");
            row.add(rounded(score.path("value").asDouble()));
            rows.add(row);
        }
        return Columns.align(rows);
    }

    private static List<String> texts(JsonNode object, String... fields) {
        List<String> texts = new ArrayList<>();
        for (String field : fields) {
            texts.add(object.path(field).asString());
        }
        return texts;
    }

    private static String rounded(double value) {
        return Double.isFinite(value)
                ? String.valueOf(BigDecimal.valueOf(value).round(DIGITS).doubleValue())
                : String.valueOf(value);
    }
}
