package kraftaudit.audit.voters;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Lookalikes;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.BeyondCopies;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.CommittedVoters;
import kraftaudit.audit.answers.Recovering;
import kraftaudit.audit.answers.StoppedAnswer;
import kraftaudit.audit.answers.Strain;
import kraftaudit.audit.lineage.BreakWords;
import kraftaudit.audit.lineage.Generations;
import kraftaudit.audit.quorum.AskedFor;
import kraftaudit.audit.quorum.QuorumLine;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.quorum.UndoneChanges;
import kraftaudit.audit.quorum.rows.ClusterIdWords;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.report.AnswersText;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.Words;
import kraftaudit.audit.stalls.StallWords;
import kraftaudit.audit.watermarks.AnswerThen;
import kraftaudit.audit.watermarks.ProofNames;
import kraftaudit.audit.watermarks.Stalls;
import kraftaudit.audit.watermarks.Standing;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.ProofKind;
import kraftaudit.replay.lineage.Break;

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
        if (askedFor.outside().isPresent()) {
            String side = askedFor.then().isEmpty() ? ""
                : cluster.main().map(main -> ", " + QuorumWords.whose(cluster, main)).orElse("");
            page.line(0, 2, "Committed voters at that time" + side + ": " + Standing.NOT_EXAMINED.word() + " ("
                + askedFor.outside().get().why() + ")");
        } else if (askedFor.then().isEmpty()) {
            at.ifPresent(highWatermark -> answersAt(table, highWatermark));
        }
        askedFor.then().stream().filter(answer -> cluster.branches().contains(answer.latest().branch()))
            .forEach(answer -> answerThen(cluster, answer));
        if (askedFor.isBeyondRows()) {
            return;
        }
        // Neither a set that was only written, nor the end of the copies, must be read as the last word.
        boolean endsEarly = BeyondCopies.of(cluster, Recovering.recovery(cluster)).isPresent();
        if (at.isEmpty()) {
            AnswersText.answer(page, CommittedVoters.ofPresent(table.cluster().analysis()));
        } else if (table.committedAt(at.getAsLong()).isEmpty() || endsEarly) {
            CommittedVoters latest = CommittedVoters.ofPresent(Generations.present(table.cluster().analysis()));
            page.line(0, 2, "Latest committed voters: " + latest.answer() + " (" + latest.reason() + ")");
        }
        page.line(0, 2, "Cluster id check" + (at.isEmpty() ? ": " : " of the whole log: ") + ClusterIdWords.summary(table));
    }

    private void answerThen(CaptureHistory cluster, AnswerThen answer) {
        String whose = askedFor.then().size() > 1 || !answer.latest().branch().isMain()
            ? ", " + QuorumWords.whose(cluster, answer.latest().branch()) : "";
        page.line(0, 2, "Committed voters at that time" + whose + ": " + QuorumWords.answer(answer));
        page.line(0, 2, QuorumWords.bounds(answer));
        answer.appended().ifPresent(ids -> page.line(0, 2, "Appended voters at that time" + whose + ": " + English.list(ids)
            + " (a change was in progress)"));
    }

    private void appended(VoterAnswer answer, long highWatermark, String whose) {
        answer.appended(highWatermark).ifPresent(ids -> page.line(0, 2, "Appended voters at high watermark "
            + Names.number(highWatermark) + whose + ": " + English.list(ids) + " (a change was in progress)"));
    }

    private void answersAt(QuorumTable table, long highWatermark) {
        CaptureHistory cluster = table.cluster().cluster();
        List<QuorumRow> rows = table.at(highWatermark);
        String where = " at high watermark " + Names.number(highWatermark);
        for (QuorumRow row : rows) {
            Optional<VoterAnswer> answer = row.facts().map(QuorumRow.Facts::voters);
            String whose = answer.filter(its -> rows.size() > 1 || !its.branch().isMain())
                .map(its -> ", " + QuorumWords.whose(cluster, its.branch())).orElse("");
            page.line(0, 2, "Committed voters" + where + whose + ": "
                + answer.map(QuorumWords::answer).or(() -> asFormatted(table))
                    .orElse("unknown (no copy holds the records below it)"));
            answer.ifPresent(its -> appended(its, highWatermark, whose));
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
            page.line(0, 2, QuorumWords.noHighWatermark(table.cluster().cluster(), at.orElseThrow()));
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
        if (askedFor.then().isEmpty()) {
            // The first line has already named a stall that is ongoing.
            Stalls.of(cluster).stream().filter(stall -> !stall.isOngoing())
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
        if (details && askedFor.then().isEmpty() && Watermarks.at(cluster, asked).stream()
            .anyMatch(QuorumWords::isFinalButNotReached)) {
            page.line(0, 2, "These voters can no longer be lost, but no file shows that the high watermark reached "
                + Names.number(asked) + ".");
        }
        Stream<String> ofTime = askedFor.then().stream()
            .flatMap(then -> then.assumptions().stream())
            .map(one -> "the proof for that time assumes that " + ProofNames.of(one));
        Stream.concat(ofTime, Watermarks.at(cluster, asked).stream().flatMap(one -> QuorumWords.assumes(one, asked).stream()))
            .distinct()
            .forEach(clause -> page.line(0, 2, English.sentences(List.of(clause)) + "."));
        boolean onYourWord = cluster.branches().stream().flatMap(branch -> branch.proofs().stream())
            .anyMatch(proof -> proof.kind() == ProofKind.OPERATOR);
        if (onYourWord) {
            page.line(0, 2, "The proofs rely on the value that you gave with --high-watermark.");
        }
        List<String> straining = table.cluster().findings().stream().filter(finding -> finding.severity() == Severity.VIOLATION)
            .map(Finding::ruleId).filter(Strain::mayCome).distinct().toList();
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
