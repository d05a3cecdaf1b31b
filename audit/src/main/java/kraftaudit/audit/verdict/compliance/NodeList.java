package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/** What the files show about the static list of voters that one node ran with, and when. */
record NodeList(Analysis analysis, int node) {
    /** The list in a copy's quorum-state; empty if it has none. */
    static Set<Integer> storedIn(CopyHistory copy) {
        return copy.quorumState().map(state -> Set.copyOf(state.currentVoters())).orElse(Set.of());
    }

    /** An empty list is unknown, and differs from none. */
    static boolean differ(Collection<Integer> one, Collection<Integer> other) {
        return !one.isEmpty() && !other.isEmpty() && !Set.copyOf(one).equals(Set.copyOf(other));
    }

    /** Whether it last followed the leader of that moment with another list, according to its text log. */
    boolean followedWithOtherThan(List<Integer> voters, PeriodEnd end) {
        return analysis.textLogs().ofNode(node).stream().flatMap(end::loggedBy).map(NodeLog.RaftLine::message)
            .filter(RaftMessage.Followed.class::isInstance).map(RaftMessage.Followed.class::cast)
            .reduce((earlier, later) -> later).filter(last -> last.epoch() == end.epoch() && differ(last.voters(), voters))
            .isPresent();
    }

    /** The high watermarks at which it led, or was copied, with another list. */
    LongStream seenWithOtherThan(List<Integer> voters) {
        LongStream led = QuorumChanges.of(analysis.quorum()).all().stream()
            .filter(change -> change.kind() == Effect.Kind.STATIC_LIST && differ(change.after(), voters))
            .flatMapToInt(change -> change.epoch().stream())
            .filter(epoch -> Leaders.of(analysis.cluster(), main(), epoch).filter(leader -> leader.id() == node).isPresent())
            .mapToLong(this::endOf);
        return LongStream.concat(led, copiedWith(list -> differ(list, voters)));
    }

    /** The high watermark up to which it is shown to have run with a list, or not to have joined yet; -1 if none. */
    long lastAgreement(Set<Integer> voters, Extents log) throws IOException {
        LongStream led = Leaders.all(analysis.cluster(), main()).values().stream().filter(leader -> leader.id() == node)
            .mapToLong(leader -> endOf(leader.epoch()));
        LongStream joined = Registrations.of(analysis.quorum()).all().stream().filter(one -> one.node() == node).limit(1)
            .filter(first -> first.logged() && !voters.contains(node)).mapToLong(Registrations.Registration::from);
        OptionalLong logged = analysis.textLogs().ofNode(node).stream().flatMap(own -> processesWith(voters, own))
            .flatMapToLong(process -> process.last().utc().stream()).max();
        return Stream.of(copiedWith(voters::equals), led, joined).flatMapToLong(Function.identity())
            .reduce(logged.isPresent() ? log.at(logged.getAsLong()).first() : -1, Math::max);
    }

    /** All of its lines must agree, because two processes look like one if the lines of a restart are missing. */
    private static Stream<KafkaProcess> processesWith(Set<Integer> voters, NodeLog log) {
        NavigableMap<LogTime, List<Integer>> followed = new TreeMap<>();
        for (NodeLog.RaftLine line : log.raftLines()) {
            if (!line.mayBeForged() && line.message() instanceof RaftMessage.Followed own) {
                followed.put(line.time(), own.voters());
            }
        }
        return log.processes().stream().filter(process -> process.first().compareTo(process.last()) <= 0)
            .filter(process -> Stream.concat(process.settings().map(ServerSettings::voterIds).stream(),
                followed.subMap(process.first(), true, process.last(), true).values().stream()).map(Set::copyOf)
                .collect(Collectors.toSet()).equals(Set.of(voters)));
    }

    private LongStream copiedWith(Predicate<Set<Integer>> list) {
        return analysis.cluster().series().of(node).stream().filter(copy -> list.test(storedIn(copy)))
            .mapToLong(copy -> copy.held().endOffset());
    }

    private long endOf(int epoch) {
        return main().held().endOfEpoch(epoch, main().held().endOffset());
    }

    private Branch main() {
        return analysis.cluster().main().orElseThrow();
    }
}
