package kraftaudit.audit.facts.trouble;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.Startup;

/** Finds the errors that keep a running process from working when its log ends. */
final class Blockers {
    /** Trouble is still going on if it was repeated this shortly before the log ends. */
    private static final long RECENT = 60_000;
    /** A node that has waited for the quorum this long is stuck. */
    private static final long STUCK = 20_000;
    private static final long MOMENT = 2_000;
    /** Most elections succeed within three attempts. */
    private static final int LONG_CAMPAIGN = 10;
    /** Each of these has waited for a whole election timeout. */
    private static final int FAILED_PRE_VOTES = 3;

    private Blockers() {
    }

    static List<LogEvent> of(NodeLog node, KafkaProcess process, Remedies remedies) {
        long since = process.ready().orElse(process.first()).millis();
        List<LogEvent> own = node.events().stream().filter(event -> event.last().millis() >= since).toList();
        boolean hasRegistered = process.startup().filter(start -> start.phase() != Startup.Phase.JOINING).isPresent();
        List<LogEvent> recent = own.stream().filter(event -> process.last().millis() - event.last().millis() <= RECENT)
            .filter(event -> !hasRegistered || !event.is("DUPLICATE_BROKER"))
            .filter(event -> !hasFetchedSince(event, node, process)).toList();
        RecentErrors errors = RecentErrors.of(node);
        // A filter can have removed the start with which the node recovered, and went on to fetch records.
        long last = process.last().millis();
        boolean mayBeOver = node.coverage().wentOnAfter(process.last()) && !node.coverage().covers(Lines.LIFE, last, last);
        // A log directory stays offline until the next start, so its error is not repeated.
        List<LogEvent> blockers = own.stream()
            .filter(event -> event.role() == Role.BLOCKER && recent.contains(event) && !errors.hasStopped(event) && !mayBeOver
                || event.is("LOG_DIR_ERROR"))
            .filter(event -> remedies.of(node, event).isEmpty()).toList();
        boolean startHangs = process.startup().isPresent() && process.last().millis() - process.first().millis() > STUCK;
        boolean noLeader = waitsForLeader(process, recent);
        if (!blockers.isEmpty()) {
            return blockers;
        }
        List<LogEvent> misdirected = misdirectedVotes(recent, errors);
        if (!misdirected.isEmpty()) {
            return misdirected;
        }
        if (!startHangs && !wouldShowLeader(node, process)) {
            return List.of();
        }
        int best = recent.stream().mapToInt(Trait.WAITS::rank).min().orElse(0);
        List<LogEvent> reasons = recent.stream().filter(event -> Trait.WAITS.isIn(event) && Trait.WAITS.rank(event) == best)
            .toList();
        return (startHangs || noLeader) && !reasons.isEmpty() ? reasons : withoutLeader(process, recent);
    }

    /** A node that no longer complains, and has fetched records since, has found the quorum. That line can be missing. */
    private static boolean hasFetchedSince(LogEvent wait, NodeLog node, KafkaProcess process) {
        return (wait.is("NO_VOTERS") || wait.is("NO_HIGH_WATERMARK")) && node.coverage().wentOnAfter(wait.last())
            && process.last().millis() - wait.last().millis() > MOMENT;
    }

    /** A wait for the quorum only lasts if the line that ends it cannot be missing. */
    private static boolean wouldShowLeader(NodeLog node, KafkaProcess process) {
        long last = process.last().millis();
        long since = Math.max(process.first().millis() + STUCK, last - RECENT);
        return !node.coverage().wentOnAfter(process.last()) && node.coverage().covers(Lines.QUORUM, since, last - STUCK);
    }

    /** A node that keeps asking the wrong nodes for their votes does not find the leader either. */
    private static List<LogEvent> misdirectedVotes(List<LogEvent> recent, RecentErrors errors) {
        boolean asksInVain = recent.stream().filter(event -> event.is("PRE_VOTE_FAILED") || event.is("ELECTION"))
            .anyMatch(event -> event.count() >= FAILED_PRE_VOTES && !errors.hasStopped(event));
        return recent.stream().filter(event -> asksInVain && event.is("WRONG_VOTER_ANSWERS") && errors.persists(event)).toList();
    }

    /** The wait for a high watermark ends a moment after a leader is found. */
    private static boolean waitsForLeader(KafkaProcess process, List<LogEvent> recent) {
        long found = recent.stream().filter(event -> event.is("FOUND_LEADER")).mapToLong(event -> event.last().millis()).max()
            .orElse(0);
        return recent.stream().filter(event -> event.is("NO_HIGH_WATERMARK"))
            .filter(event -> process.last().millis() - event.last().millis() < MOMENT && event.last().millis() - found > MOMENT)
            .anyMatch(event -> event.last().millis() - Math.max(event.first().millis(), process.first().millis()) > STUCK);
    }

    /** Many elections in a row, or the loss of all voters, after which the node has found no leader. */
    private static List<LogEvent> withoutLeader(KafkaProcess process, List<LogEvent> recent) {
        Predicate<LogEvent> campaigns = event -> event.is("ELECTION") && event.count() >= LONG_CAMPAIGN;
        // A new node of a dynamic quorum has no voters either, but it is in epoch 0.
        Predicate<LogEvent> lostVoters = event -> event.is("NO_VOTERS") && !event.field(Field.EPOCH).equals(Optional.of("0"))
            && process.ready().isEmpty() && process.last().millis() - event.last().millis() > MOMENT / 2;
        return beforeAnyLeader(recent, campaigns.or(lostVoters));
    }

    /** The pre-votes that a running process has lost, if it has found no leader since. Any outage of a majority causes them. */
    static List<LogEvent> failedPreVotes(NodeLog node) {
        return node.current().filter(process -> process.ending().isEmpty()).map(process -> beforeAnyLeader(node.events(),
            event -> event.is("PRE_VOTE_FAILED") && event.count() >= FAILED_PRE_VOTES && lastsToTheEnd(event, node, process)))
            .orElse(List.of());
    }

    /** Either it is among the last lines, or the log would show what has ended it since. */
    private static boolean lastsToTheEnd(LogEvent wait, NodeLog node, KafkaProcess process) {
        long ago = process.last().millis() - wait.last().millis();
        return ago <= MOMENT && !node.coverage().wentOnAfter(process.last()) || ago <= RECENT && wouldShowLeader(node, process);
    }

    private static List<LogEvent> beforeAnyLeader(List<LogEvent> recent, Predicate<LogEvent> wanted) {
        return recent.stream().filter(wanted)
            .filter(event -> recent.stream().filter(found -> found.is("FOUND_LEADER"))
                .allMatch(found -> found.last().compareTo(event.last()) < 0)).toList();
    }
}
