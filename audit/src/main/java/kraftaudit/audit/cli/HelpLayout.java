package kraftaudit.audit.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Arranges the help: examples first, then the commands or options in groups, then the notes. */
final class HelpLayout {
    /** Stands once below the options of a command that takes moments. */
    static final String MOMENTS = "A MOMENT is " + Moment.HELP + ".";

    /** In the footer of a command, this line and the indented ones below it are the examples. */
    private static final String EXAMPLES = "Examples:";

    private static final Style SCREEN = new Style(false, 80);
    private static final int FIRST_EXAMPLES = 3;

    private HelpLayout() {
    }

    /** Sets the layout for a command and all its subcommands. */
    static void applyTo(CommandLine line) {
        Map<String, IHelpSectionRenderer> sections = new LinkedHashMap<>();
        sections.put("synopsis", help -> help.synopsisHeading() + help.synopsis(help.synopsisHeadingLength()));
        sections.put("examples", help -> "\n" + EXAMPLES + "\n" + lines(examples(help.commandSpec())));
        sections.put("description", Help::description);
        sections.put("commands", HelpLayout::commands);
        sections.put("options", HelpLayout::options);
        sections.put("moments", HelpLayout::moments);
        sections.put("notes", help -> lines(notes(help.commandSpec())));
        line.setHelpSectionMap(sections).setHelpSectionKeys(List.copyOf(sections.keySet()));
    }

    /** The layout for {@code -h}, which fits on one screen. */
    static void applyShortTo(CommandLine line) {
        Map<String, IHelpSectionRenderer> sections = Map.of("short", HelpLayout::brief);
        line.setHelpSectionMap(sections).setHelpSectionKeys(List.of("short"));
    }

    private static String brief(Help help) {
        CommandSpec command = help.commandSpec();
        Page page = new Page(SCREEN);
        (help.synopsisHeading() + help.synopsis(0)).lines().forEach(line -> page.line(0, 7, line));
        page.blank().line(0, 0, String.join(" ", help.description().strip().split("\\R")).replaceFirst("(?<=\\.) [A-Z-].*", ""));
        page.blank().line(0, 0, EXAMPLES);
        // An example is typed as it stands, so it is not wrapped.
        examples(command).stream().limit(FIRST_EXAMPLES).map(line -> line.strip().replaceFirst(" {2,}.*", "").replace("%%", "%"))
            .forEach(example -> page.command(2, example));
        page.blank();
        if (command.subcommands().isEmpty()) {
            List<List<String>> usual = UsualOptions.rows(command);
            if (!usual.isEmpty()) {
                page.line(0, 0, "Usual options:").table(2, usual).blank();
            }
            return page.line(0, 0, command.qualifiedName() + " --help explains all options.").toString();
        }
        commands(page, command, CommandGroup.START).blank();
        Stream.of(CommandGroup.values()).filter(group -> group != CommandGroup.START)
            .forEach(group -> page.line(0, 2, group.title() + ": " + String.join(", ", group.commands())));
        return page.blank().line(0, 0, "kraft-audit --help and kraft-audit COMMAND --help have everything.").toString();
    }

    /** The examples of a command, indented. */
    static List<String> examples(CommandSpec command) {
        List<String> footer = List.of(command.usageMessage().footer());
        return footer.subList(footer.indexOf(EXAMPLES) + 1, footer.size());
    }

    /** What the footer says before the examples, such as the formats. */
    static List<String> notes(CommandSpec command) {
        List<String> footer = List.of(command.usageMessage().footer());
        int blankBeforeExamples = footer.indexOf(EXAMPLES) - 1;
        return footer.subList(0, blankBeforeExamples);
    }

    private static String moments(Help help) {
        if (help.commandSpec().options().stream().noneMatch(option -> option.paramLabel().equals("MOMENT"))) {
            return "";
        }
        return "\n" + new Page(Style.PLAIN).line(0, 0, MOMENTS);
    }

    private static String lines(List<String> lines) {
        StringBuilder text = new StringBuilder();
        // Texts of picocli are format strings, in which a percent sign is doubled.
        lines.forEach(line -> text.append(line.replace("%%", "%")).append('\n'));
        return text.toString();
    }

    private static String commands(Help help) {
        if (help.commandSpec().subcommands().isEmpty()) {
            return "";
        }
        Page page = new Page(Style.PLAIN);
        for (CommandGroup group : CommandGroup.values()) {
            commands(page, help.commandSpec(), group).blank();
        }
        return page.toString();
    }

    private static Page commands(Page page, CommandSpec root, CommandGroup group) {
        page.line(0, 0, group.title() + ":");
        for (String name : group.commands()) {
            String summary = root.subcommands().get(name).getCommandSpec().usageMessage().header()[0];
            page.command(2, String.format("%-12s%s", name, summary));
        }
        return page;
    }

    private static String options(Help help) {
        List<String> groups = new ArrayList<>();
        for (OptionGroup group : OptionGroup.values()) {
            List<OptionSpec> options = group.options(help.commandSpec());
            List<PositionalParamSpec> parameters = List.of();
            if (group == OptionGroup.OWN) {
                parameters = help.commandSpec().positionalParameters();
            }
            if (options.isEmpty() && parameters.isEmpty()) {
                continue;
            }
            Help.Layout layout = help.createDefaultLayout();
            layout.addPositionalParameters(parameters, help.parameterLabelRenderer());
            layout.addOptions(options, help.parameterLabelRenderer());
            groups.add(group.title() + ":\n" + layout);
        }
        return String.join("\n", groups);
    }
}
