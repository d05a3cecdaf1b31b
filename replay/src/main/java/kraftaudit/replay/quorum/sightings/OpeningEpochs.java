package kraftaudit.replay.quorum.sightings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Restores the line that rotation has cut off: the one with which a node entered the epoch that it is in when its log begins.
 * The node stays in that epoch until its next transition. That transition names the epoch, and so does its next start. If it has
 * neither, a voters record that it logged while the record's leader was in office shows the epoch.
 */
final class OpeningEpochs {
    private final OptionalInt node;
    private final List<Event.LeaderChange> elections;
    private final Branch main;

    OpeningEpochs(OptionalInt node, Branch main) {
        this.node = node;
        this.main = main;
        elections = main.state().elections().toList();
    }

    List<RaftLine> addedTo(List<RaftLine> lines) {
        List<RaftLine> all = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            RaftLine line = lines.get(i);
            all.add(line);
            if (line.message() == RaftMessage.Break.GAP) {
                opening(lines.subList(i + 1, lines.size()))
                    .ifPresent(entered -> all.add(new RaftLine(line.time(), line.line(), entered, false, line.state())));
            }
        }
        return all;
    }

    /** Empty unless the node handles a voter change in that epoch. A node without a leader logs the same as an idle one. */
    private Optional<RaftMessage.Entered> opening(List<RaftLine> later) {
        List<RaftLine> changes = new ArrayList<>();
        boolean restarted = false;
        Optional<LogLine> transition = Optional.empty();
        for (RaftLine line : later) {
            if (endsOpening(line, transition)) {
                break;
            }
            switch (line.message()) {
                // The same line goes on with the state before it.
                case RaftMessage.Entered _ -> transition = Optional.of(line.line());
                case RaftMessage.Left left -> {
                    return changes.isEmpty() ? Optional.empty() : Optional.of(new RaftMessage.Entered(left.epoch(), left.led()));
                }
                case RaftMessage.Initialized start -> {
                    // Without the first line of that start, the log begins within it, and the voters are only read again.
                    return restarted && !changes.isEmpty() ? start.stored().or(() -> byRecord(changes)) : Optional.empty();
                }
                case RaftMessage.Break kind -> restarted |= kind == RaftMessage.Break.START;
                case RaftMessage.Voters _, RaftMessage.Aborted _ -> {
                    if (!restarted) {
                        changes.add(line);
                    }
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _ -> { }
            }
        }
        return byRecord(changes);
    }

    /** @param transition the line of the node's first change of state, once that was read */
    private static boolean endsOpening(RaftLine line, Optional<LogLine> transition) {
        return line.mayBeForged() || line.message() == RaftMessage.Break.GAP
            || !transition.orElse(line.line()).equals(line.line());
    }

    private Optional<RaftMessage.Entered> byRecord(List<RaftLine> changes) {
        for (RaftLine line : changes) {
            if (line.message() instanceof RaftMessage.Voters voters && line.time().utc().isPresent()) {
                Step<VoterSet> step = main.state().voters().at(voters.offset());
                long logged = line.time().millis();
                int epoch = step.cause().epoch();
                boolean isInLog = step.offset() == voters.offset() && step.cause().kind() == Cause.Kind.RECORD
                    && step.value().filter(set -> set.ids().equals(voters.voters().ids())).isPresent();
                // A change that was lost can be repeated at the same offset in a later epoch.
                boolean isInItsEpoch = elections.stream().map(Event::at)
                    .allMatch(election -> (election.epoch() <= epoch) == (election.timestamp() <= logged));
                if (isInLog && isInItsEpoch) {
                    return Optional.of(new RaftMessage.Entered(epoch, elections.stream()
                        .anyMatch(own -> own.at().epoch() == epoch && node.equals(OptionalInt.of(own.leaderId())))));
                }
            }
        }
        return Optional.empty();
    }
}
