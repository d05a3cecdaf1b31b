package kraftaudit.replay.quorum.sightings;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * A time in which a voter's text log would not show a change that the voter wrote and later truncated, or aborted. Any voter can
 * have led an epoch that left no record, so the logs of the others do not make up for it.
 */
public record BlindSpot(int node, Reason reason, Interval time) {
    /** Why the text log does not cover that time. */
    public enum Reason { NO_LOG, BEGINS_LATER, GAP, MISSING_LINES, FILTERED, UNREADABLE_LINE, ENDS_EARLIER, NO_TIME_ZONE }

    /**
     * Those of all voters of a dynamic quorum, for the time in which each was a voter.
     *
     * @param lines by node id
     */
    public static List<BlindSpot> all(LogState state, Map<Integer, List<RaftLine>> lines) {
        List<BlindSpot> all = new ArrayList<>();
        terms(state).forEach((node, term) -> {
            List<RaftLine> own = lines.getOrDefault(node, List.of());
            List<BlindSpot> known = in(node, own);
            Stream<BlindSpot> further = unloggedElections(state, node, own)
                .filter(gap -> known.stream().noneMatch(spot -> spot.time.with(gap.time).equals(spot.time)));
            Stream.concat(known.stream(), further).filter(spot -> spot.time.overlaps(term)).forEach(all::add);
        });
        return all;
    }

    /** A leader logs its election. If that line is missing, so is a part of its log, however short. */
    private static Stream<BlindSpot> unloggedElections(LogState state, int node, List<RaftLine> lines) {
        Set<RaftMessage> logged = lines.stream().map(RaftLine::message).collect(Collectors.toSet());
        return state.elections().filter(election -> election.leaderId() == node
                && !logged.contains(new RaftMessage.Entered(election.at().epoch(), true)))
            .map(election -> new BlindSpot(node, Reason.MISSING_LINES, Interval.at(election.at().timestamp())));
    }

    /** From when each node can first have been a voter, until it last was. */
    private static Map<Integer, Interval> terms(LogState state) {
        Map<Integer, Interval> terms = new TreeMap<>();
        List<Step<VoterSet>> steps = state.voters().steps();
        for (int i = 0; i < steps.size(); i++) {
            boolean followsKnown = i > 0 && steps.get(i - 1).value().isPresent();
            long from = followsKnown ? writtenAt(steps.get(i)).orElse(Long.MIN_VALUE) : Long.MIN_VALUE;
            long until = i + 1 < steps.size() ? writtenAt(steps.get(i + 1)).orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
            steps.get(i).value().stream().flatMap(voters -> voters.ids().stream())
                .forEach(node -> terms.merge(node, new Interval(from, until), Interval::with));
        }
        return terms;
    }

    private static OptionalLong writtenAt(Step<VoterSet> step) {
        return step.cause().kind() == Cause.Kind.RECORD ? OptionalLong.of(step.cause().timestamp()) : OptionalLong.empty();
    }

    private static List<BlindSpot> in(int node, List<RaftLine> lines) {
        List<BlindSpot> spots = new ArrayList<>();
        long lastLine = Long.MIN_VALUE;
        for (RaftLine line : lines.stream().filter(BlindSpot::isBorder).toList()) {
            if (line.time().utc().isEmpty()) {
                return List.of(new BlindSpot(node, Reason.NO_TIME_ZONE, Interval.ALWAYS));
            }
            long time = line.time().millis();
            if (line.message() == RaftMessage.Break.UNREADABLE) {
                spots.add(new BlindSpot(node, Reason.UNREADABLE_LINE, Interval.at(time)));
            } else if (line.message() == RaftMessage.Break.GAP) {
                Reason reason = lastLine == Long.MIN_VALUE ? Reason.BEGINS_LATER : Reason.GAP;
                spots.add(new BlindSpot(node, reason, new Interval(lastLine, time)));
            } else {
                lastLine = time;
            }
        }
        if (lastLine == Long.MIN_VALUE) {
            return List.of(new BlindSpot(node, lines.isEmpty() ? Reason.NO_LOG : Reason.FILTERED, Interval.ALWAYS));
        }
        spots.add(new BlindSpot(node, Reason.ENDS_EARLIER, Interval.since(lastLine)));
        return spots;
    }

    private static boolean isBorder(RaftLine line) {
        return line.message() instanceof RaftMessage.LastLine || line.message() == RaftMessage.Break.GAP
            || line.message() == RaftMessage.Break.UNREADABLE;
    }
}
