package kraftaudit.audit.answers;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.English;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Severity;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;

/**
 * The sentence about what matters most: a broken promise, a lost change, something odd, something undecided, or that all is well.
 */
final class Headline {
    private static final String SOUND_QUORUM = "The quorum shows no fault";
    /** The rule about nodes that can split the quorum unless they are restarted. */
    static final String MISSED_VOTERS = "V23";

    private Headline() {
    }

    static String of(AuditReport report, List<ClusterAnswers> answers) {
        List<Finding> read = report.findings().stream().filter(finding -> !Unread.isOne(finding)).toList();
        String first = Unread.sentence(report.findings()).map(unread -> unread + " ").orElse("") + restart(read);
        return first + event(report, read, answers, !first.isEmpty());
    }

    private static String restart(List<Finding> findings) {
        List<String> nodes = copies(findings.stream().filter(found -> found.ruleId().equals(MISSED_VOTERS)));
        return nodes.isEmpty() ? "" : "Restart " + English.and(nodes) + (nodes.size() == 1 ? " once it has" : " once they have")
            + " caught up, or a missed voter change can split the quorum. ";
    }

    /** Only notes, since records can have been written while a node was copied. But no clean bill either. */
    private static String cut(List<Finding> findings, Optional<Leader> later) {
        List<String> nodes = copies(findings.stream()
            .filter(found -> found.ruleId().equals("F14") && found.subject().equals(Unread.LOG_END)));
        return switch (nodes.size()) {
            case 0 -> later.map(leader -> "Node " + leader.id() + " led epoch " + leader.epoch()
                + ", and no copy has its records. ").orElse("");
            case 1 -> "The log of " + nodes.get(0) + " lacks its last records. ";
            default -> "The logs of " + English.and(nodes) + " lack their last records. ";
        };
    }

    private static List<String> copies(Stream<Finding> findings) {
        return findings.map(found -> found.where().copy()).distinct().toList();
    }

    /** @param more whether something wrong was told already */
    private static String event(AuditReport report, List<Finding> findings, List<ClusterAnswers> answers, boolean more) {
        Optional<Severity> worst = findings.stream().map(Finding::severity).min(Severity::compareTo);
        if (worst.equals(Optional.of(Severity.VIOLATION))) {
            return found(findings, Severity.VIOLATION, "violation");
        }
        for (ClusterReport cluster : report.clusters()) {
            Optional<Transition> lost = LastChange.of(cluster.cluster()).change()
                .filter(change -> change.status() == Status.LOST);
            if (lost.isPresent()) {
                return lost(cluster.cluster(), lost.get());
            }
        }
        if (worst.equals(Optional.of(Severity.IRREGULAR))) {
            return found(findings, Severity.IRREGULAR, "irregularity");
        }
        Optional<Transition> open = answers.stream().flatMap(a -> a.lastChange().change().stream())
            .filter(c -> c.status() == Status.UNPROVEN).findFirst();
        // Without a leader clients stand still, though every rule holds.
        Optional<String> outage = answers.stream().map(ClusterAnswers::partitionLeaders).filter(PartitionLeaders::isMissing)
            .map(leaders -> English.sentences(List.of(leaders.reason().split("; ")))).findFirst();
        boolean few = false;
        Optional<Leader> later = Optional.empty();
        for (ClusterReport cluster : report.clusters()) {
            Recovery recovery = Recovering.recovery(cluster.cluster());
            few |= lacksMajority(recovery);
            later = later.or(() -> BeyondCopies.leader(cluster.cluster(), recovery));
        }
        String cut = cut(findings, later) + (findings.stream().anyMatch(found -> found.ruleId().equals("R07"))
            ? "It is undecided whether the voters lost records, or were copied before an observer. " : "");
        String quorum = outage.isPresent() ? SOUND_QUORUM : more || !cut.isEmpty() ? "Nothing else is wrong"
            : few && open.isPresent() ? "No rule is broken" : "Nothing is wrong";
        return (answers.size() > 1 && (outage.isPresent() || open.isPresent()) ? "These are copies of " + answers.size()
            + " clusters. " : "") + cut + outage.map(times -> times + ". ").orElse("")
            + open.map(change -> undecided(quorum, change)).orElseGet(() -> fine(quorum, report, answers))
            + (!few ? "" : answers.size() > 1 ? " Not every cluster has a majority of its voters here."
            : " No majority of the voters was copied.");
    }

    private static String found(List<Finding> findings, Severity severity, String name) {
        List<FindingLine> all = FindingLine.of(findings.stream().filter(f -> f.severity() == severity).toList());
        FindingLine first = all.get(0);
        long count = all.stream().mapToLong(FindingLine::count).sum();
        String where = first.what().startsWith("could not") && !first.where().isEmpty() ? first.where() + " " : "";
        return English.count(count, name) + (count == 1 ? ": " : ", first of them: ") + where + first.what() + ".";
    }

    private static String lost(CaptureHistory history, Transition change) {
        OptionalInt next = history.main().map(main -> nextLeader(history, main, change.appended().epoch()))
            .orElse(OptionalInt.empty());
        return "The voter change at offset " + change.offset() + " (" + LastChange.what(change) + ") was lost: " + written(change)
            + (next.isPresent() ? ", and leader " + next.getAsInt() + " took over without it."
            : ", and the quorum went on without it.");
    }

    private static OptionalInt nextLeader(CaptureHistory history, Branch main, int epoch) {
        return Leader.all(history, main).entrySet().stream().filter(e -> e.getKey() > epoch && e.getValue().offset().isPresent())
            .min(Map.Entry.comparingByKey()).map(e -> OptionalInt.of(e.getValue().id())).orElse(OptionalInt.empty());
    }

    private static String undecided(String good, Transition change) {
        return good + ", but it is undecided whether the last voter change (" + LastChange.what(change) + ", offset "
            + change.offset() + ") was committed: " + written(change) + ".";
    }

    /** By whom and when. */
    private static String written(Transition change) {
        return (change.leader().isPresent() ? "leader " + change.leader().getAsInt() : "a leader") + " wrote it"
            + When.text(" at ", change.appended().timestamp());
    }

    private static boolean lacksMajority(Recovery recovery) {
        return recovery.lastProven().flatMap(VoterSpan::voters).isPresent() && !recovery.majorityHere();
    }

    private static String fine(String word, AuditReport report, List<ClusterAnswers> answers) {
        long notes = report.count(Severity.NOTE);
        String good = word + (notes == 0 ? "" : " (" + English.count(notes, "note") + ")") + ": ";
        String captured = English.count(report.copies(), "copy") + " of " + English.count(answers.size(), "cluster");
        if (answers.size() != 1) {
            return good + captured + ".";
        }
        CaptureHistory cluster = report.clusters().get(0).cluster();
        long end = cluster.main().map(main -> main.held().endOffset()).orElse(0L);
        long proven = Math.min(end, cluster.main().map(Branch::provenEnd).orElse(0L));
        String voters = answers.get(0).committedVoters().ids().isEmpty() ? ""
            : ", voters " + answers.get(0).committedVoters().answer();
        if (proven == 0) {
            return "No rule is broken, but nothing in " + captured + " is proven committed.";
        }
        if (word.equals(SOUND_QUORUM)) {
            // The outage is the news.
            return word + (proven == end ? "" : " up to offset " + proven + " of " + end)
                + (notes == 0 ? "." : " (" + English.count(notes, "note") + ").");
        }
        return good + captured + voters + ", " + (proven == end ? "everything up to offset " + end + " is proven."
            : "proven up to offset " + proven + " of " + end + ".");
    }
}
