package kraftaudit.audit.cli;

import java.util.Set;
import java.util.concurrent.Callable;
import kraftaudit.audit.print.Bundled;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.views.audit.Documents;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints JSON Schemas. */
@Command(addMethodSubcommands = false, name = "schema", header = "the JSON Schema of a command's JSON",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit schema NAME",
    description = {"", "Prints the JSON Schema (2020-12) of a command's JSON, or of a manifest.json.", ""},
    footer = {"", "Examples:", "  kraft-audit schema audit", "  kraft-audit schema manifest > manifest.schema.json"})
final class SchemaCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", completionCandidates = Candidates.Documents.class,
        description = "${COMPLETION-CANDIDATES}; captures is for audit --each, settings for audit of settings alone, outages "
            + "for changes --outages, quorum for voters --table, manifest and recovery for the manifest.json "
            + "of audit and recover")
    private String name;
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "help: -h on one screen, --help in full")
    private boolean help;
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws WrongUsage {
        Set<String> names = CommandLineTool.documents().keySet();
        if (!names.contains(name)) {
            throw new WrongUsage("no schema '" + name + "'" + Suggestions.didYouMean(name, names) + " ("
                + String.join(", ", names) + ")");
        }
        spec.commandLine().getOut().print(Bundled.text(Documents.class, name + ".schema.json"));
        return ExitCode.NOTHING;
    }
}
