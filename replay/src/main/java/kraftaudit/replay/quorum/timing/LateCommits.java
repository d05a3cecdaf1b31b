package kraftaudit.replay.quorum.timing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.Branch;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Bounds;
import kraftaudit.replay.quorum.watermark.Waits;
import kraftaudit.replay.quorum.watermark.Waits.Wait;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The {@link LateSpell}s of the main branch, in the order of time. A stalled voter change is none of them. */
public record LateCommits(List<LateSpell> all) {
    /** Worked out once for each log. */
    public static LateCommits of(QuorumEvidence quorum) {
        return quorum.derived(LateCommits.class, self -> new LateCommits(self.cluster().main().stream()
            .flatMap(main -> new Finder(self, main, CommitTimes.of(self, main).evidence()).all())
                    .filter(spell -> !isStall(spell, self))
            .toList()));
    }

    private static boolean isStall(LateSpell spell, QuorumEvidence quorum) {
        return Stalls.of(quorum).all().stream().anyMatch(stall -> stall.isOngoing() && spell.isOngoing()
            || stall.record().timestamp() - Bounds.SLOWEST_FETCH_MS <= spell.time().from()
                    && spell.time().from() <= stall.until());
    }

    /** The times after a burst of writes in which commits may have been late, and which no leader's text log covers. */
    public static List<Wait> unobserved(QuorumEvidence quorum) {
        return quorum.cluster().main().stream().flatMap(main -> {
            TimedEvidence evidence = CommitTimes.of(quorum, main).evidence();
            return main.held().ranges().stream().map(EpochRange::epoch).distinct().flatMap(epoch -> evidence.waits()
                .backlog(epoch).joined().stream()
                .filter(burst -> evidence.waitCoverage().of(epoch, burst.from(), burst.from()).isEmpty()));
        }).toList();
    }

    /** The one that still keeps the leader from committing at the end of the log. */
    public Optional<LateSpell> ongoing() {
        return all.stream().filter(LateSpell::isOngoing).findFirst();
    }

    private record Finder(QuorumEvidence quorum, Branch main, TimedEvidence evidence) {
        Stream<LateSpell> all() {
            List<LateSpell> ongoing = ongoing().stream().toList();
            Stream<LateSpell> ended = main.held().ranges().stream().map(EpochRange::epoch).distinct().flatMap(this::ended);
            return Stream.concat(ended, ongoing.stream());
        }

        /** A wait that ended with the term belongs to the time without a leader. */
        private Stream<LateSpell> ended(int epoch) {
            long lastWrite = evidence.lastRecordOf(epoch);
            Waits waits = new Waits(evidence.waits().asLogged(epoch).stream().filter(wait -> wait.until() <= lastWrite)
                    .toList());
            return waits.joined().stream().filter(time -> waits.longestIn(time) >= Stalls.SHORTEST_OUTAGE_MS && keptWriting(time))
                .flatMap(time -> spell(epoch, time, waits.longestIn(time), false, List.of()).stream());
        }

        /** Either the copies of the followers show it, or the leader's last report. */
        private Optional<LateSpell> ongoing() {
            int epoch = main.held().lastEpoch().orElse(-1);
            long lastWrite = evidence.lastRecordOf(epoch);
            Optional<BlockedEnd> end = CommitTimes.of(quorum, main).blockedEnd();
            Optional<Long> reported = evidence.waits().idle(epoch).stream()
                .filter(idle -> idle.until() + LoggedWaits.USUAL_PERIOD_MS >= lastWrite && keptWriting(idle))
                .filter(idle -> evidence.waits().asLogged(epoch).stream().noneMatch(wait -> wait.until() > idle.until()))
                .map(idle -> idle.from() + RaftMessage.Active.SLACK_MS).findFirst();
            return end.map(BlockedEnd::since).or(() -> reported).filter(since -> stillLeads(epoch))
                .map(since -> new Wait(since, lastWrite)).filter(time -> time.millis() >= Stalls.SHORTEST_OUTAGE_MS)
                .flatMap(time -> spell(epoch, time, time.millis(), true, end.map(BlockedEnd::stopped).orElse(List.of())));
        }

        private boolean stillLeads(int epoch) {
            boolean hasLeft = evidence.leaderOf(OptionalInt.of(epoch)).stream()
                .anyMatch(leader -> BlockedEnd.hasStopped(quorum, main, leader) || evidence.hasResigned(epoch));
            return !hasLeft && quorum.cluster().series().current().stream()
                .flatMap(copy -> copy.scan().quorumState().flatMap(FileReading::value).stream())
                .noneMatch(state -> state.leaderEpoch() > epoch);
        }

        /** A controller that is paused or busy also logs slow events, but writes nothing meanwhile. */
        private boolean keptWriting(Wait time) {
            long quarter = time.millis() / 4;
            return logEnd(time.until() - quarter) > logEnd(time.from() + quarter);
        }

        private long logEnd(long time) {
            return Watermarks.of(quorum, main).logEnds().orZero(time);
        }

        private Optional<LateSpell> spell(int epoch, Wait time, long longest, boolean isOngoing, List<Integer> stopped) {
            long offset = logEnd(time.from() - 1);
            List<Integer> voters = Watermarks.of(quorum, main).spanAt(offset).map(main::asConfigured).flatMap(VoterSpan::voters)
                .map(set -> List.copyOf(set.ids())).orElse(List.of());
            Map<Integer, StuckFollowers.Sign> stuck = new HashMap<>();
            evidence.waits().hints(epoch).stream().filter(hint -> hint.first() <= time.until() && hint.last() >= time.from())
                .filter(hint -> voters.contains(hint.node())).forEach(hint -> stuck.put(hint.node(), hint.sign()));
            boolean hadBurst = evidence.waits().backlog(epoch).overAt(time.from()) <= time.from() + Bounds.SLOWEST_FETCH_MS;
            return evidence.leaderOf(OptionalInt.of(epoch)).stream().filter(leader -> !voters.equals(List.of(leader)))
                .mapToObj(leader -> new LateSpell(epoch, leader, offset, time, longest, isOngoing, voters, stuck, stopped,
                        hadBurst))
                .findFirst();
        }
    }
}
