package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.RootCause.Shared;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.repair.RepairActions;
import kraftaudit.audit.repair.Traces;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.nodes.QuorumAtEnd;

/** What to do about voters whose log directories are here without a metadata log. */
final class VotersWithoutLog {

    private VotersWithoutLog() {
    }

    /** Empty where the copies do not show enough to say more than the rule's page does. */
    static List<Assessment> assess(Analysis analysis, int node) {
        QuorumAtEnd quorum = QuorumSigns.atEnd(analysis);
        List<Integer> empty = quorum.voters().stream().filter(id -> QuorumSigns.hasNoLog(analysis, id)).toList();
        if (!empty.contains(node)) {
            return List.of();
        }
        if (!Traces.ofUnfinishedRecovery(analysis).isEmpty()) {
            return List.of(Assessment.of(Urgency.ACT_NOW, Shared.BEGUN_RECOVERY, "").as(Assessment.Role.DETAIL));
        }
        if (!quorum.worksWithout(empty)) {
            return List.of(majorityLost(analysis, quorum, empty));
        }
        return quorum.worksWithout(quorum.forgetful()) ? List.of(startLast(analysis, quorum, empty)) : List.of();
    }

    private static String lack(Analysis analysis, List<Integer> empty) {
        return Nodes.of(analysis).name(empty) + Names.verb(empty.size(), "has", "have") + " no metadata log";
    }

    private static Assessment majorityLost(Analysis analysis, QuorumAtEnd quorum, List<Integer> empty) {
        return Assessment.of(Urgency.ACT_NOW, VotersWithoutLog.class, "Do not start any node: " + lack(analysis, empty)
            + ", so the quorum has lost its majority.").as(Assessment.Role.CAUSE_OF_ALL).about(empty)
            .because("Voters with empty logs can elect a leader that has no record of any topic. The brokers would then abandon "
                + "their partition folders.")
            .needs(Action.of(Action.Type.HOLD, "Do not start any node that is down, and do not format any node."))
            .needs(Action.of(Action.Type.CHECK, empty, "Look for the folder __cluster_metadata-0 in log.dirs and in "
                + "metadata.log.dir. If you find it, repeat the audit with those files included."))
            .needs(RepairActions.recovery(analysis, quorum.voters(),
                "If that folder is gone, recover the quorum from the remaining metadata."));
    }

    /** A leader that the other voters elect without it has every committed record. */
    private static Assessment startLast(Analysis analysis, QuorumAtEnd quorum, List<Integer> empty) {
        List<Integer> others = quorum.voters().stream().filter(id -> !quorum.forgetful().contains(id)).toList();
        List<Action> rejoin = empty.stream().flatMap(id -> replaceVoter(analysis, id).stream()).toList();
        return Assessment.of(Urgency.AT_RISK, VotersWithoutLog.class, IncidentWords.sentence(lack(analysis, empty)
            + ": it was not copied, or the disk was emptied")).about(empty)
            .because("A voter with an empty log can help to elect a leader that lacks committed records. It is safe to start "
                + "once the other voters have elected one.")
            .needs(Action.start(others)).needs(Action.WAIT_FOR_LEADER)
            .needs(Action.of(Action.Type.START_LAST, quorum.forgetful(), "")).needs(rejoin);
    }

    /** A dynamic quorum knows a voter by its directory id, and takes a node with a new disk for an observer. */
    private static Optional<Action> replaceVoter(Analysis analysis, int node) {
        String name = Nodes.of(analysis).name(List.of(node));
        List<DirectoryId> disks = analysis.nodes().stream().filter(copy -> copy.id() == node).flatMap(copy -> copy.disks()
            .stream())
            .flatMap(disk -> disk.id().stream()).toList();
        return analysis.cluster().main().flatMap(main -> main.state().voters().at(main.held().endOffset()).value()).stream()
            .flatMap(set -> set.voters().stream())
            .filter(voter -> voter.id() == node && !voter.directoryId().isReserved() && !disks.contains(voter.directoryId()))
            .findFirst().map(voter -> Action.of(Action.Type.ADMINISTER, "Remove the old directory id of " + name
                + " from the voters with `kafka-metadata-quorum.sh remove-controller --controller-id " + node
                + " --controller-directory-id="
                + voter.directoryId() + "`. Then run the same tool with add-controller on " + name + "."));
    }
}
