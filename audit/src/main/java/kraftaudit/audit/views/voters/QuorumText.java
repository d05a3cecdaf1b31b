package kraftaudit.audit.views.voters;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.facts.Lookalikes;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.rules.catalogue.UndoneChanges;
import kraftaudit.audit.verdict.answers.CommittedVoters;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumLines;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.AnswersText;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.Proviso;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The text of {@code voters}: the two answers, and the central table below them. */
public final class QuorumText {
    private final Style style;
    private final Page page;
    private final OptionalLong at;
    private final AskedFor askedFor;
    private final boolean everyRow;
    private final boolean details;

    /** @param everyRow whether a new metadata.version begins a line of its own */
    public QuorumText(Style style, AskedFor askedFor, boolean everyRow, boolean details) {
        this.details = details;
        this.style = style;
        page = new Page(style);
        at = askedFor.highWatermark();
        this.askedFor = askedFor;
        this.everyRow = everyRow;
    }

    /** A line for each rule that makes {@code --fail-on} fail. Not every such rule fails a row. */
    public static List<String> whyItFails(List<Finding> failing) {
        Map<String, String> byRule = new LinkedHashMap<>();
        failing.forEach(finding -> byRule.putIfAbsent(finding.ruleId(),
            "--fail-on: " + finding.severity() + " " + finding.ruleId() + " " + finding.message()));
        return List.copyOf(byRule.values());
    }

    /** @param tables each for all of its log */
    public Page of(List<QuorumTable> tables, List<Finding> failing) {
        for (QuorumTable table : tables) {
            if (table != tables.get(0)) {
                page.blank();
            }
            String generation = at.isPresent() ? BreakWords.which(table.cluster().analysis()) : "";
            if (!generation.isEmpty()) {
                page.line(0, 2, Words.cluster(table.cluster().cluster()) + generation);
            } else if (tables.size() > 1) {
                page.line(0, 2, heading(table.cluster().cluster(), tables));
            }
            answers(table);
            if (!askedFor.isBeyondRows()) {
                lines(table);
                doubts(table);
            }
        }
        whyItFails(failing).forEach(line -> page.line(0, 2, line));
        return page;
    }

    private void answers(QuorumTable table) {
        CaptureHistory cluster = table.cluster().cluster();
        Split.sentences(table.cluster().analysis()).forEach(sentence -> page.line(Page.Mark.BAD, sentence, 0, 2, ""));
        List<QuorumAnswer> answers = askedFor.answers(table.cluster());
        if (at.isEmpty()) {
            AnswersText.answer(page, CommittedVoters.ofPresent(table.cluster().analysis()));
        } else if (askedFor.then().isEmpty()) {
            answersAt(table, answers);
        } else {
            answers.forEach(answer -> answer(cluster, answer, answers, "at that time"));
        }
        if (askedFor.isBeyondRows()) {
            return;
        }
        if (at.isPresent()) {
            latest(table, answers);
        }
        page.line(0, 2, "Cluster id check" + (at.isEmpty() ? ": " : " of the whole log: ") + ClusterIdWords.summary(table));
    }

    private void answersAt(QuorumTable table, List<QuorumAnswer> answers) {
        String when = "at high watermark " + Names.number(at.orElseThrow());
        for (QuorumRow row : table.at(at.getAsLong())) {
            Optional<QuorumAnswer> answer = row.facts()
                .flatMap(facts -> answers.stream().filter(one -> one.isOn(facts.voters().branch())).findFirst());
            if (answer.isPresent()) {
                answer(table.cluster().cluster(), answer.get(), answers, when);
            } else {
                page.line(0, 2, "Committed voters " + when + ": "
                    + asFormatted(table).orElse("unknown (no copy holds the records below it)"));
            }
        }
    }

    private void answer(CaptureHistory cluster, QuorumAnswer answer, List<QuorumAnswer> all, String when) {
        Branch branch = answer.branch().orElseThrow();
        String whose = all.size() > 1 || !branch.isMain() ? ", " + QuorumWords.whose(cluster, branch) : "";
        page.line(0, 2, "Committed voters " + when + whose + ": " + AnswerWords.withReason(answer));
        Stream.of(AnswerWords.highWatermark(answer), AnswerWords.change(answer)).flatMap(Optional::stream)
            .forEach(sentence -> page.line(0, 2, sentence));
    }

    /** Neither a set that was only written, nor the end of the copies, must be read as the last word. */
    private void latest(QuorumTable table, List<QuorumAnswer> answers) {
        CommittedVoters latest = CommittedVoters.ofPresent(Generations.present(table.cluster().analysis()));
        boolean isProven = answers.stream().limit(1).anyMatch(answer -> answer.certainty().isCommitted());
        Committed present = QuorumHistory.of(table.cluster().analysis().quorum()).present().committed();
        if (!isProven || present.provisos().contains(Proviso.Plain.END_IS_MISSING)
            || present.provisos().contains(Proviso.Plain.LATER_CHANGE_IS_LOGGED)) {
            page.line(0, 2, "Latest committed voters: " + latest.answer() + " (" + latest.reason() + ")");
        }
    }

    private static Optional<String> asFormatted(QuorumTable table) {
        return table.formattedVoters()
            .map(answer -> QuorumWords.voters(answer.span()) + " (" + Standing.AS_FORMATTED.word() + ")");
    }

    private List<QuorumLine> chosen(QuorumTable table) {
        if (at.isPresent()) {
            return QuorumLines.at(table, askedFor);
        }
        return everyRow ? QuorumLines.all(table) : QuorumLines.ofVoters(table);
    }

    private void lines(QuorumTable table) {
        List<QuorumLine> lines = chosen(table);
        if (lines.isEmpty()) {
            page.line(0, 2, QuorumWords.noHighWatermark(table.cluster().analysis().quorum(), at.orElseThrow()));
            return;
        }
        LinesText.write(page.blank(), style, LinesText.cells(lines), everyRow || at.isPresent());
        page.blank();
    }

    private void doubts(QuorumTable table) {
        CaptureHistory cluster = table.cluster().cluster();
        String whose = Split.all(cluster).stream().findFirst().map(split -> " That is the log of " + split.main().name() + ".")
            .orElse("");
        cluster.main().ifPresent(main -> page.line(0, 2, QuorumWords.provenUpTo(main) + whose));
        if (at.isEmpty()) {
            // The first line has already named a stall that is ongoing.
            Stalls.of(table.cluster().analysis().quorum()).all().stream().filter(stall -> !stall.isOngoing())
                .forEach(stall -> page.line(0, 2, StallWords.sentences(stall)));
        }
        for (Break event : table.breaks()) {
            if (event.kind().isSuccession()) {
                page.line(0, 2, BreakWords.sentence(event) + " "
                    + String.join(" ", UndoneChanges.sentences(event, table.cluster().analysis())));
            }
        }
        if (at.isEmpty()) {
            table.blindSpot().ifPresent(sentence -> page.line(0, 2, sentence));
        }
        if (table.hasLoggedChanges()) {
            page.line(0, 2, "Some changes show only in the text logs; --changes names their files and lines.");
        }
        Lookalikes.found(table.cluster().analysis().profile())
            .ifPresent(numbers -> page.line(0, 2, "The ClusterIdRecord was " + numbers + "."));
        cluster.main().map(Branch::staticVoters).filter(fixed -> !fixed.agree()).ifPresent(fixed ->
            page.line(0, 2, "The static voters of the next election are unknown, because " + fixed.source() + "."));
        // The answer at the top rests on the proof of the last committed voters.
        long asked = at.orElseGet(() -> table.committed().stream().mapToLong(CommittedSpan::first).max().orElse(0));
        boolean isShown = asked <= QuorumHistory.of(table.cluster().analysis().quorum()).present().highWatermark().atLeast();
        if (details && at.isEmpty() && !isShown && Watermarks.at(table.cluster().analysis().quorum(), asked).stream()
            .anyMatch(QuorumWords::isFinalButNotReached)) {
            page.line(0, 2, "These voters can no longer be lost, but no file shows that the high watermark reached "
                + Names.number(asked) + ".");
        }
        Stream<String> ofProof = Watermarks.at(table.cluster().analysis().quorum(), asked).stream()
            .flatMap(one -> QuorumWords.assumes(one, asked, "these voters").stream())
            .map(clause -> English.sentences(List.of(clause)) + ".");
        Stream.concat(askedFor.answers(table.cluster()).stream().flatMap(one -> AnswerWords.assumptions(one).stream()), ofProof)
            .distinct()
            .forEach(sentence -> page.line(0, 2, sentence));
        boolean onYourWord = cluster.branches().stream().flatMap(branch -> branch.proofs().stream())
            .anyMatch(proof -> proof.kind() == ProofKind.OPERATOR);
        if (onYourWord) {
            page.line(0, 2, "The proofs rely on the value that you gave with --high-watermark.");
        }
        List<RuleId> straining = table.cluster().findings().stream().filter(finding -> finding.severity() == Severity.VIOLATION)
            .map(Finding::key).filter(Strain::mayCome).distinct().toList();
        if (!straining.isEmpty()) {
            page.line(0, 2, "The proofs assume that no file was edited or damaged, but `audit` reports " + English.and(straining)
                + ".");
        }
        StoppedAnswer.of(cluster).filter(stopped -> at.isEmpty() || at.getAsLong() > stopped.provenEnd())
            .ifPresent(stopped -> page.line(0, 2, "If every node was stopped when it was copied, add --stopped: that "
                + (stopped.provenEndThen() > stopped.provenEnd()
                ? "proves the log up to " + Names.number(stopped.provenEndThen()) + "."
                    : "can decide whether more records were committed.")));
    }

    private static String heading(CaptureHistory cluster, List<QuorumTable> tables) {
        long histories = tables.stream().map(table -> table.cluster().cluster().clusterIds())
            .filter(ids -> !Collections.disjoint(ids, cluster.clusterIds())).count();
        return Words.cluster(cluster) + (histories < 2 ? "" : " has " + histories + " histories that share no record. This is "
            + "the one in " + Names.some(cluster.copies().stream().map(copy -> copy.id().name())) + ".");
    }
}
