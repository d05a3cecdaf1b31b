package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.English;
import kraftaudit.audit.Family;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Severity;
import kraftaudit.audit.start.Joint;
import kraftaudit.audit.words.CoverageWords;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;

/**
 * The first line: the top of one ranked list of {@link Concern}s, or that all is well. What was not read or examined is always
 * named.
 *
 * @param changes the changes of the voters that the text names
 */
record Headline(String text, List<Transition> changes) {
    /** The rule about nodes that can split the quorum unless they are restarted. */
    static final String MISSED_VOTERS = "V23";

    static Headline of(AuditReport report, List<ClusterAnswers> answers) {
        List<Finding> read = report.findings().stream().filter(finding -> !Unread.isOne(finding)
            && finding.rule().family() != Family.H).toList();
        List<Concern> concerns = concerns(report, read, answers);
        List<String> sentences = new ArrayList<>();
        Unread.sentence(report.findings()).ifPresent(sentences::add);
        boolean faulty = read.stream().anyMatch(finding -> finding.severity() != Severity.NOTE);
        Optional<Transition> open = answers.stream().flatMap(a -> a.lastChange().change().stream())
            .filter(c -> c.status() == Status.UNPROVEN).findFirst();
        if (answers.size() > 1 && !faulty && (!concerns.isEmpty() || open.isPresent())) {
            sentences.add("These are copies of " + answers.size() + " clusters.");
        }
        List<Transition> changes = new ArrayList<>();
        for (Concern concern : told(concerns)) {
            sentences.add(concern.words().get());
            concern.change().ifPresent(changes::add);
        }
        if (!faulty) {
            open.ifPresent(changes::add);
            remarks(report, read, answers, concerns.stream().allMatch(concern -> concern.level() == Concern.Level.ACT_NOW), open,
                sentences);
        }
        answers.stream().flatMap(cluster -> CoverageWords.sentence(cluster.overview().coverage()).stream()).distinct()
            .forEach(sentences::add);
        return new Headline(String.join(" ", sentences), changes);
    }

    /** What matters most first. */
    private static List<Concern> concerns(AuditReport report, List<Finding> findings, List<ClusterAnswers> answers) {
        List<Concern> concerns = new ArrayList<>();
        Reformatted.among(report.clusters().stream().map(ClusterReport::cluster).toList())
            .forEach(reformatted -> concerns.add(new Concern(Concern.Level.ACT_NOW, reformatted::advice)));
        report.clusters().stream().flatMap(cluster -> Joint.of(cluster.analysis()).stream()).findFirst()
            .ifPresent(joint -> concerns.add(new Concern(Concern.Level.ACT_NOW, joint::advice)));
        if (!concerns.isEmpty()) {
            // All else follows from the two histories.
            return concerns;
        }
        answers.forEach(cluster -> concerns.addAll(Concern.of(cluster.overview().start())));
        restart(findings).ifPresent(concerns::add);
        found(findings, Severity.VIOLATION, "violation", Concern.Level.LOST)
            .ifPresent(concerns::add);
        for (int i = 0; i < answers.size(); i++) {
            CaptureHistory cluster = report.clusters().get(i).cluster();
            answers.get(i).lastChange().change().filter(change -> change.status() == Status.LOST)
                .ifPresent(change -> concerns.add(new Concern(Concern.Level.LOST, () -> lost(cluster, change),
                    Optional.of(change))));
        }
        found(findings, Severity.IRREGULAR, "irregularity", Concern.Level.AT_RISK).ifPresent(concerns::add);
        answers.forEach(cluster -> cluster.overview().incidents()
            .forEach(incident -> concerns.add(Concern.of(incident, cluster.overview()))));
        concerns.sort(Comparator.comparing(Concern::level));
        return concerns;
    }

    /** All that needs action now, the first of the rest, and after a loss also what is down. */
    private static List<Concern> told(List<Concern> ranked) {
        List<Concern> told = new ArrayList<>();
        for (Concern concern : ranked) {
            Concern.Level last = told.isEmpty() ? Concern.Level.ACT_NOW : told.get(told.size() - 1).level();
            if (last == Concern.Level.ACT_NOW || last == Concern.Level.LOST && concern.level() == Concern.Level.DOWN) {
                told.add(concern);
            }
        }
        return told;
    }

    private static Optional<Concern> restart(List<Finding> findings) {
        List<String> nodes = copies(findings.stream().filter(found -> found.ruleId().equals(MISSED_VOTERS)));
        return nodes.isEmpty() ? Optional.empty() : Optional.of(new Concern(Concern.Level.ACT_NOW, () -> "Restart "
            + English.and(nodes) + (nodes.size() == 1 ? " once it has" : " once they have")
            + " caught up, or a missed voter change can split the quorum."));
    }

    /** Only notes, since records can have been written while a node was copied. But no clean bill either. */
    private static String cut(List<Finding> findings, Optional<Leader> later) {
        List<String> nodes = copies(findings.stream().filter(Unread::isLogEnd));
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

    /**
     * Adds what limits a report without faults.
     *
     * @param calm whether there was no incident either
     */
    private static void remarks(AuditReport report, List<Finding> findings, List<ClusterAnswers> answers, boolean calm,
        Optional<Transition> open, List<String> sentences) {
        boolean few = false;
        Optional<Leader> later = Optional.empty();
        for (ClusterReport cluster : report.clusters()) {
            Recovery recovery = Recovering.recovery(cluster.cluster());
            few |= lacksMajority(recovery);
            later = later.or(() -> BeyondCopies.leader(cluster.cluster(), recovery));
        }
        String cut = cut(findings, later) + (findings.stream().anyMatch(found -> found.ruleId().equals("R07"))
            ? "It is undecided whether the voters lost records, or were copied before an observer. " : "");
        if (!cut.isEmpty()) {
            sentences.add(cut.strip());
        }
        boolean clear = answers.stream().allMatch(one -> one.overview().coverage().isComplete() && !one.partitionLeaders()
            .isMissing());
        String good = !clear ? "No incident was found" : !sentences.isEmpty() ? "Nothing else is wrong"
            : few && open.isPresent() ? "No rule is broken" : "Nothing is wrong";
        open.ifPresent(change -> sentences.add((calm ? good + ", but it" : "It") + undecided(change)));
        if (calm && open.isEmpty()) {
            sentences.add(fine(good, report, answers));
        }
        if (few) {
            sentences.add(answers.size() > 1 ? "Not every cluster has a majority of its voters here."
                : "No majority of the voters was copied.");
        }
    }

    /** The root cause among the findings of a severity. */
    private static Optional<Concern> found(List<Finding> findings, Severity severity, String name, Concern.Level level) {
        // The problems of nodes are concerns of their own, and stand for what they explain.
        Set<String> ofNodes = findings.stream().filter(f -> f.rule().family() == Family.N).map(Finding::ruleId)
            .collect(Collectors.toSet());
        List<Finding> all = findings.stream().filter(f -> f.severity() == severity && !ofNodes.contains(f.ruleId())
            && Collections.disjoint(ofNodes, f.rule().explainedBy())).toList();
        return all.stream().findFirst().map(root -> new Concern(level, () -> {
            FindingLine first = FindingLine.of(List.of(root)).get(0);
            long more = all.stream().mapToLong(Finding::count).sum() - 1;
            String where = root.subject().isEmpty() && root.where().offset().isEmpty() && !first.where().isEmpty() ? first.where()
                + " " : "";
            return English.sentences(List.of(name)) + ": " + where + first.what() + (more == 0 ? "" : " (and "
                + English.count(more, "more " + name) + ")") + ".";
        }));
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

    private static String undecided(Transition change) {
        return " is undecided whether the last voter change (" + LastChange.what(change) + ", offset "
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
        return good + captured + voters + ", " + (proven == end ? "everything up to offset " + end + " is proven"
            : "proven up to offset " + proven + " of " + end)
            + Overview.period(answers.get(0).overview().coverage()).map(period -> ". The log covers " + period).orElse("") + ".";
    }
}
