package kraftaudit.audit.cli.shell;

import java.util.List;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Completion for fish: commands, options and their values, rule ids, words of reports and record types. */
public final class FishCompletion {
    private static final String LINE = "complete -c kraft-audit ";

    private FishCompletion() {
    }

    /** The whole script. */
    public static String script(CommandLine whole) {
        StringBuilder script = new StringBuilder("# Completion of kraft-audit for fish.\n");
        whole.getSubcommands().forEach((name, command) -> {
            String header = String.join(" ", command.getCommandSpec().usageMessage().header());
            script.append(LINE).append("-n __fish_use_subcommand -f -a ").append(name).append(" -d ").append(quoted(header))
                .append('\n');
            String within = LINE + "-n '__fish_seen_subcommand_from " + name + "'";
            words(command).forEach(word -> script.append(within).append(" -f -a ").append(quoted(word)).append('\n'));
            command.getCommandSpec().options().forEach(option -> script.append(within).append(option(option)).append('\n'));
        });
        // Only the capture knows the names of its copies.
        String copies = "'(kraft-audit completion --copies (commandline -opc)[3..-1]";
        script.append(LINE).append("-n '__fish_seen_subcommand_from recover' -l from -x -a ").append(copies).append(")'\n");
        script.append(LINE).append("-n '__fish_seen_subcommand_from dump gui' -a ").append(copies)
            .append(" | string replace -r \\$ :offset=)'\n");
        return script.toString();
    }

    private static String option(OptionSpec option) {
        StringBuilder line = new StringBuilder();
        for (String name : option.names()) {
            line.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
        }
        List<String> values = values(option.completionCandidates());
        if (!values.isEmpty()) {
            line.append(" -x -a ").append(quoted(String.join(" ", values)));
        } else if (option.arity().max() > 0) {
            line.append(" -r");
        }
        String[] description = option.description();
        return line.append(" -d ").append(quoted(description.length == 0 ? ""
            : description[0].replace("${COMPLETION-CANDIDATES}", "one of the values"))).toString();
    }

    static List<String> values(Iterable<String> candidates) {
        return candidates == null ? List.of() : StreamSupport.stream(candidates.spliterator(), false).toList();
    }

    /** What a command takes beside files. */
    static List<String> words(CommandLine command) {
        return command.getCommandSpec().positionalParameters().stream()
            .flatMap(positional -> values(positional.completionCandidates()).stream()).toList();
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
