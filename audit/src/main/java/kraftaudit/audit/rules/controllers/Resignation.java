package kraftaudit.audit.rules.controllers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A leader logged that it resigns for lack of a majority, with the voters that still fetched. Kafka does so from 3.7 on
 * (LeaderState.timeUntilCheckQuorumExpires).
 *
 * @param voters the leader's own list
 */
record Resignation(int epoch, OptionalInt leader, List<Integer> voters, List<Integer> missedBy, long lastHeard, long elected,
    LogLine line) implements MissedFetches {
    /** A healthy follower fetches twice a second. */
    private static final long FETCH_MS = 1_000;

    /** @param last the leader's last record that was kept */
    static Optional<Resignation> of(TextLogs logs, Origin last, long elected) {
        return EpochLines.of(logs, last.epoch()).stream().flatMap(log -> in(log, elected).stream())
            // A leader that was frozen logs the same when it wakes, but it had stopped writing long before.
            .filter(one -> one.lastHeard() <= last.timestamp() + FETCH_MS && !one.missedBy().isEmpty()).findFirst();
    }

    /** The line that follows the resignation has its epoch and the voters. */
    private static Optional<Resignation> in(EpochLines log, long elected) {
        for (int i = 1; i < log.lines().size(); i++) {
            NodeLog.RaftLine line = log.lines().get(i - 1);
            if (line.message() instanceof RaftMessage.LacksMajority lack && line.time().utc().orElse(elected) < elected
                && log.lines().get(i).message() instanceof RaftMessage.Led led && led.epoch() == log.epoch()) {
                List<Integer> missing = Ids.minus(led.voters(), Ids.union(lack.fetched(), List.of(log.node())));
                return Optional.of(new Resignation(log.epoch(), OptionalInt.of(log.node()), led.voters(), missing,
                    line.time().millis() - lack.millis(), elected, line.line()));
            }
        }
        return Optional.empty();
    }

    @Override
    public long firstMissed() {
        return lastHeard + FETCH_MS;
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
