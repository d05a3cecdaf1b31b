package kraftaudit.audit.cli;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Every command that reads a capture, in each of its formats. A new command is among them without being listed. */
final class Questions {
    private Questions() {
    }

    /** The arguments without a PATH. {@code logs} and {@code collect --status} need other input, and have their own tests. */
    static List<List<String>> all() {
        List<List<String>> all = new ArrayList<>();
        CommandLineTool.whole().getSubcommands().forEach((name, line) -> {
            CommandSpec spec = line.getCommandSpec();
            boolean reads = spec.positionalParameters().stream().limit(1)
                .anyMatch(given -> given.paramLabel().startsWith("PATH"));
            if (reads && !List.of("logs", "collect").contains(name) && spec.findOption("--format") != null) {
                for (String format : spec.findOption("--format").completionCandidates()) {
                    List<String> question = new ArrayList<>(List.of(name, "--format", format));
                    if (name.equals("recover")) {
                        question.addAll(List.of("--plan", "--voters", "1=host:9093"));
                    }
                    all.add(question);
                }
            }
        });
        return all;
    }
}
