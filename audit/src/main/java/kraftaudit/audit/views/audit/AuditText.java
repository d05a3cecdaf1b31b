package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.audit.verdict.answers.Undecided;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;

/** The full audit as text: the first screen, then the evidence for it. */
public final class AuditText {
    /** How many findings of one rule and severity are shown; CSV and JSON have all. */
    private static final int SHOWN = 20;

    private AuditText() {
    }

    /** The same with the answers of that report, if they are at hand. */
    public static String render(AuditReport report, Answers answers, String paths, Style style) {
        Page page = new Page(style);
        AnswersText.details(page, answers, paths);
        boolean alone = report.clusters().size() == 1;
        int number = 0;
        for (ClusterReport cluster : report.clusters()) {
            number++;
            String name = Names.clusterId(cluster.clusterId());
            String heading = alone ? "Cluster " + name : "Cluster " + number + " of " + report.clusters().size() + ": " + name;
            findings(page, alone ? "Findings in full" : heading + ": findings in full", alone ? report.findings()
                : cluster.findings(), paths);
            undecided(page, cluster, StoppedAnswer.of(cluster.cluster()));
            List<Strain> strains = Strain.of(cluster.cluster(), cluster.findings());
            VoterChangesText.render(page, cluster.analysis(), strains);
            VotersText.render(page, cluster.analysis().quorum(), branch -> OptionalLong.empty(), strains);
            page.heading(heading);
            ClusterText.render(page, report, cluster);
            // With a single cluster, rules about the whole capture are listed among the others.
            rules(page, "Rules", alone ? report.outcomes().stream().sorted(BY_CATALOGUE).toList() : cluster.outcomes());
        }
        if (!alone) {
            findings(page, "Findings about the capture in full", report.sharedFindings(), paths);
            rules(page, "The capture as a whole", report.shared());
        }
        files(page, report);
        return page.toString();
    }

    static final Comparator<RuleOutcome> BY_CATALOGUE = Comparator.comparing((RuleOutcome o) -> o.rule().family())
        .thenComparing(o -> o.rule().id());

    static Page.Mark mark(Severity severity) {
        return switch (severity) {
            case VIOLATION -> Page.Mark.BAD;
            case IRREGULAR -> Page.Mark.ODD;
            case NOTE -> Page.Mark.NONE;
        };
    }

    // ---- outcomes ----

    private static void rules(Page page, String heading, List<RuleOutcome> outcomes) {
        page.heading(heading + ": outcome of each rule, and how many things it examined");
        for (Family family : Family.values()) {
            List<RuleOutcome> shown = outcomes.stream().filter(o -> o.rule().family() == family
                && !(o.outcome() instanceof Outcome.NotApplicable)).toList();
            if (!shown.isEmpty()) {
                page.line(2, 4, family + "  " + family.title());
            }
            for (RuleOutcome outcome : shown) {
                OptionalLong examined = Words.examined(outcome.outcome());
                boolean broken = outcome.outcome() instanceof Outcome.Broken;
                String word = broken ? "BROKEN" : outcome.outcome().word();
                String number = examined.isPresent() ? Long.toString(examined.getAsLong()) : "-";
                String row = " ".repeat(11 - word.length() + Math.max(0, 8 - number.length())) + number + "  "
                    + outcome.rule().title();
                page.line(broken ? worst(outcome) : Page.Mark.NONE, outcome.rule().id() + "  " + word, 4, 30, row);
            }
        }
        Map<String, List<String>> absent = new LinkedHashMap<>();
        for (RuleOutcome outcome : outcomes) {
            if (outcome.outcome() instanceof Outcome.NotApplicable notApplicable) {
                absent.computeIfAbsent(notApplicable.why(), w -> new ArrayList<>()).add(outcome.rule().id());
            }
        }
        if (!absent.isEmpty()) {
            page.line(2, 4, "not applicable");
            absent.forEach((why, ids) -> page.line(4, 8, String.join(" ", ids) + ": " + why));
        }
    }

    private static Page.Mark worst(RuleOutcome outcome) {
        return outcome.findings().stream().map(Finding::severity).min(Severity::compareTo).map(AuditText::mark)
            .orElse(Page.Mark.NONE);
    }

    // ---- findings ----

    private static void findings(Page page, String heading, List<Finding> findings, String paths) {
        if (findings.isEmpty()) {
            return;
        }
        page.heading(heading + ", root cause first");
        Map<String, Integer> shown = new LinkedHashMap<>();
        for (Finding finding : findings) {
            int count = shown.merge(finding.ruleId() + " " + finding.severity(), 1, Integer::sum);
            if (count <= SHOWN) {
                finding(page, finding);
                page.command(6, NextCommand.of(finding).line(paths));
            }
        }
        shown.forEach((rule, count) -> {
            if (count > SHOWN) {
                page.line(2, 6, rule + ": " + (count - SHOWN) + " more; --format csv or json lists them");
            }
        });
    }

    private static void finding(Page page, Finding finding) {
        page.line(mark(finding.severity()), finding.severity().name(), 2, 6, "  " + finding.ruleId() + "  " + finding.message());
        String where = Words.where(finding.where());
        if (!where.isEmpty()) {
            page.line(6, 8, "at " + where);
        }
    }

    /** A finding as {@code --details} prints it, for the example on the page of its rule. */
    public static String example(Finding finding) {
        Page page = new Page(Style.PLAIN);
        finding(page, finding);
        return page.toString().indent(-2);
    }

    // ---- what could not be decided ----

    private static void undecided(Page page, ClusterReport report, Optional<StoppedAnswer> stopped) {
        List<String> lines = undecided(report, stopped);
        if (!lines.isEmpty()) {
            page.heading("What could not be decided");
            lines.forEach(line -> page.line(2, 6, line));
            stopped.ifPresent(answer -> VoterChangesText.stopped(page, 2, answer));
        }
    }

    /** What could not be decided, and what would decide it. */
    static List<String> undecided(ClusterReport report, Optional<StoppedAnswer> stopped) {
        List<String> lines = new ArrayList<>();
        for (RuleOutcome outcome : report.outcomes()) {
            if (!outcome.undecided().isEmpty()) {
                lines.add(outcome.rule().id() + "  " + outcome.undecided());
            }
        }
        CaptureHistory cluster = report.cluster();
        for (Branch branch : cluster.branches()) {
            for (VoterSpan span : branch.spans()) {
                boolean record = span.record().isPresent() && !span.isAsFormatted();
                if (record && span.status().filter(s -> s == Status.UNPROVEN).isPresent()) {
                    lines.add("whether voters " + span.voters().map(Words::ids).orElse("") + " of offset "
                        + span.record().map(r -> Long.toString(r.offset())).orElse("?") + " were committed: "
                        + wouldDecide(cluster, stopped));
                }
            }
        }
        cluster.main().filter(b -> b.provenEnd() < b.held().endOffset()).ifPresent(branch -> lines.add("whether "
            + (branch.provenEnd() == branch.held().endOffset() - 1 ? "record " : "records " + branch.provenEnd() + " to ")
            + (branch.held().endOffset() - 1) + (branch.provenEnd() == branch.held().endOffset() - 1 ? " was" : " were")
            + " committed: " + wouldDecide(cluster, stopped)));
        Undecided.unused(cluster).ifPresent(why -> lines.add("--high-watermark " + why));
        return lines;
    }

    private static String wouldDecide(CaptureHistory cluster, Optional<StoppedAnswer> stopped) {
        List<String> ways = new ArrayList<>();
        ways.add("a copy of another voter");
        if (stopped.isPresent()) {
            ways.add("--stopped, if every node was stopped when it was copied");
        }
        if (cluster.options().highWatermark().isEmpty()) {
            ways.add("a high watermark recorded at the time (--high-watermark)");
        }
        return ways.size() == 1 ? ways.get(0) + " may decide it"
            : String.join(", ", ways.subList(0, ways.size() - 1)) + " or " + ways.get(ways.size() - 1) + " may decide it";
    }

    // ---- files ----

    private static void files(Page page, AuditReport report) {
        Map<String, List<String>> byReason = Words.filesNotUsedByReason(report.capture());
        page.heading("Files that were not used");
        if (byReason.isEmpty()) {
            page.line(2, 2, "none");
        }
        byReason.forEach((why, names) -> {
            page.line(2, 4, why + " (" + names.size() + ")");
            page.line(6, 6, names.stream().collect(Collectors.joining(" ")));
        });
    }
}
