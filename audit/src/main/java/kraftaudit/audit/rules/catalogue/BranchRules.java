package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.captureRule;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.TwoHistories;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.Joint;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.traces.StrayElection;

/** R: across copies. */
final class BranchRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.R01, "No two copies have committed records that contradict each other", VIOLATION,
        Set.of(Need.SEVERAL_COPIES, Need.LOG), BranchRules::noConflict),
        rule(RuleId.R02, "The copies of a cluster do not diverge", NOTE, Set.of(Need.SEVERAL_COPIES, Need.LOG),
            BranchRules::noDivergence),
        captureRule(RuleId.R03, "One cluster id means one history", VIOLATION, Set.of(), BranchRules::oneHistory));

    private BranchRules() {
    }

    private static void noConflict(ClusterInput input, Verdict verdict) {
        verdict.examined(input.cluster().branches().size());
        for (Split split : Split.all(input.cluster())) {
            Branch branch = split.other().branch();
            String cause = input.cluster().branches().stream().flatMap(b -> MinorityLeader.all(b.state()).stream())
                .filter(m -> m.at().event().at().offset() >= split.offset())
                .findFirst().map(m -> "; the cause (E12): " + m.sentence()).orElse("");
            String sides = Split.succession(input.analysis()).map(event -> "the logs before and after " + BreakWords.name(event))
                .orElse("the quorum split: two quorums");
            verdict.broken(VIOLATION, fork(branch), "copies " + String.join(", ", branch.holders()),
                "one committed record at each offset",
                sides + " committed different records from offset " + split.offset() + " on" + cause,
                List.of(LostBranches.split(input.analysis(), split)));
        }
    }

    private static void noDivergence(ClusterInput input, Verdict verdict) {
        CaptureHistory cluster = input.cluster();
        verdict.examined(cluster.copies().size());
        for (Branch branch : cluster.branches()) {
            if (cluster.branches().stream().allMatch(other -> other.held().divergence(branch.held()).isEmpty())) {
                // They have no common offset, so nothing shows that they diverge.
                continue;
            }
            boolean reported = Split.of(cluster, branch).isPresent();
            if (!branch.isMain() && !reported) {
                long fork = branch.forkOffset().getAsLong();
                long length = branch.held().endOffset() - fork;
                boolean lost = branch.held().epochAt(fork).isPresent()
                    && cluster.status(fork, branch.held().epochAt(fork).getAsInt()) == kraftaudit.replay.Status.LOST;
                verdict.broken(NOTE, fork(branch), String.join(", ", branch.holders()), "",
                    (branch.holders().size() == 1 ? "diverges" : "diverge") + " from the others at offset " + fork + "; " + length
                    + (length == 1 ? " record" : " records")
                        + (lost ? " that the quorum lost" : " on a branch of their own"),
                    LostBranches.diverged(input.analysis(), branch));
            }
        }
    }

    private static Where fork(Branch branch) {
        long fork = branch.forkOffset().getAsLong();
        for (LogState.Sourced sourced : branch.state().events()) {
            if (sourced.event().at().offset() == fork) {
                return Where.event(sourced);
            }
        }
        Where where = Where.copy(branch.holders().isEmpty() ? "" : branch.holders().get(0)).atOffset(fork);
        return branch.held().epochAt(fork).isPresent() ? where.inEpoch(branch.held().epochAt(fork).getAsInt()) : where;
    }

    private static void oneHistory(CaptureInput input, Verdict verdict) {
        SortedMap<String, List<CaptureHistory>> byId = new TreeMap<>();
        input.clusters().forEach(c -> c.clusterIds().forEach(id -> byId.computeIfAbsent(id, i -> new ArrayList<>()).add(c)));
        byId.forEach((id, clusters) -> {
            verdict.examined();
            List<Joint> joints = clusters.stream().flatMap(cluster -> Joint.of(input.analysis(cluster)).stream()).toList();
            joints.forEach(joint -> verdict.broken(joint.hasOldMetadata() ? VIOLATION : NOTE,
                Where.copy(joint.copy().id().name()).atOffset(joint.offset()), "cluster id " + id, "one history", joint.words(),
                List.of(assess(input, joint))));
            clusters.stream().flatMap(cluster -> cluster.copies().stream()).filter(StrayElection::isIn)
                .forEach(copy -> verdict.broken(NOTE, Where.copy(copy.id().name()).atOffset(0), "cluster id " + id, "one history",
                    "the log of " + copy.id().name() + " begins with the election of another leader",
                    List.of(ownElection(copy, 1))));
            clusters.stream().filter(cluster -> joints.isEmpty() && cluster.clusterIds().get(0).equals(id))
                .forEach(cluster -> BreakFindings.report(input.analysis(cluster), verdict));
            if (clusters.size() > 1 && joints.isEmpty()) {
                verdict.broken(VIOLATION, Where.nowhere(), "cluster id " + id, "one history",
                    clusters.size() + " histories that share no record: "
                        + String.join(" versus ", clusters.stream().map(BranchRules::labels).toList()),
                    wiped(input.analysis(clusters.get(0))).stream().toList());
            }
        });
    }

    private static Optional<Assessment> wiped(Analysis analysis) {
        return TwoHistories.ofOvertaken(analysis).or(() -> undecided(analysis));
    }

    private static Optional<Assessment> undecided(Analysis analysis) {
        return SecondLogs.family(analysis).flatMap(one -> one.quorum().replacedBy().stream()).findFirst()
            .map(wipe -> BreakFindings.about(wipe, Urgency.AT_RISK)
            .because(BreakFindings.stillHeld(wipe))
            .needs(Action.of(Action.Type.HOLD, "Do not start any node, and do not restart any broker: a new quorum overwrites "
                + "the old metadata on the brokers."))
            .needs(Action.of(Action.Type.CHECK, "Decide which log to keep. This command shows what each one has, and how to "
                + "recover from it.").tool("compare", "")));
    }

    private static Assessment ownElection(CopyHistory copy, long sameFrom) {
        return Assessment.of(Urgency.OVER, RootCause.own(BranchRules.class, copy.id()), "The metadata log of " + copy.id().name()
                + " begins with an election of its own, and is the same as the others from offset " + sameFrom + " on.")
            .because("It had no metadata before that offset, so nothing was overwritten.");
    }

    private static Assessment assess(CaptureInput input, Joint joint) {
        if (!joint.hasOldMetadata()) {
            return ownElection(joint.copy(), joint.offset());
        }
        List<Integer> voters = QuorumSigns.atEnd(input.analysis(joint.second())).voters();
        List<Integer> controllers = joint.second().copies().stream().flatMap(copy -> copy.id().nodeId().stream().boxed())
            .filter(id -> voters.isEmpty() || voters.contains(id)).toList();
        String old = Recovering.recovery(joint.first()).recommended().orElse(joint.copy().id().name());
        return new TwoHistories(input.analysis(joint.first()), input.analysis(joint.second()))
            .assess("Stop the new controllers now: their metadata log is overwriting the old one.", controllers, old)
            .because(English.sentences(List.of(joint.words())) + ".");
    }

    /** The folders of a cluster's copies. */
    static String labels(CaptureHistory cluster) {
        return String.join(", ", cluster.copies().stream().map(r -> r.id().label()).toList());
    }
}
