package kraftaudit.replay.account.faults;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.textlog.Delay;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;

/** The silences in one node's text log. Heartbeats are left out, because they also time out when commits are late. */
final class LoggedSilences {
    /** A fetch waits for half a second at the leader, and a line is written a little after its event. */
    private static final long FETCH_MS = 700;
    /** A node tries a refused connection again within this time. */
    private static final long RETRY_MS = 2_000;
    private static final long QUORUM_TIMEOUT_MS = 2_000;
    private static final long REPLICATION_TIMEOUT_MS = 30_000;
    /** A node that does not reach the quorum logs that at least this often. */
    static final long REPEATED_WITHIN_MS = 5_000;

    private final NodeLog log;
    private final int node;
    private final Leadership leadership;
    private final TimeIndex<FailedCalls> toQuorum = new TimeIndex<>();
    private final long filesEnd;

    LoggedSilences(NodeLog log, Leadership leadership, long filesEnd) {
        this.log = log;
        this.leadership = leadership;
        this.filesEnd = filesEnd;
        node = log.nodeId().getAsInt();
        log.failedCalls().stream().filter(calls -> calls.purpose() != FailedCalls.Purpose.REPLICATION)
            .forEach(calls -> toQuorum.add(calls, calls.first().millis(), calls.last().millis()));
    }

    List<Silence> all() {
        Stream<Silence> calls = log.failedCalls().stream().filter(failed -> failed.peer() >= 0 && failed.peer() != node)
            .flatMap(failed -> switch (failed.purpose()) {
                case QUORUM -> Stream.of(of(failed, Silence.Channel.QUORUM, QUORUM_TIMEOUT_MS));
                case REPLICATION -> Stream.of(of(failed, Silence.Channel.REPLICATION, REPLICATION_TIMEOUT_MS));
                case CONTROLLER, GREETING -> Stream.empty();
            });
        Stream<Silence> lags = log.delays().stream().flatMap(delay -> switch (delay) {
            case Delay.OfFollower lag -> Stream.of(of(lag));
            case Delay.OfFetch fetch -> Stream.of(of(fetch));
            case Delay.OfDisk _ -> Stream.empty();
        });
        return Stream.concat(calls, lags).toList();
    }

    private Silence of(FailedCalls failed, Silence.Channel channel, long usualTimeout) {
        long first = failed.first().millis();
        long last = failed.last().millis();
        long waited = failed.timedOut() ? failed.waited() > 0 ? failed.waited() : usualTimeout : 0;
        long sent = first - waited;
        When from = !failed.timedOut() ? new When(first - RETRY_MS, first)
            // Over a slow link, the request before it can just have got through.
            : new When(sent - (channel == Silence.Channel.QUORUM ? QUORUM_TIMEOUT_MS : 0) - FETCH_MS,
                failed.waited() > 0 ? sent + FETCH_MS : first);
        boolean goesOn =
            Math.min(filesEnd, log.last().millis()) - last <= REPEATED_WITHIN_MS && filesEnd - last <= Absences.SLACK_MS;
        Span span = new Span(hadFetchOpen(failed, sent) ? from : When.by(from.latest()), goesOn ? Optional.empty()
            : Optional.of(When.after(Math.max(sent, last - Math.min(waited, usualTimeout) - FETCH_MS))));
        return new Silence(node, failed.peer(), channel, failed.timedOut() ? Silence.Sign.TIMED_OUT : Silence.Sign.REFUSED, span,
            new Interval(sent, last), Evidence.logged(failed.line()), Optional.empty());
    }

    /** A follower fetches without a pause, so its first failure dates a fault. Any other call only says that it had begun. */
    private boolean hadFetchOpen(FailedCalls failed, long sent) {
        long before = sent - REPEATED_WITHIN_MS;
        boolean wasFollowing = log.processes().stream().anyMatch(
            process -> process.last().millis() >= sent && process.ready().orElse(process.first()).millis() < sent - FETCH_MS);
        if (failed.purpose() == FailedCalls.Purpose.REPLICATION) {
            return wasFollowing && log.coverage().covers(Lines.CALLS, before, sent)
                && log.failedCalls().stream()
                    .noneMatch(earlier -> earlier != failed && earlier.peer() == failed.peer()
                        && earlier.first().millis() < sent + FETCH_MS && earlier.last().millis() > before
                        && earlier.purpose() == FailedCalls.Purpose.REPLICATION);
        }
        return wasFollowing && log.coverage().covers(Lines.QUORUM, before, sent)
            && leadership.at(sent).filter(term -> term.leader() == failed.peer() && term.elected() < sent - RETRY_MS).isPresent()
            && calls(before, sent).noneMatch(earlier -> earlier != failed && earlier.purpose() == FailedCalls.Purpose.QUORUM
                && earlier.first().millis() < failed.first().millis());
    }

    private Silence of(Delay.OfFollower lag) {
        long time = lag.time().millis();
        // A follower that gets a part of the data can have been slow for longer.
        return new Silence(lag.follower(), node, Silence.Channel.REPLICATION, Silence.Sign.FELL_BEHIND,
            Span.of(new When(lag.caughtUp() - FETCH_MS, lag.caughtUp() + RETRY_MS), When.after(time - FETCH_MS)),
            new Interval(Math.min(time, lag.caughtUp()), time), Evidence.logged(lag.line()), Optional.empty());
    }

    /** A fetcher that is stopped gives up its request before the timeout, for example because the lead has moved. */
    private Silence of(Delay.OfFetch fetch) {
        long time = fetch.time().millis();
        long sent = time - fetch.millis();
        boolean isFirst = log.delays().stream()
            .noneMatch(other -> other instanceof Delay.OfFetch earlier && earlier.leader() == fetch.leader()
                && Math.abs(earlier.time().millis() - sent) <= REPEATED_WITHIN_MS)
            && log.coverage().covers(Lines.CALLS, sent - REPEATED_WITHIN_MS, sent);
        return new Silence(node, fetch.leader(), Silence.Channel.REPLICATION, Silence.Sign.TIMED_OUT,
            Span.of(isFirst ? When.at(sent).widened(FETCH_MS) : When.by(sent + FETCH_MS), When.after(sent)),
            new Interval(sent, time), Evidence.logged(fetch.line()), Optional.empty());
    }

    /** The node's failed calls to any controller in a period, also those to a bootstrap address. */
    Stream<FailedCalls> calls(long from, long until) {
        return toQuorum.near(from, until).filter(calls -> calls.last().millis() >= from && calls.first().millis() <= until);
    }

    NodeLog log() {
        return log;
    }
}
