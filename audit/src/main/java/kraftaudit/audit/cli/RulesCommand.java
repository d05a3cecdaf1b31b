package kraftaudit.audit.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.cli.shell.Formats;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.RulesReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the rules. */
@Command(addMethodSubcommands = false, name = "rules", header = "lists the rules, or explains one",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit rules [options] [ID]",
    description = {"", "Lists every rule with its severity. With an ID, prints that rule's page in Markdown.", ""},
    footer = {"", "Examples:", "  kraft-audit rules", "  kraft-audit rules V04"})
final class RulesCommand extends PrintingCommand implements Formats.Has {
    @Parameters(paramLabel = "ID", arity = "0..1", completionCandidates = Candidates.Words.class,
        description = "id of a rule, or a word that `explain` knows")
    private Optional<String> id = Optional.empty();
    @Mixin
    private FormatOption format;

    @Override
    public Formats formats() {
        return new Formats(RulesReport.TABLE.header(), Map.of("rules", Documents.RulesDocument.class));
    }

    @Override
    public Integer call() throws WrongUsage {
        print(id.isPresent() ? one(id.get()) : all(Rules.ALL));
        return ExitCode.NOTHING;
    }

    private String all(List<Rule> rules) {
        return switch (format.format()) {
            case TEXT -> RulesReport.text(output().style());
            case CSV -> RulesReport.TABLE.csv(CsvForm.of(output().csvRaw()), Rules.ALL.stream());
            case JSON -> Json.write(Documents.rules(rules));
        };
    }

    private String one(String wanted) throws WrongUsage {
        if (format.format() != FormatOption.Format.TEXT) {
            throw new WrongUsage("the page of a rule is Markdown text; --format " + format.format()
                + " applies only to the list");
        }
        return ExplainCommand.explained(wanted, output().style());
    }
}
