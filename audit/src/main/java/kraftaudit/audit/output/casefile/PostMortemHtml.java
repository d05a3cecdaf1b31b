package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.Told;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.replay.account.facts.IncidentAccount;

/** The pages of the worst incidents in the HTML report. */
public final class PostMortemHtml {
    private static final int PAGES = 3;
    private static final int LISTED = 8;
    private static final double PICTURE_WIDTH = 1000;

    private final HtmlPage page;
    private final List<Analysis> clusters;
    private final List<Timeline> timelines;
    private final List<ChosenIncidents> troubled;
    /** The incident with which the report begins. */
    private final Optional<IncidentAccount> worst;

    /** @param timelines one for each cluster */
    PostMortemHtml(HtmlPage page, List<Analysis> clusters, List<Timeline> timelines) {
        this.page = page;
        this.clusters = clusters;
        this.timelines = timelines;
        troubled = clusters.stream().filter(cluster -> !Accounts.incidents(cluster).isEmpty()).map(ChosenIncidents::of)
            .filter(chosen -> !chosen.accounts().isEmpty()).toList();
        worst = troubled.stream().limit(1).map(chosen -> chosen.accounts().getFirst())
            .filter(account -> account.hasSeriousLoss() || Accounts.didHarm(account)).findFirst();
    }

    /** Nothing unless an incident did harm. */
    void writeWorst() {
        worst.ifPresent(account -> {
            page.open("section", "first", "post-mortem").element("h1", "Post-mortem");
            page.element("p", Words.cluster(troubled.getFirst().cluster()) + ". The verdict of the audit follows this incident.");
            incident(account, troubled.getFirst());
            page.close("section");
        });
    }

    /** Nothing if the account has no other incident. */
    void writeRest() {
        if (troubled.stream().mapToInt(chosen -> chosen.accounts().size()).sum() == worst.stream().count()) {
            return;
        }
        page.section("post-mortems", worst.isPresent() ? "Further post-mortems" : "Post-mortems");
        for (ChosenIncidents chosen : troubled) {
            List<IncidentAccount> rest =
                chosen.accounts().stream().limit(PAGES).filter(account -> worst.filter(account::equals).isEmpty()).toList();
            if (clusters.size() > 1 && !rest.isEmpty()) {
                page.element("h3", Words.cluster(chosen.cluster()));
            }
            rest.forEach(account -> incident(account, chosen));
            if (chosen.accounts().size() > PAGES) {
                page.element("p",
                    "post-mortems.md has all " + Names.count(chosen.accounts().size(), "incident") + ", worst first.");
            }
        }
        page.close("section");
    }

    private void incident(IncidentAccount account, ChosenIncidents chosen) {
        int cluster = clusters.indexOf(chosen.analysis());
        incident(page, account, chosen, TimelineSvg.ofIncident(timelines.get(cluster), account, chosen.analysis(), PICTURE_WIDTH,
            "incident-" + cluster + "-" + chosen.accounts().indexOf(account) + "-"), UnaryOperator.identity());
    }

    /**
     * @param picture as SVG
     * @param more    can add rows to the chronology
     */
    public static void incident(HtmlPage page, IncidentAccount account, ChosenIncidents chosen, Optional<String> picture,
        UnaryOperator<List<Row>> more) {
        PostMortem report = PostMortem.of(account, chosen.analysis(), LISTED);
        page.open("article", account.span().lasts() ? "lasts" : "").element("h3", report.headline());
        page.facts(rows(Stream.concat(report.fields().stream(), new Told(account).further(chosen, LISTED).stream())));
        picture.ifPresent(svg -> page.open("figure").raw(svg).close("figure"));
        if (!report.losses().isEmpty()) {
            page.table(report.losses(), List.of());
        }
        chronology(page, more.apply(report.chronology().stream()
            .map(entry -> new Row(entry.time(), entry.sentence(), entry.basis(), entry.source())).toList()));
        if (!report.questions().isEmpty()) {
            page.facts(rows(Stream.of(new PostMortem.Field("Not known", report.questions()))));
        }
        page.close("article");
    }

    /** A row of a chronology. Its time is in milliseconds since 1970. */
    public record Row(long time, String what, String basis, String source) {
    }

    public static void chronology(HtmlPage page, List<Row> rows) {
        Stream<List<String>> cells =
            rows.stream().map(row -> List.of(Times.second(row.time, rows.getFirst().time), row.what, row.basis, row.source));
        page.table(Stream.concat(Stream.of(List.of("time", "what happened", "basis", "source")), cells).toList(), List.of());
    }

    private static List<List<String>> rows(Stream<PostMortem.Field> fields) {
        return fields.flatMap(field -> IntStream.range(0, field.lines().size())
            .mapToObj(i -> List.of(i == 0 ? field.name() : "", field.lines().get(i)))).toList();
    }
}
