package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.GeneratedPage;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help and the reference in the manual show every command and option. */
class ReferenceTest {
    private static final List<OptionGroup> COMMON = List.of(OptionGroup.INPUT, OptionGroup.OUTPUT);
    private static final String TABLE = "\n| argument | meaning |\n|---|---|\n";

    private final Map<String, CommandLine> commands = CommandLineTool.whole().getSubcommands();
    private final StringBuilder page = new StringBuilder();

    @Test
    void everyCommandIsInOneGroup() {
        assertEquals(List.copyOf(commands.keySet()),
            Stream.of(CommandGroup.values()).flatMap(group -> group.commands().stream()).toList());
    }

    @Test
    void helpHasExamplesThenOwnOptionsThenCommonOnes() {
        String help = Ran.run("partitions", "--help").out();
        List<Integer> places = Stream.of("Examples:", "--broker=ID", "--archive-max-bytes", "--quiet", "Formats:")
            .map(help::indexOf).toList();
        assertTrue(places.get(0) > 0, help);
        assertEquals(places.stream().sorted().toList(), places, help);
    }

    @Test
    void theReferenceIsCurrent() throws IOException {
        page.append("""
            # Reference of commands and options

            <!-- ReferenceTest writes this page from the definitions of the commands. -->

            `kraft-audit COMMAND --help` shows the same. [Commands](commands.md) says which one answers which question \
            and lists the
            exit codes and the forms of a moment. [Formats](formats.md) has the columns.

            | group | commands |
            |---|---|
            """);
        for (CommandGroup group : CommandGroup.values()) {
            String links = group.commands().stream().map(name -> "[`%s`](#%s)".formatted(name, name))
                .collect(Collectors.joining(", "));
            page.append("| %s | %s |\n".formatted(group.title(), links));
        }
        page.append("\nWithout a command, `--version` (`-V`) prints the version and `--help` (`-h`) the list of commands.\n");
        page.append("\nUnless a command says otherwise, its PATHs are ").append(GeneratedPage.cell(InputOptions.PATHS))
            .append(".\n\n").append(HelpLayout.MOMENTS).append('\n');
        commands.forEach((name, command) -> command(name, command.getCommandSpec()));
        COMMON.forEach(this::commonOptions);
        GeneratedPage.check("reference.md", page.toString());
    }

    private void command(String name, CommandSpec command) {
        page.append("\n## ").append(name).append("\n\n");
        page.append(GeneratedPage.cell(String.join("\n", command.usageMessage().description()).strip())).append("\n\n```\n");
        page.append(String.join("\n", command.usageMessage().customSynopsis())).append("\n\n");
        HelpLayout.examples(command).forEach(example -> page.append(example.strip()).append('\n'));
        page.append("```\n").append(TABLE);
        command.positionalParameters().stream().filter(parameter -> !parameter.hidden())
            .filter(parameter -> !List.of(parameter.description()).contains(InputOptions.PATHS))
            .forEach(parameter -> row(parameter.paramLabel(), parameter));
        OptionGroup.OWN.options(command).forEach(this::row);
        for (OptionGroup group : COMMON) {
            List<String> names = group.options(command).stream().map(option -> "`" + option.longestName() + "`").toList();
            if (!names.isEmpty()) {
                String anchor = group.title().toLowerCase(Locale.ROOT).replace(' ', '-');
                String which = names.size() == common(group).size() ? "all of them" : String.join(", ", names);
                page.append("| [%s](#%s) | %s |\n".formatted(group.title(), anchor, which));
            }
        }
    }

    private Map<String, OptionSpec> common(OptionGroup group) {
        Map<String, OptionSpec> options = new TreeMap<>();
        for (CommandLine command : commands.values()) {
            group.options(command.getCommandSpec()).forEach(option -> options.put(option.longestName(), option));
        }
        return options;
    }

    private void commonOptions(OptionGroup group) {
        page.append("\n## ").append(group.title()).append('\n').append(TABLE);
        common(group).values().forEach(this::row);
    }

    private void row(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.arity().min() > 0) {
            names += " " + option.paramLabel();
        } else if (option.arity().max() > 0) {
            names += "[=" + option.paramLabel() + "]";
        }
        row(names, option);
    }

    private void row(String names, ArgSpec argument) {
        String meaning = GeneratedPage.cell(String.join(" ", argument.description()));
        page.append("| `%s` | %s |\n".formatted(names.replace("|", "\\|"), meaning));
    }
}
