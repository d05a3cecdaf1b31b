package kraftaudit.replay.account;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.ReleaseMove;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Faults;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.faults.RecordClock;
import kraftaudit.replay.account.faults.Timeouts;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Origin;

/**
 * The account of one cluster. Each layer follows from those before it.
 *
 * @param faults    of the nodes and of the links between them, with the orderly stops. All lists are in the order of time
 * @param losses    the worst first
 * @param incidents the worst first
 * @param releases  the upgrades and downgrades that the text logs show
 * @param filesEnd  the last time about which any file says something, in milliseconds since 1970
 */
public record Account(List<Fault> faults, List<QuorumSpell> quorum, List<PartitionSpell> partitions, List<Loss> losses,
                      List<IncidentAccount> incidents, List<ReleaseMove> releases, long filesEnd) {
    public Account {
        faults = List.copyOf(faults);
        quorum = List.copyOf(quorum);
        partitions = List.copyOf(partitions);
        losses = List.copyOf(losses);
        incidents = List.copyOf(incidents);
        releases = List.copyOf(releases);
    }

    /**
     * What the replay of the metadata has found.
     *
     * @param recorded the incidents and the routine, as far as the records alone show them
     * @param absences with the reasons that text logs and disks state
     * @param ends     how each node is when the files end
     * @param counted  the losses that only a comparison of copies shows
     */
    public record Replayed(Health health, Coverage coverage, Optional<ClusterState> end, List<Incident> recorded,
                           List<Absence> absences, List<NodeEnd> ends, List<Loss> counted) {
    }

    /**
     * The faults for which the replay has to note the partitions, because they may leave no record. An orderly stop leaves none
     * if no leader of the quorum answers it.
     */
    public static List<Dependencies.Suspicion> suspicions(QuorumEvidence quorum) {
        if (quorum.textLogs().nodes().isEmpty()) {
            return List.of();
        }
        Leadership leadership = Leaders.of(quorum, List.of());
        return new Faults(quorum.cluster(), leadership, quorum.textLogs(), new RecordClock(quorum.cluster()), filesEnd(quorum))
            .logged().stream().filter(fault -> !fault.mayBeOrderly() || !leadership.wroteAfter(fault.span().from().earliest()))
            .flatMap(fault -> fault.nodes().stream().map(node -> new Dependencies.Suspicion(node, fault.span().from().latest())))
            .toList();
    }

    public static Account of(QuorumEvidence quorum, Replayed replayed) {
        long filesEnd = filesEnd(quorum);
        List<QuorumSpell> waits = QuorumSpells.waits(quorum);
        Leadership leadership = Leaders.of(quorum, waits.stream().map(spell -> spell.span().core()).toList());
        Timeouts timeouts = Timeouts.of(quorum.settings().values());
        Recorded recorded = new Recorded(replayed.recorded());
        RecordClock times = new RecordClock(quorum.cluster());
        List<Fault> faults = new Faults(quorum.cluster(), leadership, quorum.textLogs(), times, filesEnd)
            .all(replayed.health(), timeouts, recorded.episodes(Episode.Type.CONTROLLER_RESTART), replayed.absences(),
                replayed.ends())
            .stream().filter(fault -> isOfThisLog(fault, replayed.coverage())).map(fault -> withSkew(fault, quorum)).toList();
        FaultIndex index = new FaultIndex(faults);
        boolean endsLeaderless = LeaderlessEnd.isShown(leadership, replayed.ends(), Sighting.of(quorum.cluster()));
        List<QuorumSpell> spells = new QuorumSpells(quorum, leadership, index, times, filesEnd, endsLeaderless)
            .all(waits, recorded).stream()
            .map(spell -> spell.during(sinceFirstRecord(spell.span(), replayed.coverage())))
            .flatMap(spell -> asFarAsShown(spell.span(), quorum, replayed.coverage()).map(spell::during).stream()).toList();
        List<PartitionSpell> partitions =
            new PartitionSpells(quorum, replayed, leadership, timeouts, index, recorded, filesEnd, endsLeaderless).all().stream()
                .flatMap(spell -> asFarAsShown(spell.span(), quorum, replayed.coverage()).map(spell::during).stream()).toList();
        List<Loss> losses = new Losses(quorum, replayed, index).all();
        Causes causes = new Causes(leadership, index, timeouts);
        List<IncidentAccount> incidents =
            new Grouping(causes, leadership, replayed.health(), recorded, quorum, timeouts, filesEnd)
                .of(faults, spells, partitions, losses);
        return new Account(faults, spells, partitions, losses, incidents, ReleaseMove.in(Faults.dated(quorum.textLogs())),
            filesEnd);
    }

    /** A bound that allows for a timeout can lie before the first election, when there was no quorum yet. */
    private static Span sinceFirstRecord(Span span, Coverage coverage) {
        return coverage.from().filter(first -> first.offset() == 0 && first.timestamp() <= span.from().latest())
            .filter(first -> span.from().earliest() >= first.timestamp() - Leadership.PATIENCE_MS)
            .map(first -> span.beginning(span.from().notBefore(first.timestamp()))).orElse(span);
    }

    /** A log that a restore or a wipe has replaced shows nothing about the time after its last record. */
    private static Optional<Span> asFarAsShown(Span span, QuorumEvidence quorum, Coverage coverage) {
        if (quorum.generation().endedBy().filter(end -> end.kind().isSuccession()).isEmpty()) {
            return Optional.of(span);
        }
        long last = coverage.until().map(Origin::timestamp).orElse(When.LONG_AGO);
        return span.from().latest() >= last ? Optional.empty()
            : Optional.of(span.end().earliest() > last ? Span.of(span.from(), When.after(last)) : span);
    }

    /** A node's text log can go back to a time before this metadata log was begun. */
    private static boolean isOfThisLog(Fault fault, Coverage coverage) {
        return coverage.from().filter(first -> first.offset() == 0 && fault.span().from().latest() < first.timestamp()).isEmpty();
    }

    private static Fault withSkew(Fault fault, QuorumEvidence quorum) {
        long skew = quorum.cluster().main().filter(_ -> !quorum.textLogs().nodes().isEmpty())
            .map(main -> CommitTimes.of(quorum, main).skewAt(fault.span().from().latest()).widest()).orElse(0L);
        return skew == 0 ? fault : fault.during(fault.span().widened(skew));
    }

    private static long filesEnd(QuorumEvidence quorum) {
        LongStream logged = Faults.dated(quorum.textLogs()).stream().mapToLong(log -> log.last().millis());
        LongStream copied =
            Sighting.of(quorum.cluster()).values().stream().mapToLong(seen -> Math.max(seen.last().timestamp(), seen.noted()));
        return LongStream.concat(logged, copied).max().orElse(0);
    }
}
