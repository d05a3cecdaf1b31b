package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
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
    private static final String USUAL = "[options] PATH...";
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

            `kraft-audit COMMAND --help` has examples. [Commands](commands.md) has the exit codes and the forms of a moment.
            [Formats](formats.md) has the columns.

            | group | commands |
            |---|---|
            """);
        for (CommandGroup group : CommandGroup.values()) {
            String links = group.commands().stream().map(name -> "[`%s`](#%s)".formatted(name, name))
                .collect(Collectors.joining(", "));
            page.append("| %s | %s |\n".formatted(group.title(), links));
        }
        page.append("\nWithout a command, `--version` (`-V`) prints the version and `--help` (`-h`) the list of commands.\n");
        page.append("\nUnless a command says otherwise, it takes `" + USUAL + "`, and PATHs are ")
            .append(GeneratedPage.cell(InputOptions.PATHS)).append(".\n");
        commands.forEach((name, command) -> command(name, command.getCommandSpec()));
        page.append("\n## Shared options\n").append(TABLE).append(String.join("", shared()));
        COMMON.forEach(this::commonOptions);
        GeneratedPage.check("reference.md", page.toString());
    }

    /** The rows of options that mean the same in several commands. */
    private Set<String> shared() {
        Map<String, Long> counts = commands.values().stream()
            .flatMap(command -> OptionGroup.OWN.options(command.getCommandSpec()).stream())
            .collect(Collectors.groupingBy(ReferenceTest::row, TreeMap::new, Collectors.counting()));
        counts.values().removeIf(count -> count < 2);
        return counts.keySet();
    }

    private void command(String name, CommandSpec command) {
        page.append("\n## ").append(name).append("\n\n");
        page.append(GeneratedPage.cell(String.join("\n", command.usageMessage().description()).strip())).append("\n");
        String synopsis = String.join("\n", command.usageMessage().customSynopsis());
        if (!synopsis.equals("kraft-audit " + name + " " + USUAL)) {
            page.append("\n```\n").append(synopsis).append("\n```\n");
        }
        Set<String> shared = shared();
        List<String> rows = new ArrayList<>();
        command.positionalParameters().stream().filter(parameter -> !parameter.hidden())
            .filter(parameter -> !List.of(parameter.description()).contains(InputOptions.PATHS))
            .forEach(parameter -> rows.add(row(parameter.paramLabel(), parameter)));
        OptionGroup.OWN.options(command).stream().map(ReferenceTest::row).filter(row -> !shared.contains(row)).forEach(rows::add);
        List<String> others = new ArrayList<>(names(OptionGroup.OWN.options(command).stream()
            .filter(option -> shared.contains(row(option))).toList()));
        for (OptionGroup group : COMMON) {
            String anchor = group.title().toLowerCase(Locale.ROOT).replace(' ', '-');
            boolean all = group.options(command).size() == common(group).size();
            others.addAll(all ? List.of("[%s](#%s)".formatted(group.name().toLowerCase(Locale.ROOT), anchor))
                : names(group.options(command)));
        }
        rows.add("| [shared](#shared-options) | " + String.join(", ", others) + " |\n");
        page.append(TABLE).append(String.join("", rows));
    }

    private static List<String> names(List<OptionSpec> options) {
        return options.stream().map(option -> "`" + option.longestName() + "`").toList();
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
        common(group).values().forEach(option -> page.append(row(option)));
    }

    private static String row(OptionSpec option) {
        String names = String.join(", ", option.names());
        if (option.arity().min() > 0) {
            names += " " + option.paramLabel();
        } else if (option.arity().max() > 0) {
            names += "[=" + option.paramLabel() + "]";
        }
        return row(names, option);
    }

    private static String row(String names, ArgSpec argument) {
        String meaning = GeneratedPage.cell(String.join(" ", argument.description()));
        return "| `%s` | %s |\n".formatted(names.replace("|", "\\|"), meaning);
    }
}
