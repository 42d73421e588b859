package dev.hearsay.agent.cli;

import dev.hearsay.agent.Agent;
import dev.hearsay.agent.ReloadSignal;
import dev.hearsay.agent.assistants.AssistantRoutes;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.command.CliCommand;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Kind;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.node.text.NearestWord;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code hearsay agent}. Its flags are those of {@link Setting}. */
@Command(
        name = "agent",
        sortOptions = false,
        modelTransformer = AgentCommand.Flags.class,
        customSynopsis = "hearsay agent [options]",
        description = {
            "",
            // One paragraph, one string: picocli breaks the lines.
            "Runs an agent: one member of a cluster. It finds the others through the seeds given with -retry-join, reports when they join, fail or leave, and serves the other commands. Ctrl-C shuts down gracefully and leaves the cluster. SIGTERM announces a restart and stops. SIGHUP or 'hearsay reload' reloads the log level, tags, services and event handlers from the configuration files.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay agent",
            "  HEARSAY_ENCRYPT=$(cat key) hearsay agent -node=web-1 -bind=10.0.0.5 -tag role=web -data-dir=data \\",
            "    -retry-join=10.0.0.1 -retry-join=10.0.0.2 -retry-join=10.0.0.3",
            "  hearsay agent -config-dir=/etc/hearsay -event-handler=member-failed=/usr/local/bin/page-me",
            "",
            "Two agents on one machine:",
            "  hearsay agent -node=a -bind=127.0.0.1",
            "  hearsay agent -node=b -bind=127.0.0.1:7947 -retry-join=127.0.0.1:7946 \\",
            "    -rpc-addr=127.0.0.1:7374 -http-addr=127.0.0.1:7475"
        })
final class AgentCommand extends CliCommand {
    @Option(
            names = "-print-config",
            order = 999,
            description = "Prints each setting's value and source, without secrets, and exits.")
    private boolean printConfig;

    @Unmatched
    private final List<String> unmatched = new ArrayList<>();

    @Spec
    @SuppressWarnings("NullAway.Init") // Set before call().
    private CommandSpec spec;

    AgentCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    public Integer call() throws UsageException {
        refuseUnmatched();
        Map<Setting, List<String>> flags = flags();
        List<String> files = flags.getOrDefault(Setting.CONFIG, List.of());
        flags.remove(Setting.CONFIG);
        ConfigSource source = new ConfigSource(files, flags, System.getenv());
        ReloadSignal hangUp = ReloadSignal.listen();
        AgentSettings settings;
        try {
            if (printConfig) {
                out.println(ValidateCommand.table(source));
                return 0;
            }
            settings = source.read();
        } catch (ConfigException e) {
            throw new UsageException(e);
        }
        // A method reference would load the routes' classes at each start.
        return Agent.run(settings, source, context -> AssistantRoutes.of(context), hangUp, out, err);
    }

    /** Returns the values of each flag, in the order in which they were given. */
    private Map<Setting, List<String>> flags() {
        Map<Setting, List<String>> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            OptionSpec option = setting.flag().isEmpty()
                    ? null
                    : spec.commandLine().getParseResult().matchedOption(setting.flag());
            if (option != null) {
                flags.put(
                        setting,
                        isRepeated(setting)
                                ? option.originalStringValues()
                                : List.of(String.valueOf(option.<Object>getValue())));
            }
        }
        return flags;
    }

    private static boolean isRepeated(Setting setting) {
        return setting.kind() == Kind.LIST || setting.kind() == Kind.PAIRS;
    }

    private void refuseUnmatched() throws UsageException {
        if (!unmatched.isEmpty()) {
            String first = unmatched.get(0);
            throw new UsageException(
                    first.startsWith("-")
                            ? "unknown flag: " + first + suggestion(first)
                            : "unexpected argument: '" + first + "'");
        }
    }

    /** Suggests the flag for a mistyped one, or for the word that Java and Spring use. */
    private String suggestion(String argument) {
        String name = argument.replaceAll("^-+|=.*", "").toLowerCase(Locale.ROOT);
        String meant = switch (name) {
            case "name" -> "-node";
            case "seed", "seeds" -> "-retry-join";
            default -> NearestWord.word("-" + name, spec.optionsMap().keySet());
        };
        return meant.isEmpty() ? "" : ". Did you mean " + meant + "?";
    }

    /** Adds the flags of all settings to the command. */
    static final class Flags implements IModelTransformer {
        /** What most operators need. The help begins with these. */
        private static final List<Setting> COMMON = List.of(
                Setting.NODE,
                Setting.BIND,
                Setting.ADVERTISE,
                Setting.RETRY_JOIN,
                Setting.BOOTSTRAP,
                Setting.ENCRYPT,
                Setting.DATA_DIR,
                Setting.CONFIG,
                Setting.TAGS,
                Setting.VOTERS,
                Setting.HTTP_ADDR,
                Setting.LOG_LEVEL);

        @Override
        public CommandSpec transform(CommandSpec command) {
            for (Setting setting : Setting.values()) {
                if (!setting.flag().isEmpty()) {
                    command.addOption(option(setting));
                }
            }
            command.usageMessage().sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, Flags::list);
            return command;
        }

        private static String list(Help help) {
            CommandSpec command = help.commandSpec();
            List<OptionSpec> common = COMMON.stream()
                    .map(setting -> command.findOption(setting.flag()))
                    .toList();
            List<OptionSpec> others = command.options().stream()
                    .filter(option -> !option.hidden() && !common.contains(option))
                    .sorted(Comparator.comparingInt(OptionSpec::order))
                    .toList();
            return section(help, "Common options:%n", common) + section(help, "%nOther options:%n", others);
        }

        private static String section(Help help, String heading, List<OptionSpec> options) {
            return help.createHeading(heading)
                    + help.optionListExcludingGroups(
                            options, help.createDefaultLayout(), null, help.parameterLabelRenderer());
        }

        private static OptionSpec option(Setting setting) {
            OptionSpec.Builder option = OptionSpec.builder(setting.flags().toArray(new String[0]))
                    .order(setting.ordinal())
                    .hidden(setting.flagText().isEmpty())
                    .description(description(setting));
            if (setting.kind() == Kind.SWITCH) {
                return option.type(Boolean.class)
                        .arity("0..1")
                        .fallbackValue("true")
                        .paramLabel("BOOL")
                        .build();
            }
            // Texts, whatever the kind: the settings' table says what is wrong with one.
            option.arity("1").paramLabel(setting.param());
            return isRepeated(setting)
                    ? option.type(List.class).auxiliaryTypes(String.class).build()
                    : option.type(String.class).build();
        }

        private static String description(Setting setting) {
            boolean told = setting.initial().isEmpty() || setting.initial().equals("false");
            return setting.flagText() + (told ? "" : " Default: " + setting.initial() + ".");
        }
    }
}
