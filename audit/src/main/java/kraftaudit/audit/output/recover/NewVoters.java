package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.order.CopyOrder;

/**
 * Completes the voters that the operator asked for: the directory id has to be the one in the node's meta.properties, or the
 * node waits for ever; and every listener has to be named.
 */
final class NewVoters {
    private static final String USUAL_LISTENER = "CONTROLLER";
    private static final VersionRange KRAFT_VERSIONS = new VersionRange(0, 1);

    private final List<CopyHistory> copies;
    private final List<NodeCopy> nodes;
    private final Known known;
    private final boolean dynamic;
    private final Supplier<DirectoryId> newIds;

    NewVoters(List<CopyHistory> copies, List<NodeCopy> nodes, Known known, boolean dynamic, Supplier<DirectoryId> newIds) {
        this.nodes = nodes;
        CopyOrder order = new CopyOrder(copies, copy -> 0, Set.of());
        this.copies = copies.stream().filter(copy -> !order.isEarlier(copy.id().name())).toList();
        this.known = known;
        this.dynamic = dynamic;
        this.newIds = newIds;
    }

    List<NewVoter> of(List<WantedVoter> wanted) throws RecoveryRefused {
        List<NewVoter> voters = new ArrayList<>();
        for (WantedVoter voter : wanted) {
            voters.add(of(voter));
        }
        voters.sort(Comparator.comparingInt(voter -> voter.voter().id()));
        return voters;
    }

    private NewVoter of(WantedVoter wanted) throws RecoveryRefused {
        int id = wanted.id();
        Optional<Voter> before = known.voters().stream().filter(voter -> voter.id() == id).findFirst();
        Optional<CopyHistory> copy = copy(id, before);
        boolean moved = !wanted.endpoints().isEmpty() && !endpoints(wanted, before).equals(formerEndpoints(id, before));
        Optional<Disk> withoutLog = copy.isPresent() ? Optional.empty() : diskWithoutLog(id, before);
        if (withoutLog.isPresent()) {
            Disk disk = withoutLog.get();
            Optional<DirectoryId> own = disk.id().filter(directory -> !directory.isReserved());
            return new NewVoter(new Voter(id, own.orElseGet(newIds), endpoints(wanted, before), KRAFT_VERSIONS),
                Optional.of(disk.label()), own.flatMap(any -> disk.scan()).flatMap(DirectoryScan::metaProperties)
                    .map(FileReading::file), 0, known.brokers().contains(id), moved);
        }
        Optional<DirectoryId> kept = copy.flatMap(c -> c.id().directoryId())
            .or(() -> copy.flatMap(c -> before).map(Voter::directoryId))
            .filter(directory -> !directory.isReserved());
        Optional<CapturedFile> identity = copy.filter(c -> c.id().directoryId().isPresent())
            .flatMap(c -> c.scan().metaProperties()).map(FileReading::file);
        return new NewVoter(new Voter(id, kept.orElseGet(newIds), endpoints(wanted, before), KRAFT_VERSIONS),
            copy.map(c -> c.id().name()), identity,
            copy.map(c -> c.scan().keptSegments().stream().mapToLong(Scan::length).sum()).orElse(0L),
            known.brokers().contains(id), moved);
    }

    /** The log directory of a node that has lost only its metadata log. It keeps its identity and its partitions. */
    private Optional<Disk> diskWithoutLog(int id, Optional<Voter> before) {
        List<Disk> disks = nodes.stream().filter(node -> node.id() == id).flatMap(node -> node.disks().stream())
            .filter(disk -> disk.meta().isPresent() && !disk.hasMetadataLog()).toList();
        return disks.stream().filter(disk -> disk.id().isPresent() && disk.id().equals(before.map(Voter::directoryId)))
            .findFirst()
            .or(() -> disks.stream().findFirst());
    }

    private List<Endpoint> formerEndpoints(int id, Optional<Voter> before) {
        return before.map(Voter::endpoints).filter(endpoints -> !endpoints.isEmpty())
            .orElse(known.controllers().getOrDefault(id, List.of()));
    }

    /** The node's latest copy. If there are several: the one that was the voter, then the one that goes furthest. */
    private Optional<CopyHistory> copy(int id, Optional<Voter> before) {
        return copies.stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(id)))
            .max(Comparator
                .<CopyHistory, Boolean>comparing(copy -> copy.id().directoryId().equals(before.map(Voter::directoryId)))
                .thenComparing(copy -> copy.held().lastEpoch().orElse(-1)).thenComparing(copy -> copy.held().endOffset()));
    }

    private List<Endpoint> endpoints(WantedVoter wanted, Optional<Voter> before) throws RecoveryRefused {
        int id = wanted.id();
        if (wanted.endpoints().isEmpty()) {
            List<Endpoint> same = formerEndpoints(id, before);
            if (same.isEmpty() && dynamic) {
                throw RecoveryRefused.usage("--voters: no copy has the address of controller " + id + "; write it as " + id
                    + "=host:port");
            }
            return same;
        }
        List<String> names = listenerNames(before);
        if (names.size() > wanted.endpoints().size()) {
            throw RecoveryRefused.usage("--voters: controllers of this cluster have the listeners " + String.join(" and ", names)
                + "; write "
                + id + "=" + String.join("://host:port,", names) + "://host:port");
        }
        return wanted.endpoints().stream()
            .map(endpoint -> endpoint.name().isEmpty() ? new Endpoint(names.get(0), endpoint.host(), endpoint.port()) : endpoint)
            .toList();
    }

    private List<String> listenerNames(Optional<Voter> before) {
        Optional<Voter> like = before.filter(voter -> !voter.endpoints().isEmpty())
            .or(() -> known.voters().stream().filter(voter -> !voter.endpoints().isEmpty()).findFirst());
        return like.map(voter -> voter.endpoints().stream().map(Endpoint::name).toList())
            .or(() -> known.controllers().values().stream().filter(endpoints -> !endpoints.isEmpty()).findFirst()
                .map(endpoints -> endpoints.stream().map(Endpoint::name).toList()))
            .orElse(List.of(USUAL_LISTENER));
    }
}
