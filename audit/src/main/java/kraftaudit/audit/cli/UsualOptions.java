package kraftaudit.audit.cli;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The handful of options that {@code -h} explains. */
final class UsualOptions {
    /** A command that is not here has few options of its own, and shows them all. */
    private static final Map<String, String> BY_COMMAND = Map.ofEntries(
        Map.entry("audit", "--stopped --details --since --output --format"),
        Map.entry("check", "--since --until --expect-voters --history --format"),
        Map.entry("collect", "--into --follow --logs --keep-free --status"),
        Map.entry("gui", "--since --until --expect-voters --at --session"),
        Map.entry("voters", "--at --changes --stopped --details --format"),
        Map.entry("logs", "--since --node --details --log-zone --format"),
        Map.entry("plan", "--stopped --output --voters --format"),
        Map.entry("partitions", "--topic --broker --stopped --details --format"),
        Map.entry("recover", "--voters --plan --output --from"),
        Map.entry("incidents", "--since --topic --broker --details --format"),
        Map.entry("changes", "--since --until --topic --kind --format"),
        Map.entry("state", "--at --topic --kind --details --format"),
        Map.entry("timeline", "--at --since --until --axis --format"),
        Map.entry("disk", "--at --broker --details --format"),
        Map.entry("access", "--principal --topic --at --since --format"),
        Map.entry("dump", "--from --to --control --no-noop --format"));

    private UsualOptions() {
    }

    /** For each option, how it is typed and the first clause of its description. */
    static List<List<String>> rows(CommandSpec command) {
        return names(command).map(name -> row(name, command.findOption(name))).toList();
    }

    private static Stream<String> names(CommandSpec command) {
        if (BY_COMMAND.containsKey(command.name())) {
            return Stream.of(BY_COMMAND.get(command.name()).split(" "));
        }
        return OptionGroup.OWN.options(command).stream().filter(option -> !option.usageHelp()).map(OptionSpec::longestName);
    }

    private static List<String> row(String name, OptionSpec option) {
        String value = option.arity().min() == 0 ? "" : " " + option.paramLabel();
        return List.of(name + value, String.join(" ", option.description()).split("[;.] ")[0]);
    }
}
