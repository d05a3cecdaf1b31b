package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Suggestions;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.audit.Glossary;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.logs.Explanation;
import kraftaudit.replay.textlog.KnownMessage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Explains rules and words of reports. */
@Command(addMethodSubcommands = false, name = "explain", header = "what a term, a rule or an error of Kafka means",
    synopsisHeading = "Usage: ", customSynopsis = "kraft-audit explain [WORD...]",
    description = {"", "Explains a rule by its id, and every proof, status and term that reports use. Without a WORD it lists "
        + "them. For an error message of Kafka, it gives the meaning and the next step.", ""},
    footer = {"", "Examples:", "  kraft-audit explain V10", "  kraft-audit explain ISR",
    "  kraft-audit explain high watermark", "  kraft-audit explain 'Stored node id 2 does not match previous node id 1'"})
final class ExplainCommand extends PrintingCommand {
    private static final int LONGEST_INPUT = 1 << 20;

    @Parameters(paramLabel = "WORD", arity = "0..*", completionCandidates = Candidates.Words.class,
        description = "the id of a rule or control, a term from a report, or an error message of Kafka in quotes; "
            + "- reads it from standard input")
    private List<String> words = List.of();

    @Override
    public Integer call() throws WrongUsage, IOException {
        String text = words.equals(List.of("-")) ? standardInput() : String.join(" ", words);
        print(words.isEmpty() ? all() : explained(text, output().style()));
        return ExitCode.NOTHING;
    }

    private static String standardInput() throws WrongUsage, IOException {
        byte[] bytes = System.in.readNBytes(LONGEST_INPUT + 1);
        if (bytes.length > LONGEST_INPUT) {
            throw new WrongUsage("standard input is too long for a message; give a whole log to `kraft-audit logs -`");
        }
        return new String(bytes, StandardCharsets.UTF_8).strip();
    }

    /** The page of a rule, or what a word of a report means. */
    static String explained(String word, Style style) throws WrongUsage {
        Optional<Rule> rule = Rules.find(word);
        if (rule.isPresent()) {
            return RulesReport.page(rule.get()).orElseThrow();
        }
        for (Control control : Control.values()) {
            if (control.id().equalsIgnoreCase(word.replaceAll("[ _]", "-"))) {
                return new Page(style).line(0, 0, control.title() + ". This is a control of `kraft-audit check`.").blank()
                    .table(0, List.of(List.of("Passes if", control.criterion()), List.of("Otherwise", control.remedy())))
                    .toString();
            }
        }
        List<KnownMessage> messages = Explanation.find(word);
        if (Glossary.find(word).isEmpty() && (!messages.isEmpty() || Explanation.isMessage(word))) {
            Page page = new Page(style);
            Explanation.write(page, word, messages);
            return page.toString();
        }
        List<String> known = new ArrayList<>(Glossary.words());
        Rules.ALL.forEach(r -> known.add(r.id()));
        Stream.of(Control.values()).forEach(control -> known.add(control.id()));
        String meaning = Glossary.find(word).orElseThrow(() -> new WrongUsage("'" + word + "' is not a known term"
            + Suggestions.didYouMean(word, known) + " (`kraft-audit explain` lists them)"));
        Page page = new Page(style).line(0, 0, meaning);
        if (!messages.isEmpty()) {
            // A term such as UNCLEAN_ELECTION is also the id of a message in the catalogue.
            Explanation.write(page.blank(), word, messages);
        }
        return page.toString();
    }

    private String all() {
        Page page = new Page(output().style());
        page.table(0, Glossary.words().stream().map(word -> List.of(word, Glossary.find(word).orElseThrow())).toList());
        return page.blank().line(0, 2, "Rules: kraft-audit rules lists them, kraft-audit explain V10 explains one.").toString();
    }
}
