package kraftaudit.audit.cli;

import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.verdict.answers.NextCommand;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Hints for words that other tools have taught people to type. Each hint continues a message, and is empty if there is none. */
final class Slips {
    static final String REPORT = "report.html, which a browser can print or save as a PDF";

    /** What people call a command, and the command that does it here. */
    private static final Map<String, String> COMMANDS = Map.ofEntries(Map.entry("compliance", "check"),
        Map.entry("analyze", "audit"),
        Map.entry("status", "audit"), Map.entry("quorum", "voters"),
        Map.entry("report", "check --output DIR (for compliance) or audit --output DIR (for an incident)"),
        Map.entry("fix", "plan"), Map.entry("repair", "plan"), Map.entry("restore", "recover"), Map.entry("diff", "compare"),
        Map.entry("acls", "access"), Map.entry("topics", "state --kind topic"), Map.entry("history", "changes"),
        Map.entry("version", "--version"));

    /** What people call an option, and its name here. */
    private static final Map<String, String> OPTIONS = Map.of("--from", "--since", "--to", "--until", "--out", "--output",
        "--all", "--details", "--node", "--broker", "--user", "--principal", "--partition", "--name", "--timezone", "--zone",
        "--offset", "--at", "--dry-run", "--plan");

    private Slips() {
    }

    /**
     * The message for arguments that picocli refused, with a hint if there is one.
     *
     * @param root whether no command was recognized
     */
    static String message(CommandLine.ParameterException wrong, boolean root, Collection<String> commands) {
        String line = wrong.getMessage().lines().findFirst().orElse("wrong usage");
        if (wrong instanceof CommandLine.UnmatchedArgumentException unmatched && !unmatched.getUnmatched().isEmpty()) {
            String word = unmatched.getUnmatched().get(0);
            if (word.startsWith("-")) {
                line += ofOption(word.replaceFirst("=.*", ""), unmatched.getCommandLine().getCommandSpec());
            } else if (root) {
                line = "no command '" + word + "'" + (new File(word).exists()
                    ? "; to audit it: " + NextCommand.tool("") + " audit "
                    + NextCommand.paths(List.of(Path.of(word))) : ofCommand(word, commands));
            }
        }
        if (wrong.getArgSpec() instanceof OptionSpec option && wrong.getValue() != null) {
            line += ofValue(option.longestName(), wrong.getValue(), wrong.getCommandLine().getCommandSpec());
        }
        return Character.toLowerCase(line.charAt(0)) + line.substring(1);
    }

    private static String ofCommand(String word, Collection<String> commands) {
        return COMMANDS.containsKey(word) ? meant(COMMANDS.get(word)) : Suggestions.didYouMean(word, commands);
    }

    private static String ofOption(String word, CommandSpec command) {
        Map<String, OptionSpec> options = command.optionsMap();
        String name = word.replaceFirst("^-+", "");
        if (options.containsKey("--format") && takes(options.get("--format"), name)) {
            return meant("--format " + name);
        }
        if (word.equals("--no-color") && options.containsKey("--color")) {
            return meant("--color never");
        }
        if (List.of("--html", "--pdf").contains(word)) {
            return "; `kraft-audit audit --output DIR` writes " + REPORT;
        }
        if (List.of("--bootstrap-server", "--bootstrap-controller").contains(word)) {
            return "; kraft-audit never connects to a cluster, so give it copies of the log directories (see collect --help)";
        }
        if (List.of("--files", "--snapshot", "--directory", "--log-dir", "--path").contains(word)) {
            return "; give the files or folders without an option";
        }
        if (List.of("--output", "-o").contains(word) && options.containsKey("--format")) {
            String format = takes(options.get("--format"), "svg") ? "svg" : "csv";
            return "; this command prints its answer, so redirect that, as in --format " + format + " > FILE";
        }
        Optional<String> synonym = Optional.ofNullable(OPTIONS.get(word)).filter(options::containsKey);
        return synonym.map(Slips::meant).orElseGet(() -> Suggestions.didYouMean(word, options.keySet()));
    }

    private static String ofValue(String option, String value, CommandSpec command) {
        boolean asksForDocument = option.equals("--format") && value.matches("(?i)html|pdf");
        if (asksForDocument && List.of("check", "audit").contains(command.name())) {
            return "; `--output DIR` writes " + REPORT;
        }
        return "";
    }

    private static boolean takes(OptionSpec option, String value) {
        return StreamSupport.stream(option.completionCandidates().spliterator(), false).anyMatch(value::equalsIgnoreCase);
    }

    private static String meant(String words) {
        return "; did you mean " + words + "?";
    }
}
