package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;

/**
 * A controller of a static quorum that has the node id of another one, on its disk and in its settings. Its address shows which
 * voter it is meant to be.
 *
 * @param owner the machine at the address of that id
 */
public record TakenId(NodeCopy machine, NodeCopy owner, int voter) {
    public static List<TakenId> among(List<NodeCopy> copies) {
        Map<Integer, List<NodeCopy>> byId = copies.stream().collect(Collectors.groupingBy(NodeCopy::id));
        List<TakenId> found = new ArrayList<>();
        for (NodeCopy machine : copies.stream().filter(copy -> byId.get(copy.id()).size() > 1).toList()) {
            List<Integer> voters = votersAt(machine);
            if (voters.size() == 1 && !byId.containsKey(voters.getFirst())) {
                byId.get(machine.id()).stream().filter(other -> votersAt(other).contains(machine.id())).findFirst()
                    .ifPresent(owner -> found.add(new TakenId(machine, owner, voters.getFirst())));
            }
        }
        return found;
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

    /** Whether a file lies nearer to the directory of this machine than to the owner's. */
    public boolean holds(String file) {
        return BorrowedId.nearness(file, machine) > BorrowedId.nearness(file, owner);
    }
}
