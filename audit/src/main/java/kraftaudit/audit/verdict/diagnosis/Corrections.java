package kraftaudit.audit.verdict.diagnosis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Subject;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Quorum;

/** Finds the later record that has put right what a finding is about. The finding stands, but its trouble is over. */
final class Corrections {
    private Corrections() {
    }

    /** The offset of that record; empty if the fault lasts when the log ends, or that is unknown. */
    static OptionalLong offset(Scene scene) {
        Finding finding = scene.finding();
        Optional<Branch> main = scene.cluster().flatMap(report -> report.cluster().main());
        if (main.isEmpty() || finding.where().offset().isEmpty()) {
            return OptionalLong.empty();
        }
        Optional<Step<?>> last = lastStep(finding.key(), main.get());
        if (last.isEmpty() || !last.get().known() || last.get().value().isEmpty()) {
            return OptionalLong.empty();
        }
        long offset = last.get().record().offset();
        // A finding that stands for several has only the offset of the first.
        boolean isSound = finding.is(RuleId.V01) && main.get().lastVoters().filter(set -> set.voters().size()
            == Math.min(set.ids().size(), set.voters().stream().map(Voter::directoryId).distinct().count())).isPresent();
        boolean allEarlier = isSound || scene.cluster().get().findings().stream().filter(other -> other.is(finding.key()))
            .filter(other -> other.count() > 1 || other.nodes().equals(finding.nodes()))
            .allMatch(other -> other.count() == 1 && other.where().offset().orElse(offset) < offset);
        return allEarlier ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    /** The voters that a node was formatted with only count until it has fetched the log, and a recovery ends once all follow. */
    static boolean isOutlived(Scene scene) {
        boolean isTransient = switch (scene.rule()) {
            case C12, V22 -> true;
            case E08, E12 -> precedesRecovery(scene);
            default -> false;
        };
        return isTransient
            && scene.cluster().flatMap(report -> Members.of(report.analysis()).quorum())
            .filter(Corrections::followsOneLeader).isPresent();
    }

    private static boolean followsOneLeader(Quorum quorum) {
        List<Integer> working = quorum.shownToWork();
        return quorum.phase() == Quorum.Phase.LED && quorum.missing().isEmpty()
            && working.size() >= Quorum.majorityOf(quorum.voters())
            && working.containsAll(quorum.voters(voter -> voter.disk() != Member.Disk.NOT_COPIED));
    }

    /** Kafka loads only the newest checkpoint, so wrong voters in an earlier one do no harm once that has the right ones. */
    static boolean isSupersededCheckpoint(Scene scene) {
        Finding finding = scene.finding();
        if (!finding.is(RuleId.C03) || scene.cluster().isEmpty() || finding.where().offset().isEmpty()) {
            return false;
        }
        CaptureHistory cluster = scene.cluster().get().cluster();
        Optional<CheckpointFacts> newest = cluster.copy(finding.where().copy()).stream()
            .flatMap(copy -> copy.checkpoints().stream()).max(Comparator.comparingLong(one -> one.id().endOffset()));
        if (newest.isEmpty() || cluster.main().isEmpty() || finding.count() > 1) {
            return false;
        }
        long end = newest.get().id().endOffset();
        return newest.get().usable() && end > finding.where().offset().getAsLong() + 1 && newest.get().voters().isPresent()
            && newest.get().voters().equals(cluster.main().get().state().voters().at(end).value());
    }

    /** A recovery has given a static quorum other voters than its last election had. */
    static boolean isReplacedByRecovery(Scene scene) {
        return scene.finding().is(RuleId.E08)
            && scene.cluster().filter(report -> Traces.awaitRecoveredQuorum(report.cluster())).isPresent();
    }

    /** A recovery restarts all voters with one log and one list, whatever an earlier leader has acted on. */
    private static boolean precedesRecovery(Scene scene) {
        long offset = scene.finding().where().offset().orElse(Long.MAX_VALUE);
        return scene.finding().count() == 1 && scene.cluster().stream().flatMap(report -> report.findings().stream())
            .anyMatch(other -> other.is(RuleId.V22) && other.where().offset().orElse(-1) > offset);
    }

    private static Optional<Step<?>> lastStep(RuleId rule, Branch main) {
        long end = main.held().endOffset();
        if (Subject.VOTER_ENTRIES.includes(rule)) {
            return Optional.of(main.state().voters().at(end));
        }
        return rule == RuleId.M10 ? Optional.of(main.state().clusterId().at(end)) : Optional.empty();
    }
}
