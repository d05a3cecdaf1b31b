package kraftaudit.audit.facts.replicas;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.identity.CleanShutdown;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.KafkaProcess;

/** Reads the signs of life and death off the copies. {@link NodeStates} draws the conclusions. */
final class CopySigns {
    /** A broker that is killed is fenced within its session timeout. */
    private static final long FENCED_WITHIN_MS = 60_000;
    /** A node that shuts down stops fetching within this time after its broker is fenced. */
    private static final long SHUTDOWN_MS = 10_000;
    /** A node without a quorum logs that at least this often. */
    private static final long LOGS_EVERY_MS = 3_000;
    /** The highest metadata.version of Kafka 3.6, whose clean-shutdown file is empty. */
    private static final int WRITES_NO_EPOCH = 14;
    /** That of Kafka 3.5. Up to 3.5.1, a broker writes the file even if it has loaded no log. */
    private static final int ALWAYS_WRITES_FILE = 11;

    private CopySigns() {
    }

    /** @param allStopped whether even the brokers that were not copied count as stopped */
    static NodeStates states(CaptureHistory cluster, Optional<ClusterState> state, List<BrokerCopy> nodes, TextLogs logs,
                             Predicate<BrokerCopy> lostWrites, boolean allStopped) {
        Map<Integer, Entity> registrations = new HashMap<>();
        Map<Integer, Broker.Phase> phases = new HashMap<>();
        state.ifPresent(end -> end.entities(Kind.BROKER).forEach(broker -> {
            registrations.put(broker.nodeId(), broker);
            phases.put(broker.nodeId(), Broker.of(end, broker).phase());
        }));
        List<Integer> voters = cluster.main().flatMap(Branch::lastVoters).map(set -> List.copyOf(set.ids())).orElse(List.of());
        Set<Integer> renewed = Standings.renewals(cluster, logs).keySet();
        List<NodeSigns> signs = nodes.stream().filter(node -> node.node().hasFolders() || !renewed.contains(node.id()))
            .map(node -> of(node, cluster, Optional.ofNullable(registrations.get(node.id())), logs, lostWrites)).toList();
        return new NodeStates(signs, voters, phases, cluster.options().stoppedNodes(), allStopped, cluster.options().running());
    }

    static NodeSigns of(BrokerCopy copy, CaptureHistory cluster, Optional<Entity> registration, TextLogs logs,
                        Predicate<BrokerCopy> lostWrites) {
        NodeCopy node = copy.node();
        Optional<CopyHistory> history = BrokerCopy.history(node, cluster);
        List<CopyNotes> notes = node.disks().stream().flatMap(disk -> disk.notes().stream()).toList();
        List<CopyNotes.Kafka> seen = notes.stream().map(CopyNotes::kafka).toList();
        Map<Sign, Boolean> signs = new EnumMap<>(Sign.class);
        signs.put(Sign.HAS_METADATA_LOG, copy.metadataEnd() > 0);
        signs.put(Sign.HAS_PARTITIONS, node.hasFolders());
        signs.put(Sign.SEEN_RUNNING, seen.contains(CopyNotes.Kafka.RUNNING)
            || cluster.options().runningNodes().contains(copy.id()) && !seen.contains(CopyNotes.Kafka.STOPPED));
        signs.put(Sign.SAID_STOPPED, seen.contains(CopyNotes.Kafka.STOPPED) || cluster.options().wasStopped(copy.id()));
        signs.put(Sign.BLOCKED,
            history.filter(log -> BrokerCopy.isBlocked(log) || RepairBatch.isOvertaken(cluster, log)).isPresent());
        boolean isFormerBroker = registration.isEmpty()
            && history.filter(log -> restartedAsController(log, copy.id())).isPresent();
        signs.put(Sign.SOME_DISK_CLOSED, !isFormerBroker && node.disks().stream().anyMatch(Disk::stoppedInOrder));
        signs.put(Sign.ALL_DISKS_CLOSED, node.disks().stream().filter(disk -> disk.servedBroker() || !disk.hasMetadataLog())
            .filter(disk -> !node.isOutsideLogDirs(disk)).allMatch(disk -> wasClosed(disk, copy, cluster, registration)));
        signs.put(Sign.NEW_DISKS, copy.blank() || hasOneNewDisk(copy, registration));
        signs.put(Sign.MACHINE_STAYED_UP, registration.isPresent() && Uptime.coversProcess(node, registration.get()));
        signs.put(Sign.OUTLIVED_ITS_BROKER, outlivedItsBroker(copy, registration));
        signs.put(Sign.UNFORMATTED, copy.isUnformatted());
        signs.put(Sign.IN_LAST_EPOCH,
            history.map(own -> own.held().lastEpoch()).equals(cluster.main().map(main -> main.held().lastEpoch())));
        Optional<HeldOffsets> log = history.map(CopyHistory::held).filter(held -> !held.isEmpty());
        if (log.isPresent() && registration.isPresent()) {
            signs.put(Sign.REGISTERED_LATER, registration.get().value("brokerEpoch") instanceof Value.Number epoch
                && epoch.number() >= log.get().endOffset());
            signs.put(Sign.ACTIVE_LATER, wasActiveLater(node, log.get(), registration.get()));
        }
        long lastNote = notes.stream().mapToLong(note -> note.from().toEpochMilli()).max().orElse(-1);
        signs.put(Sign.SAME_PROCESS, seen.contains(CopyNotes.Kafka.RUNNING) && servedThroughout(logs, node, lastNote));
        signs.put(Sign.KEEPS_COMPLAINING, copy.phase() == Broker.Phase.FENCED
            && registration.flatMap(broker -> broker.origin(Brokers.FENCED)).filter(fenced -> !fenced.checkpoint())
                .filter(fenced -> complainsSince(fenced.timestamp(), logs, node, cluster)).isPresent());
        signs.values().removeIf(present -> !present);
        return new NodeSigns(copy.id(), copy.phase(), signs.keySet(), node.lastTime(), lastNote, lastStart(logs, copy.id()),
            () -> lostWrites.test(copy));
    }

    /** Only a broker removes the clean-shutdown file, so it stays when a combined node goes on as a dedicated controller. */
    private static boolean restartedAsController(CopyHistory log, int node) {
        OptionalLong asBroker = log.state().events().only(Event.RegisterBroker.class)
            .filter(registered -> registered.brokerId() == node).mapToLong(registered -> registered.at().offset()).max();
        return log.state().events().only(Event.RegisterController.class).filter(registered -> registered.controllerId() == node)
            .skip(1).anyMatch(registered -> registered.at().offset() > asBroker.orElse(Long.MAX_VALUE));
    }

    /** A broker that runs has registered each of its log directories, and has written to it. */
    private static boolean hasOneNewDisk(BrokerCopy copy, Optional<Entity> registration) {
        NodeCopy node = copy.node();
        if (registration.isEmpty() || node.disks().stream().noneMatch(Disk::servedBroker)) {
            return false;
        }
        List<String> registered = registration.get().names(Brokers.LOG_DIRS);
        return node.disks().stream()
            .filter(disk -> disk.meta().isPresent() && !disk.servedBroker() && !disk.hasMetadataLog())
            .filter(disk -> !node.isOutsideLogDirs(disk) && !isUnused(disk, node))
            .anyMatch(disk -> registered.isEmpty() ? copy.metadataEnd() == 0
                : disk.id().filter(id -> !registered.contains(id.toString())).isPresent());
    }

    /** Only a broker removes the clean-shutdown file, so it stays when a combined node is restarted as a controller. */
    private static boolean outlivedItsBroker(BrokerCopy copy, Optional<Entity> registration) {
        NodeCopy node = copy.node();
        boolean isController = node.settings().filter(own -> own.isController() && !own.isBroker()).isPresent();
        // A new process removes that file, and fetches or leads before its broker registers.
        boolean hasStartedAgain = copy.phase() == Broker.Phase.SHUT_DOWN && node.hasFolders()
            && node.disks().stream().noneMatch(Disk::stoppedInOrder);
        if (!isController && !hasStartedAgain) {
            return false;
        }
        if (registration.isEmpty()) {
            return copy.metadataEnd() > 0 && node.disks().stream().anyMatch(Disk::stoppedInOrder);
        }
        return copy.phase().isDown() && registration.get().origin(Brokers.FENCED)
            .filter(fenced -> node.lastTime() - fenced.timestamp() > SHUTDOWN_MS).isPresent();
    }

    /**
     * Whether the process that registered last shut down cleanly. A clean-shutdown file of a later process says nothing about a
     * crash before it, and the controller does not accept it.
     */
    private static boolean wasClosed(Disk disk, BrokerCopy copy, CaptureHistory cluster, Optional<Entity> registration) {
        if (!disk.stoppedInOrder() || registration.isEmpty()
            || !(registration.get().value("brokerEpoch") instanceof Value.Number epoch)) {
            return disk.stoppedInOrder();
        }
        OptionalLong noted = disk.scan().flatMap(DirectoryScan::cleanShutdown).flatMap(FileReading::value)
            .map(CleanShutdown::brokerEpoch).orElse(OptionalLong.empty());
        if (noted.isPresent()) {
            return noted.getAsLong() == epoch.number();
        }
        int level = cluster.events(Event.RegisterBroker.class).filter(registered -> registered.brokerId() == copy.id())
            .map(CopySigns::highestLevel).reduce((earlier, later) -> later).orElse(Integer.MAX_VALUE);
        boolean isCredible = level > ALWAYS_WRITES_FILE && disk.isClosed();
        // Before Kafka 3.3, a controlled shutdown leaves no other record than the fencing.
        boolean hasShutDown = copy.phase() == Broker.Phase.SHUT_DOWN || level == 0 && copy.phase().isDown() && disk.isClosed();
        return level <= WRITES_NO_EPOCH && (isCredible || hasShutDown);
    }

    /** Before Kafka 3.3, a broker registers no metadata.version. */
    private static int highestLevel(Event.RegisterBroker registered) {
        return Optional.ofNullable(registered.features().get(LogState.METADATA_VERSION)).map(VersionRange::max).orElse(0);
    }

    private static boolean wasActiveLater(NodeCopy node, HeldOffsets log, Entity broker) {
        Predicate<Origin> later = at -> !at.checkpoint() && at.offset() >= log.endOffset();
        Predicate<Origin> afterSession = at -> at.epoch() == log.lastEpoch().orElse(-1)
            && at.timestamp() - node.lastTime() > FENCED_WITHIN_MS;
        return broker.origin(Brokers.IN_CONTROLLED_SHUTDOWN).filter(later).isPresent()
            || broker.origin(Brokers.FENCED).filter(later).filter(afterSession).isPresent();
    }

    private static boolean servedThroughout(TextLogs logs, NodeCopy node, long collected) {
        long until = Math.max(node.lastTime() + LOGS_EVERY_MS, collected - LOGS_EVERY_MS);
        return lastStart(logs, node.id()) < node.lastTime() && logs.lastProcesses(node.id())
            .filter(process -> process.ending().isEmpty())
            .filter(process -> process.ready().filter(ready -> ready.millis() < node.lastTime()).isPresent())
            .anyMatch(process -> process.last().utc().orElse(-1) > until);
    }

    private static boolean complainsSince(long fenced, TextLogs logs, NodeCopy node, CaptureHistory cluster) {
        long end = cluster.copies().stream().flatMapToLong(copy -> CopyDates.lastWritten(copy).stream()).max().orElse(fenced);
        long until = Math.max(fenced + SHUTDOWN_MS, end - LOGS_EVERY_MS);
        return logs.lastProcesses(node.id())
            .filter(process -> process.ending().isEmpty() && process.ready().filter(ready -> ready.millis() < fenced).isPresent())
            .flatMap(process -> process.reported().stream()).filter(event -> Meaning.isComplaint(event) && !event.mayBeForged())
            .anyMatch(event -> event.count() > 1 && event.last().utc().orElse(-1) > until);
    }

    private static long lastStart(TextLogs logs, int node) {
        return logs.processes(node).filter(KafkaProcess::startSeen)
            .flatMapToLong(process -> process.first().utc().stream()).max().orElse(-1);
    }

    /** A directory that was formatted before the node's last record, and never written to, has replaced none. */
    private static boolean isUnused(Disk disk, NodeCopy node) {
        long formatted = disk.scan().map(EmptiedVoters::formatted).orElse(-1L);
        return formatted >= 0 && formatted < node.lastTime() && node.configured().isEmpty();
    }
}
