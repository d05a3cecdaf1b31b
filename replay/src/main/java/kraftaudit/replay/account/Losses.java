package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.account.ReplacedLeaders.Replaced;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Faults;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Finds the messages that are gone. A former leader logs what it truncates when it follows its successor. Where no text log
 * covers that moment, the loss is only possible.
 */
final class Losses {
    private static final long MOMENT_MS = 1_000;
    /** A leader that is stopped in order truncates its last writes when it starts again, and that can be long after. */
    private static final long SAME_FAULT_MS = 60_000;
    /** A former leader that is back learns of its successor within this time. */
    private static final long LEARNS_MS = 5_000;
    /** Kafka's own topics are always written with acks=all. */
    private static final Pattern OF_KAFKA = Pattern.compile("__(consumer_offsets|transaction_state|share_group_state)-[0-9]+");

    private final QuorumEvidence quorum;
    private final Account.Replayed replayed;
    private final FaultIndex faults;
    private final Map<Integer, NavigableSet<Long>> unfenced = new HashMap<>();

    Losses(QuorumEvidence quorum, Account.Replayed replayed, FaultIndex faults) {
        this.quorum = quorum;
        this.replayed = replayed;
        this.faults = faults;
        replayed.health().brokers().stream().filter(phase -> phase.phase() == Broker.Phase.ONLINE)
            .forEach(phase -> unfenced.computeIfAbsent(phase.broker(), _ -> new TreeSet<>()).add(phase.from().timestamp()));
    }

    List<Loss> all() {
        List<Dependencies.Share> replaced =
            replayed.health().dependencies().relieved().stream().filter(Dependencies.Share::led).toList();
        List<Loss> certain = new ArrayList<>(replayed.counted());
        List<Cut> cuts = Faults.dated(quorum.textLogs()).stream().flatMap(Losses::cuts).toList();
        ReplacedLeaders leaders =
            new ReplacedLeaders(replayed.health().dependencies(), cuts.stream().map(Cut::partition).collect(Collectors.toSet()));
        Set<String> counted = certain.stream().flatMap(loss -> loss.partitions().stream()).collect(Collectors.toSet());
        Map<List<Object>, List<Cut>> byStart = new LinkedHashMap<>();
        cuts.forEach(cut -> byStart.computeIfAbsent(List.of(cut.partition(), cut.offset()), _ -> new ArrayList<>()).add(cut));
        byStart.values().stream().map(same -> logged(same, leaders))
            .filter(loss -> loss.kind() != Loss.Kind.COMMITTED || !counted.containsAll(loss.partitions())).forEach(certain::add);
        return Stream.of(certain, possible(replaced, certain), unclean(certain), handedOver()).flatMap(List::stream)
            .sorted(Loss.WORST_FIRST).toList();
    }

    /** How the node of a fault lost the lead of a truncated partition through it. */
    private static Optional<Replaced> lead(Fault fault, Cut cut, ReplacedLeaders leaders) {
        return leaders.of(cut.partition(), new Interval(fault.span().core().first() - MOMENT_MS, cut.time() + MOMENT_MS))
            .filter(leader -> fault.isOf(leader.broker())).findFirst();
    }

    /** @param isCommitted whether the offsets were below the replica's high watermark */
    private record Cut(int broker, String partition, long offset, long count, boolean isCommitted, long time, LogLine line) {
    }

    private static Stream<Cut> cuts(NodeLog log) {
        int broker = log.nodeId().getAsInt();
        Stream<Cut> tails = log.events().stream().filter(event -> event.is("TAIL_CUT") && !event.fields().isEmpty())
            .map(event -> new Cut(broker, event.fields().get(Field.PARTITION), Long.parseLong(event.fields().get(Field.OFFSET)),
                Long.parseLong(event.fields().get(Field.NUMBER)), false, event.first().millis(), event.line()));
        Stream<Cut> committed = log.truncations().stream().map(cut -> new Cut(broker, cut.partition(), cut.offset(),
            cut.highWatermark() - cut.offset(), true, cut.time().millis(), cut.line()));
        return Stream.concat(tails.filter(cut -> !isOfKafka(cut.partition())), committed)
            .filter(cut -> !cut.partition().equals("__cluster_metadata-0"));
    }

    /** Several replicas can drop the same offsets, and the former leader has the most of them. */
    private Loss logged(List<Cut> same, ReplacedLeaders leaders) {
        Cut cut = same.stream().max(Comparator.comparing(Cut::isCommitted).thenComparingLong(Cut::count)).orElseThrow();
        Interval before = new Interval(cut.time() - SAME_FAULT_MS, cut.time());
        Optional<Fault> own = faults.last(cut.broker(), before);
        Predicate<Fault> led = fault -> lead(fault, cut, leaders).isPresent();
        // A follower can be ahead of the replica that takes over from a failed leader.
        Optional<Fault> ofLeader = own.filter(led).or(() -> faults.during(before).filter(led).reduce((_, later) -> later));
        Optional<Fault> fault = ofLeader.or(() -> own);
        Optional<Replaced> writer = (fault.isPresent() ? ofLeader.flatMap(one -> lead(one, cut, leaders))
            : leaders.of(cut.partition(), before.with(Interval.at(cut.time() + MOMENT_MS)))
                .filter(leader -> leader.fenced().isPresent()).findFirst())
            .filter(_ -> !cut.isCommitted());
        boolean isRoutine = fault.map(one -> one.mayBeOrderly() && (cut.count() < Loss.UNDER_WAY || ofLeader.isEmpty()))
            .orElse(writer.isEmpty());
        Loss.Kind kind = cut.isCommitted() ? Loss.Kind.COMMITTED : isRoutine ? Loss.Kind.HANDED_OVER : Loss.Kind.UNREPLICATED;
        When written = writer.flatMap(leader -> ofLeader.map(one -> one.mayBeOrderly() ? When.by(one.span().from().latest())
            : written(one, leader.fenced().stream().toList(), cut.time()))).orElse(When.by(cut.time()));
        return new Loss(kind, true, List.of(cut.partition()), OptionalLong.of(cut.offset()), OptionalLong.of(cut.count()),
            writer.stream().mapToInt(Replaced::broker).findFirst(), written, cut.time(), fault, Evidence.logged(cut.line()));
    }

    /**
     * A leader that is cut off goes on accepting writes until it learns that it was replaced. If a replica in its ISR had failed
     * before, that one lacks earlier writes too, and can be its successor.
     */
    private When written(Fault fault, List<PartitionState> led, long discarded) {
        When from = fault.span().from();
        long unreplicated = faults.during(Interval.at(from.latest()))
            .filter(other -> led.stream().anyMatch(partition -> other.nodes().stream().allMatch(partition::isInSync)))
            .mapToLong(other -> other.span().from().earliest()).reduce(from.earliest(), Math::min);
        return new When(unreplicated - MOMENT_MS,
            Math.min(discarded, fault.hasEnded() ? from.latest() : fault.span().end().latest() + LEARNS_MS));
    }

    private List<Loss> possible(List<Dependencies.Share> replaced, List<Loss> certain) {
        record Replacement(int broker, long time, boolean hadSuccessor) {
        }
        Map<Replacement, List<Dependencies.Share>> byTime = replaced.stream()
            .collect(Collectors.groupingBy(share -> new Replacement(share.broker(), share.relief().orElseThrow().timestamp(),
                share.before().replicaCount() != 1), LinkedHashMap::new, Collectors.toList()));
        Map<Optional<Fault>, NavigableMap<Long, List<Loss>>> known = certain.stream()
            .collect(Collectors.groupingBy(Loss::fault, Collectors.groupingBy(Loss::time, TreeMap::new, Collectors.toList())));
        List<Loss> possible = new ArrayList<>();
        byTime.forEach((at, shares) -> {
            Optional<Fault> fault = faults.last(at.broker(), new Interval(at.time() - MOMENT_MS, at.time()));
            boolean isOpen = at.hadSuccessor() ? mayHaveTruncated(at.broker(), fault, at.time())
                : fault.flatMap(Fault::reason).filter(Losses::losesWrites).isPresent();
            NavigableMap<Long, List<Loss>> same = known.getOrDefault(fault, Collections.emptyNavigableMap());
            // Without a fault, only its time ties a loss to a change of leader.
            Set<String> told = (fault.isPresent() ? same : same.subMap(at.time() - MOMENT_MS, at.time() + SAME_FAULT_MS)).values()
                .stream().flatMap(List::stream).flatMap(loss -> loss.partitions().stream()).collect(Collectors.toSet());
            List<String> names = !isOpen ? List.of() : shares.stream().map(share -> share.partition().name())
                .filter(name -> (!at.hadSuccessor() || !isOfKafka(name)) && !told.contains(name)).toList();
            if (!names.isEmpty()) {
                When written = fault.map(one -> at.hadSuccessor()
                    ? written(one, shares.stream().map(Dependencies.Share::before).toList(), When.NEVER)
                    : When.by(one.span().from().latest()))
                    .orElseGet(() -> When.by(backAfter(at.broker(), at.time()).orElseThrow()));
                possible.add(new Loss(at.hadSuccessor() ? Loss.Kind.UNREPLICATED : Loss.Kind.COMMITTED, false, names,
                    OptionalLong.empty(), OptionalLong.empty(), OptionalInt.of(at.broker()), written, at.time(), fault,
                    Evidence.proven(shares.getFirst().relief().orElseThrow().offset()).by(Inference.REPLACED_LEADER)));
            }
        });
        return possible;
    }

    /** @param fault empty if the broker was fenced through no fault of its own */
    private boolean mayHaveTruncated(int broker, Optional<Fault> fault, long replaced) {
        return fault.map(one -> !one.states().equals(Set.of(NodeState.STOPPED)) && !isCovered(one, replaced))
            .orElseGet(() -> backAfter(broker, replaced).filter(back -> !showsTruncations(broker, replaced, back)).isPresent());
    }

    private Optional<Long> backAfter(int broker, long replaced) {
        return Optional.ofNullable(unfenced.getOrDefault(broker, Collections.emptyNavigableSet()).higher(replaced));
    }

    /** A leader acknowledges writes with acks=1 until it learns that it has handed over. */
    private List<Loss> handedOver() {
        List<Loss> possible = new ArrayList<>();
        for (Dependencies.Handover handover : replayed.health().dependencies().handovers()) {
            long time = handover.at().timestamp();
            Optional<Fault> stop = faults.last(handover.broker(), new Interval(time - MOMENT_MS, time + MOMENT_MS));
            List<String> names = stop.filter(fault -> isCovered(fault, time)).isPresent() ? List.of()
                : handover.partitions().stream().map(Entity::name).filter(name -> !isOfKafka(name)).toList();
            if (!names.isEmpty()) {
                possible.add(new Loss(Loss.Kind.HANDED_OVER, false, names, OptionalLong.empty(), OptionalLong.empty(),
                    OptionalInt.of(handover.broker()), When.at(time).widened(MOMENT_MS), time, stop,
                    Evidence.proven(handover.at().offset()).by(Inference.REPLACED_LEADER)));
            }
        }
        return possible;
    }

    private static boolean isOfKafka(String partition) {
        return partition.startsWith("__") && OF_KAFKA.matcher(partition).matches();
    }

    private static boolean losesWrites(CauseKind reason) {
        return reason == CauseKind.POWER_LOSS || reason == CauseKind.DISK_REPLACED || reason == CauseKind.DISK_RESTORED;
    }

    /** A broker follows the new leaders before it is unfenced, so by then it has logged every truncation. */
    private boolean isCovered(Fault fault, long replaced) {
        int broker = fault.nodes().getFirst();
        return fault.reason().filter(Losses::losesWrites).isEmpty() && backAfter(broker, replaced).filter(back ->
            showsTruncations(broker, fault.hasEnded() ? Math.min(back, fault.span().end().earliest()) : replaced, back))
            .isPresent();
    }

    private boolean showsTruncations(int broker, long from, long back) {
        return quorum.textLogs().ofNode(broker).stream()
            .anyMatch(log -> log.coverage().covers(Lines.CALLS, from, back - MOMENT_MS)
                && quorum.textLogs().files().stream().filter(file -> log.files().contains(file.name()))
                    .allMatch(file -> file.overLimit() == 0 && file.shortened() == 0));
    }

    /** An election of a replica that was out of sync, if nothing counts what it cost. */
    private List<Loss> unclean(List<Loss> certain) {
        Set<String> counted = certain.stream().filter(loss -> loss.kind() == Loss.Kind.COMMITTED)
            .flatMap(loss -> loss.partitions().stream()).collect(Collectors.toSet());
        return Episode.only(Episode.Type.UNCLEAN_ELECTION, replayed.health().episodes()).stream()
            .filter(election -> !counted.contains(election.partition().orElseThrow().name()))
            .collect(Collectors.groupingBy(election -> election.began().time(), LinkedHashMap::new, Collectors.toList())).values()
            .stream().map(elections -> unclean(elections.getFirst(),
                elections.stream().map(election -> election.partition().orElseThrow().name()).toList()))
            .toList();
    }

    private Loss unclean(Episode first, List<String> partitions) {
        long time = first.began().time();
        Optional<Fault> fault = faults.last(first.trigger().node(), new Interval(first.trigger().time() - MOMENT_MS, time))
            .filter(_ -> first.trigger().type() != Cause.Type.UNCLEAN_ELECTION);
        return new Loss(Loss.Kind.COMMITTED, false, partitions, OptionalLong.empty(), OptionalLong.empty(), OptionalInt.empty(),
            When.by(time), time, fault, Evidence.proven(first.from().offset()));
    }
}
