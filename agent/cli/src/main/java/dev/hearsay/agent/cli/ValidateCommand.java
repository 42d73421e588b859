package dev.hearsay.agent.cli;

import dev.hearsay.agent.PlainText;
import dev.hearsay.agent.access.AccessFile;
import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.SecuritySettings;
import dev.hearsay.agent.config.Setting;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay validate}, after Consul's command of that name. */
@Command(
        name = "validate",
        sortOptions = false,
        customSynopsis = "hearsay validate [options] PATH...",
        description = {
            "",
            "Checks configuration files as an agent on this machine would read them, and starts nothing. A folder stands for all .json, .hcl, .yaml and .yml files in it. Reports all mistakes, and exits with 1 if there are any. Prints what each named token may do.",
            ""
        },
        footer = {"", "Examples:", "  hearsay validate /etc/hearsay", "  hearsay validate -print-config agent.yaml"})
final class ValidateCommand extends CliCommand {
    @Option(names = "-quiet", order = 1, description = "Prints nothing if the files are valid.")
    private boolean quiet;

    @Option(
            names = "-print-config",
            order = 2,
            description = "Prints each setting's value and source, without secrets.")
    private boolean printConfig;

    @Parameters(arity = "0..*", hideParamSyntax = true, paramLabel = "PATH", description = "A file or a folder.")
    private final List<String> paths = new ArrayList<>();

    ValidateCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() throws UsageException {
        if (paths.isEmpty()) {
            throw new UsageException("a file or a folder must be given");
        }
        ConfigSource source = new ConfigSource(paths, Map.of(), System.getenv());
        try {
            AgentSettings settings = source.read();
            settings.warnings().forEach(err::println);
            if (!new SecuritySettings(settings).invalidTlsEntries().isEmpty()) {
                throw new ConfigException("the TLS peers have invalid entries: correct those named above");
            }
            if (printConfig) {
                out.println(table(source));
            } else if (!quiet) {
                settings.notes().forEach(err::println);
                printTokens(settings);
                out.println("Configuration is valid!");
            }
            return 0;
        } catch (ConfigException e) {
            e.mistakes().forEach(mistake -> err.println("Error: " + mistake));
            return 1;
        }
    }

    private void printTokens(AgentSettings settings) {
        if (settings.has(Setting.HTTP_ACCESS_FILE)) {
            for (Token token :
                    AccessFile.read(settings.file(Setting.HTTP_ACCESS_FILE)).tokens()) {
                out.println(PlainText.line("The token '" + token.name() + "' " + token.describe()));
            }
        }
    }

    /** Returns a table of each setting's value and its source. */
    static String table(ConfigSource source) throws ConfigException {
        return Columns.align(source.effective().stream()
                .map(each -> List.of(each.name(), ValueText.cell(each.value()), each.from()))
                .toList());
    }
}
