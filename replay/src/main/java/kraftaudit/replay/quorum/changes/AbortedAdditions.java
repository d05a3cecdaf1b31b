package kraftaudit.replay.quorum.changes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.sightings.NodeReplay.Abort;
import kraftaudit.replay.quorum.watermark.LogEnds;

/** The additions that a leader gave up before it wrote a record. Only its text log shows them. */
final class AbortedAdditions {
    /** Kafka's tool tries again within a second, and each try can wait two seconds for the new voter. */
    private static final long RETRY_MS = 3200;

    private AbortedAdditions() {
    }

    /** @param aborts those of each node in their order. The tries of one request become one attempt */
    static List<QuorumChange> of(CaptureHistory cluster, List<Abort> aborts) {
        List<QuorumChange> attempts = new ArrayList<>();
        int first = 0;
        for (int next = 1; next <= aborts.size(); next++) {
            if (next == aborts.size() || !isRetry(aborts.get(next - 1), aborts.get(next))) {
                attempts.add(attempt(cluster, aborts.get(first), next - first));
                first = next;
            }
        }
        return attempts;
    }

    private static boolean isRetry(Abort one, Abort next) {
        return one.addition().equals(next.addition()) && one.voters().equals(next.voters())
            && Math.abs(next.line().time().millis() - one.line().time().millis()) <= RETRY_MS;
    }

    private static QuorumChange attempt(CaptureHistory cluster, Abort abort, int tries) {
        RaftMessage.Aborted addition = abort.addition();
        OptionalLong time = abort.line().time().utc();
        Optional<Map.Entry<Long, VoterSet>> voters = abort.voters().or(() -> votersAt(cluster, time));
        List<Integer> before = voters.map(known -> Effect.ids(known.getValue())).filter(ids -> !ids.contains(addition.voter()))
            .orElse(List.of());
        List<Integer> after = before.isEmpty() ? before
            : Stream.concat(before.stream(), Stream.of(addition.voter())).sorted().toList();
        Voter voter = new Voter(addition.voter(), addition.directoryId(), List.of(), new VersionRange(0, 0));
        return new QuorumChange(voters.map(Map.Entry::getKey).orElse(-1L), time.orElse(Long.MAX_VALUE), time, abort.epoch(),
            new Effect(Effect.Kind.ADD, Optional.of(voter), before, after),
            new SeenIn.Lines(abort.line().line(), abort.line().mayBeForged(), List.of()), new Fate.Aborted(addition, tries));
    }

    /** From the metadata log, if that covers the time. */
    private static Optional<Map.Entry<Long, VoterSet>> votersAt(CaptureHistory cluster, OptionalLong time) {
        Branch main = cluster.main().orElseThrow();
        LogEnds ends = new LogEnds(cluster, main);
        try {
            if (time.isEmpty() || ends.outside(time.getAsLong()).isPresent()) {
                return Optional.empty();
            }
            Step<VoterSet> step = main.state().voters().at(ends.at(time.getAsLong()) - 1);
            return step.value().map(set -> Map.entry(step.offset(), set));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
