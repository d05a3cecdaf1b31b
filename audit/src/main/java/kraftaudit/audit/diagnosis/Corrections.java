package kraftaudit.audit.diagnosis;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.audit.Finding;
import kraftaudit.audit.members.Members;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.members.Quorum;

/** Finds the later record that has put right what a finding is about. The finding stands, but its trouble is over. */
final class Corrections {
    /** Each list of voters replaces the one before, and these rules judge every list by itself. */
    private static final Set<String> OF_VOTER_LISTS = Set.of("V01", "V11", "V12", "V13");

    private Corrections() {
    }

    /** The offset of that record; empty if the fault lasts when the log ends, or that is unknown. */
    static OptionalLong offset(Scene scene) {
        Finding finding = scene.finding();
        Optional<Branch> main = scene.cluster().flatMap(report -> report.cluster().main());
        if (main.isEmpty() || finding.where().offset().isEmpty()) {
            return OptionalLong.empty();
        }
        Optional<Step<?>> last = lastStep(finding.ruleId(), main.get());
        if (last.isEmpty() || !last.get().known() || last.get().value().isEmpty()) {
            return OptionalLong.empty();
        }
        long offset = last.get().record().offset();
        // A finding that stands for several has only the offset of the first.
        boolean isSound = finding.ruleId().equals("V01") && main.get().lastVoters().filter(set -> set.voters().size()
            == Math.min(set.ids().size(), set.voters().stream().map(Voter::directoryId).distinct().count())).isPresent();
        boolean allEarlier = isSound || scene.cluster().get().findings().stream().filter(other -> other.ruleId()
            .equals(finding.ruleId()))
            .filter(other -> other.count() > 1 || other.nodes().equals(finding.nodes()))
            .allMatch(other -> other.count() == 1 && other.where().offset().orElse(offset) < offset);
        return allEarlier ? OptionalLong.of(offset) : OptionalLong.empty();
    }

    /** The voters that a node was formatted with only count until it has fetched the log, and a recovery ends once all follow. */
    static boolean isOutlived(Scene scene) {
        String rule = scene.finding().ruleId();
        return (Set.of("C12", "V22").contains(rule) || Set.of("E08", "E12").contains(rule) && precedesRecovery(scene))
            && scene.cluster().flatMap(report -> Members.of(report.analysis()).quorum())
            .filter(quorum -> quorum.phase() == Quorum.Phase.LED && quorum.working().equals(quorum.voters())).isPresent();
    }

    /** A recovery restarts all voters with one log and one list, whatever an earlier leader has acted on. */
    private static boolean precedesRecovery(Scene scene) {
        long offset = scene.finding().where().offset().orElse(Long.MAX_VALUE);
        return scene.finding().count() == 1 && scene.cluster().stream().flatMap(report -> report.findings().stream())
            .anyMatch(other -> other.ruleId().equals("V22") && other.where().offset().orElse(-1) > offset);
    }

    private static Optional<Step<?>> lastStep(String rule, Branch main) {
        long end = main.held().endOffset();
        if (OF_VOTER_LISTS.contains(rule)) {
            return Optional.of(main.state().voters().at(end));
        }
        return rule.equals("M10") ? Optional.of(main.state().clusterId().at(end)) : Optional.empty();
    }
}
