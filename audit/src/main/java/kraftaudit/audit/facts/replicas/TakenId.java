package kraftaudit.audit.facts.replicas;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.cluster.TextLogs;

/**
 * A controller of a static quorum that has the node id of another one, on its disk and in its settings. Its address shows which
 * voter it is meant to be, or else the id in the earlier lines of its text log.
 */
public record TakenId(OwnFolder folder, int voter) {
    /** With those that only their text logs show. */
    public static List<TakenId> among(List<NodeCopy> copies, TextLogs logs) {
        Stream<TakenId> byLogs = OwnFolder.ofSecondDisks(copies).stream().flatMap(folder -> logs.nodes().stream()
            .filter(log -> log.files().stream().allMatch(folder::holds)).flatMap(log -> log.nodeId().stream().boxed())
            .filter(id -> storedVoters(folder.machine()).contains(id) && hasNoCopy(id, copies)).limit(1)
            .map(id -> new TakenId(folder, id)));
        return Stream.concat(among(copies).stream(), byLogs).toList();
    }

    /** Those that their settings show. */
    public static List<TakenId> among(List<NodeCopy> copies) {
        return copies.stream().flatMap(machine -> Optional.of(votersAt(machine))
            .filter(voters -> voters.size() == 1 && voters.getFirst() != machine.id() && hasNoCopy(voters.getFirst(), copies))
            .filter(_ -> hasOwner(machine, copies) || wasNeverAdmitted(machine, copies))
            .map(voters -> new TakenId(new OwnFolder(machine, copies), voters.getFirst())).stream()).toList();
    }

    private static boolean hasNoCopy(int id, List<NodeCopy> copies) {
        return copies.stream().noneMatch(copy -> copy.id() == id);
    }

    /** Whether the machine at the address of that id was copied too. */
    private static boolean hasOwner(NodeCopy machine, List<NodeCopy> copies) {
        return copies.stream().anyMatch(other -> other.id() == machine.id() && votersAt(other).contains(machine.id()));
    }

    /** A voter that has only moved to the address of another still has its metadata log. */
    private static boolean wasNeverAdmitted(NodeCopy machine, List<NodeCopy> copies) {
        return OwnFolder.hasEmptyLog(machine) && machine.settings().orElseThrow().voterIds().contains(machine.id())
            && copies.stream().anyMatch(other -> other.lastTime() >= 0);
    }

    private static List<Integer> storedVoters(NodeCopy copy) {
        return copy.disks().getFirst().scan().flatMap(DirectoryScan::quorumState).flatMap(FileReading::value).stream()
            .flatMap(state -> state.currentVoters().stream()).toList();
    }

    /** The voters that a controller's own list has at the address of one of its listeners. */
    private static List<Integer> votersAt(NodeCopy copy) {
        Optional<ServerSettings> settings = copy.settingsFile().flatMap(FileReading::value)
            .filter(own -> own.isController() && own.nodeId().equals(OptionalInt.of(copy.id())));
        List<String> addresses = settings.stream()
            .flatMap(own -> Stream.of("listeners", "advertised.listeners").flatMap(key -> own.list(key).stream()))
            .map(listener -> listener.replaceFirst(".*?://", "")).toList();
        return settings.stream().flatMap(own -> own.voterIds().stream().filter(id -> addresses.stream()
            .anyMatch(address -> own.list("controller.quorum.voters").contains(id + "@" + address)))).toList();
    }

    public NodeCopy machine() {
        return folder.machine();
    }

    /** This machine, and the owner of the id if that was copied. */
    public Stream<NodeCopy> claimants() {
        return folder.all().stream().filter(copy -> copy.id() == machine().id());
    }
}
