package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A dedicated broker that has the node id of a node on another disk.
 *
 * @param owner a controller, or the broker whose directories are registered
 */
public record BorrowedId(NodeCopy broker, NodeCopy owner) {

    /** If the registered broker's log ends earlier than this, the other machine can be its replacement. */
    private static final long TOGETHER_MS = 60_000;

    public static List<BorrowedId> among(List<NodeCopy> copies) {
        List<BorrowedId> found = new ArrayList<>();
        Map<Integer, List<NodeCopy>> byId = copies.stream().collect(Collectors.groupingBy(NodeCopy::id));
        for (NodeCopy broker : copies) {
            if (broker.settingsFile().isPresent()
                && broker.settings().filter(own -> own.isBroker() && !own.isController()).isPresent()) {
                byId.get(broker.id()).stream().filter(other -> ranBeside(other, broker)).findFirst()
                    .ifPresent(owner -> found.add(new BorrowedId(broker, owner)));
            }
        }
        return found;
    }

    /** A node that was formatted again has the same files, but its last record is older than that. */
    private static boolean ranBeside(NodeCopy other, NodeCopy broker) {
        Disk disk = broker.disks().get(0);
        boolean hasSameIds = disk.clusterId().isEmpty() || other.disks().get(0).clusterId().equals(disk.clusterId());
        if (!hasSameIds || other.disks().get(0).id().equals(disk.id()) || other.settings().isEmpty()
            || other.lastTime() <= Math.max(disk.scan().map(EmptiedVoters::formatted).orElse(-1L), 0)) {
            return false;
        }
        if (other.settings().get().isController()) {
            return broker.lastTime() < 0 && !broker.hasFolders();
        }
        boolean runsOn = !other.disks().get(0).stoppedInOrder() && broker.lastTime() - other.lastTime() <= TOGETHER_MS;
        return runsOn && lastRegistration(other, broker).filter(last -> isOf(last, other) && !isOf(last, broker))
            .filter(last -> broker.lastTime() > last.at().timestamp()).isPresent();
    }

    private static Optional<Event.RegisterBroker> lastRegistration(NodeCopy one, NodeCopy other) {
        return Stream.of(one, other).flatMap(copy -> copy.disks().get(0).scan().stream())
            .flatMap(scan -> Stream.concat(scan.checkpoints().stream(), scan.segments().stream()))
            .flatMap(file -> file.events().stream()).filter(Event.RegisterBroker.class::isInstance)
            .map(Event.RegisterBroker.class::cast).filter(event -> event.brokerId() == one.id())
            .max(Comparator.comparingLong(Event.RegisterBroker::brokerEpoch));
    }

    private static boolean isOf(Event.RegisterBroker registration, NodeCopy copy) {
        return copy.disks().stream().flatMap(disk -> disk.id().stream()).anyMatch(registration.directories()::contains);
    }

    /** Such as {@code controller 3}. */
    public String ownerName() {
        return owner.settings().orElseThrow().isController() ? "controller " + id()
            : "broker " + id() + " in " + owner.disks().get(0).label();
    }

    public int id() {
        return broker.id();
    }

    /** The broker's log directory, as the report names it. */
    public String place() {
        return broker.disks().get(0).label();
    }

    /** Whether a text log lies nearer to the broker's directory than to the owner's, and names no other node. */
    public boolean wrote(NodeLog log) {
        boolean fits = log.nodeId().isEmpty() || log.nodeId().equals(OptionalInt.of(id()));
        return fits && log.files().stream().allMatch(this::holds);
    }

    /** Whether a file lies nearer to the broker's directory than to the owner's. */
    public boolean holds(String file) {
        return nearness(file, broker) > nearness(file, owner);
    }

    /** How many folders the path of a file shares with that of the node's first log directory. */
    static int nearness(String file, NodeCopy node) {
        return Arrays.mismatch(file.split("/"), node.disks().get(0).place().split("/"));
    }
}
