package kraftaudit.audit.compliance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.English;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.StoppedAnswer;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.quorum.HistoryCoverage;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Facts;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.audit.words.Names;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.cluster.TextLogs;

/** The controls about the quorum's history, as far as the rules do not decide them. */
final class VoterControls {
    static final String NO_RECORDS = "The copies contain no metadata records from this period.";
    private static final String IN_PART = " Part of the period is not covered.";

    private final QuorumTable table;
    private final CaptureHistory cluster;
    private final HistoryCoverage coverage;

    VoterControls(QuorumTable table) {
        this.table = table;
        cluster = table.cluster().cluster();
        coverage = table.coverage();
    }

    /** A pass for the part that was examined is no pass for the period. */
    static Judgement passIfCovered(HistoryCoverage coverage, String details) {
        return coverage.isComplete() ? Judgement.pass(details) : Judgement.incomplete(details + IN_PART);
    }

    Judgement oneHistory() {
        Optional<Split> split = Split.all(cluster).stream().findFirst();
        if (split.isPresent()) {
            return Judgement.fail(split.get().sentence() + " Both sides committed different records from offset "
                + Names.number(split.get().offset()) + " on.");
        }
        if (coverage.examined().isEmpty()) {
            return Judgement.incomplete(NO_RECORDS);
        }
        Optional<Branch> rival = cluster.branches().stream().skip(1).filter(this::mayHaveCommitted).findFirst();
        if (rival.isPresent()) {
            return Judgement.incomplete("The log of " + Names.some(rival.get().holders().stream())
                + " has records that the others lack, and the copies do not show whether they were committed.");
        }
        Optional<CopiedVoters> copied = CopiedVoters.of(table);
        if (copied.isEmpty()) {
            return Judgement.incomplete("The voters are unknown, so it is unknown whether a majority of them was copied.");
        }
        if (!copied.get().areMajority()) {
            return Judgement.incomplete(copied.get().shortage());
        }
        return passIfCovered(coverage, copied.get().agreement())
            .shownBy("the logs of " + Names.some(cluster.main().orElseThrow().copies().stream()));
    }

    /** Records that the committed log excludes are lost, unless a second quorum or an emptied voter may have committed them. */
    private boolean mayHaveCommitted(Branch other) {
        Branch main = cluster.main().orElseThrow();
        long last = other.held().endOffset() - 1;
        return other.held().lastEpoch().stream()
            .anyMatch(epoch -> main.excludes(last, epoch) && cluster.status(last, epoch) != Status.LOST);
    }

    Judgement votersKnown() {
        if (coverage.examined().isEmpty()) {
            return Judgement.incomplete(NO_RECORDS);
        }
        if (cluster.provenEnd() == 0) {
            return Judgement.incomplete("The copies do not prove that any metadata record was committed." + stoppedHint());
        }
        for (QuorumRow row : coverage.examined()) {
            Facts facts = row.facts().orElseThrow();
            String since = "From high watermark " + Names.number(row.first().orElseThrow()) + When.text(" at ", row.from());
            if (facts.voters().disputed()) {
                return Judgement.incomplete("From high watermark " + Names.number(row.first().orElseThrow())
                    + " on, there are two histories.");
            }
            if (!facts.nodesAreKnown() && !facts.voters().bootstrap()) {
                String why = facts.voters().ids().map(ids -> "nothing proves that the voters " + English.list(ids)
                    + " were committed").orElse("the voters are unknown, because " + facts.voters().span().why());
                return Judgement.incomplete(since + ", " + why + "." + hint(facts.voters()));
            }
        }
        List<VoterAnswer> answers = coverage.examined().stream().map(row -> row.facts().orElseThrow().voters()).toList();
        VoterAnswer last = answers.get(answers.size() - 1);
        boolean constant = answers.stream().allMatch(answer -> answer.bootstrap() || answer.ids().equals(last.ids()));
        String settings = answers.stream().anyMatch(VoterAnswer::assumed)
            ? " Where no copy holds an election, these static voters come from the nodes' settings." : "";
        return passIfCovered(coverage, "The voters were " + QuorumWords.voters(last.span())
            + (constant ? "." : " at the end.") + settings)
            .shownBy(QuorumWords.provenUpTo(cluster.main().orElseThrow()));
    }

    private String hint(VoterAnswer open) {
        if (open.ids().isPresent()) {
            return stoppedHint();
        }
        return open.span().source() == VoterSource.STATIC ? " If you know them, give them with --static-voters." : "";
    }

    private String stoppedHint() {
        return StoppedAnswer.of(cluster).isPresent() ? " If every node was stopped when it was copied, add --stopped." : "";
    }

    Judgement changesCompleted() {
        Reconfigurations all = Reconfigurations.of(table.cluster().analysis());
        List<Reconfiguration> lost = withOutcome(Reconfiguration.Outcome.LOST);
        List<Reconfiguration> abandoned = lost.stream().filter(change -> all.outcomeOfRetry(change).isEmpty()).toList();
        if (!abandoned.isEmpty()) {
            Reconfiguration last = abandoned.get(abandoned.size() - 1);
            String others = abandoned.size() == 1 ? ""
                : " The same goes for " + Names.count(abandoned.size() - 1, "other change") + ".";
            return Judgement.fail("A voter change was lost, and the copies show no successful retry: " + describe(last) + "."
                + others).shownBy(last.reason() + "; " + last.evidence());
        }
        if (coverage.examined().isEmpty()) {
            return Judgement.incomplete(NO_RECORDS);
        }
        // A text log can reach further back than the period.
        long first = coverage.examined().get(0).first().orElseThrow();
        Stream<Reconfiguration> retried = lost.stream()
            .filter(change -> all.outcomeOfRetry(change).orElseThrow() == Reconfiguration.Outcome.UNDECIDED);
        Optional<Reconfiguration> open = Stream.concat(withOutcome(Reconfiguration.Outcome.UNDECIDED).stream()
            .filter(change -> change.offset().orElseThrow() + 1 >= first), retried).findFirst();
        if (open.isPresent()) {
            return Judgement.incomplete("The copies do not show whether a voter change was completed: " + describe(open.get())
                + "." + stoppedHint()).shownBy(open.get().evidence());
        }
        List<String> unread = table.cluster().textLogs().files().stream().filter(file -> file.failure().isPresent())
            .map(TextLogs.FileRead::name).toList();
        if (!unread.isEmpty()) {
            return Judgement.incomplete("A lost change may not show, because " + Names.some(unread.stream())
                + " could not be read to the end.");
        }
        String retries = lost.isEmpty() ? "" : " Each lost change was repeated successfully.";
        Judgement counted = passIfCovered(coverage, QuorumWords.outcomes(table.changes()) + retries);
        return new Judgement(counted.result(), counted.details() + table.blindSpot().map(note -> " " + note).orElse(""),
            table.changes().isEmpty() ? "" : "the history of the quorum has the evidence for each change");
    }

    private List<Reconfiguration> withOutcome(Reconfiguration.Outcome outcome) {
        return table.changes().stream().filter(change -> change.outcome() == outcome).toList();
    }

    static String describe(Reconfiguration change) {
        return change.summary() + When.text(" at ", change.timestamp().orElse(-1));
    }
}
