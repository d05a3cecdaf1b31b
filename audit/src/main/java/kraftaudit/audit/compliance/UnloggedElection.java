package kraftaudit.audit.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Leader;
import kraftaudit.audit.answers.Reconfigurations;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.quorum.Extent;
import kraftaudit.audit.quorum.Extents;
import kraftaudit.audit.reconfiguration.BlindSpot;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.nodes.Interval;

/**
 * An election in a dynamic quorum that the text logs do not cover. A change that the previous leader had not committed is lost
 * there, and once its record is truncated, only that leader's server.log shows it.
 *
 * @param nodes  those whose server.log is missing for that time
 * @param extent as far as a change that was lost there would count
 */
record UnloggedElection(RecordAt at, List<Integer> nodes, Extent extent) {
    static List<UnloggedElection> all(Analysis analysis, Extents log) throws IOException {
        List<UnloggedElection> all = new ArrayList<>();
        if (analysis.cluster().main().isEmpty()) {
            return all;
        }
        Branch main = analysis.cluster().main().get();
        Map<Integer, Leader> leaders = Leader.all(analysis.cluster(), main);
        List<BlindSpot> spots = Reconfigurations.of(analysis).blindSpots();
        for (Event.LeaderChange election : main.state().events().only(Event.LeaderChange.class).toList()) {
            RecordAt at = election.at();
            if (at.offset() == 0 || main.state().kraftVersion().at(at.offset() - 1).value().orElse(0) == 0) {
                continue;
            }
            // Any voter can have led an epoch that left no record.
            Optional<Leader> previous = Optional.ofNullable(leaders.get(at.epoch() - 1))
                .filter(leader -> main.held().epochAt(at.offset() - 1).orElse(-1) == leader.epoch());
            List<Integer> writers = previous.map(leader -> List.of(leader.id()))
                .orElseGet(() -> election.voters().stream().map(VoterKey::id).sorted().toList());
            long lastRecord = log.holds(at.offset() - 1) ? log.timeOf(at.offset() - 1) : at.timestamp();
            Interval handover = Interval.at(lastRecord).with(Interval.at(at.timestamp()));
            List<Integer> unlogged = writers.stream().filter(node -> analysis.textLogs().ofNode(node).isEmpty()
                || spots.stream().anyMatch(spot -> spot.node() == node && spot.time().overlaps(handover)
                    && !endsWithItsNode(spot, at, analysis))).toList();
            if (!unlogged.isEmpty()) {
                all.add(new UnloggedElection(at, unlogged, Extent.of(at.offset(), log.at(at.timestamp()).last())));
            }
        }
        return all;
    }

    /** A leader that died and was replaced has no later lines. It has truncated nothing, so its copy shows what it wrote. */
    private static boolean endsWithItsNode(BlindSpot spot, RecordAt election, Analysis analysis) {
        return spot.reason() == BlindSpot.Reason.ENDS_EARLIER && analysis.absences().isRetired(spot.node())
            && Histories.of(analysis).chronicle().faults().stream().filter(analysis.absences()::endedWithRemoval)
                .anyMatch(fault -> fault.node() == spot.node() && fault.from() <= election.timestamp());
    }
}
