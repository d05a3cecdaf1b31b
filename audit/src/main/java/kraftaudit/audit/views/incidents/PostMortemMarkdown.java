package kraftaudit.audit.views.incidents;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.IncidentFactSheet;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;

/** The pages of the incidents as Markdown, for a ticket. */
public final class PostMortemMarkdown {
    private static final int LISTED = 20;

    private final StringBuilder text = new StringBuilder();

    private PostMortemMarkdown() {
    }

    public static String render(List<ChosenIncidents> clusters) {
        PostMortemMarkdown all = new PostMortemMarkdown();
        clusters.forEach(all::cluster);
        return all.text.toString().stripTrailing() + "\n";
    }

    private void cluster(ChosenIncidents chosen) {
        text.append("# ").append(Quote.markdown(IncidentsText.title(chosen))).append("\n\n");
        CoverageWords.ofHealth(chosen.coverage(), chosen.assumedMinIsr()).forEach(this::paragraph);
        IncidentPages pages = new IncidentPages(chosen);
        List<Incident> recorded = pages.withoutPage();
        pages.untold().breaks().forEach(event -> section(pages.numberOf(event), BreakWords.sentence(event),
            IncidentsText.facts(event, chosen)));
        chosen.ofBreaks().forEach(account -> page(OptionalInt.empty(), account, chosen));
        Consumer<Incident> entry = incident -> section(pages.numberOf(incident),
            IncidentWords.sentence(IncidentWords.summary(incident)), IncidentsText.facts(incident, chosen, true));
        pages.splits().forEach(entry);
        chosen.accounts().forEach(account -> page(pages.numberOf(account), account, chosen));
        recorded.stream().skip(pages.splits().size()).forEach(entry);
        List<String> others = pages.otherEvents();
        if (!others.isEmpty()) {
            text.append("## Other events\n\n");
            list(others);
        } else if (chosen.postMortems().isEmpty() && pages.count() == 0) {
            paragraph(chosen.coverage().from().isEmpty() ? "No record could be examined." : "No incident was found.");
        }
        IncidentsText.truncatedChanges(chosen).ifPresent(this::paragraph);
    }

    private void page(OptionalInt number, IncidentAccount account, ChosenIncidents chosen) {
        PostMortem report = PostMortem.of(account, chosen.analysis(), LISTED);
        heading(number, report.headline());
        report.fields().forEach(this::field);
        table(report.losses());
        new Told(account).further(chosen, LISTED).forEach(this::field);
        long first = report.chronology().stream().mapToLong(Chronology.Entry::time).findFirst().orElse(0);
        text.append("### Chronology\n\n");
        table(
            Stream
                .concat(Stream.of(List.of("time", "what happened", "basis", "source")),
                    report.chronology().stream().map(
                        entry -> List.of(Times.second(entry.time(), first), entry.sentence(), entry.basis(), entry.source())))
                .toList());
        if (!report.questions().isEmpty()) {
            text.append("### Not known\n\n");
            list(report.questions());
        }
    }

    private void section(OptionalInt number, String headline, List<List<String>> facts) {
        heading(number, headline);
        IncidentFactSheet.fields(facts).forEach(this::field);
    }

    /** @param number as in the text and the tables; empty for a part of a restore or a wipe */
    private void heading(OptionalInt number, String headline) {
        text.append("## ").append(number.isPresent() ? number.getAsInt() + ". " : "With it: ").append(Quote.markdown(headline))
            .append("\n\n");
    }

    private void field(PostMortem.Field field) {
        text.append("**").append(field.name()).append(":**");
        if (field.lines().size() == 1) {
            text.append(' ');
            paragraph(field.lines().getFirst());
        } else {
            text.append("\n\n");
            list(field.lines());
        }
    }

    private void paragraph(String words) {
        text.append(Quote.markdown(words)).append("\n\n");
    }

    private void list(List<String> items) {
        items.forEach(item -> text.append("- ").append(Quote.markdown(item)).append('\n'));
        text.append('\n');
    }

    private void table(List<List<String>> rows) {
        for (int i = 0; i < rows.size(); i++) {
            text.append(rows.get(i).stream().map(Quote::markdown).collect(Collectors.joining(" | ", "| ", " |\n")));
            text.append(i == 0 ? "|---".repeat(rows.get(i).size()) + "|\n" : "").append(i + 1 == rows.size() ? "\n" : "");
        }
    }
}
