package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.copy.VoterSet;

/** Recognises a new dynamic quorum that cannot elect its first leader, because of the way it was formatted. */
final class FirstFormat {
    private FirstFormat() {
    }

    /** False unless every controller that any file names is here, and no node has ever had a partition. */
    static boolean electsNobody(Machines machines, List<Integer> controllers) {
        List<Machine> all = controllers.stream().map(id -> machines.of(id).orElseThrow()).toList();
        boolean hasData = machines.ids().stream().map(id -> machines.of(id).orElseThrow())
            .anyMatch(machine -> machine.copy().hasFolders() || machine.hasRecords());
        if (hasData || all.isEmpty() || all.stream().anyMatch(machine -> machine.directoryId().isEmpty())) {
            return false;
        }
        List<VoterSet> lists = all.stream().flatMap(machine -> machine.initialVoters().stream()).toList();
        if (lists.isEmpty()) {
            return all.stream().allMatch(machine -> showsEmptyLog(machine) && asksOnlyThese(machine, all));
        }
        // With one cluster id, each of these lists would begin a quorum of its own.
        boolean oneId = all.stream().map(machine -> machine.copy().disks().get(0).clusterId()).distinct().count() == 1;
        if (!oneId && lists.stream().map(VoterSet::ids).distinct().count() > 1) {
            return lists.stream().allMatch(list -> controllers.containsAll(list.ids()));
        }
        return lists.stream().allMatch(list -> controllers.containsAll(list.ids()) && list.voters().stream()
            .filter(voter -> machines.of(voter.id()).flatMap(Machine::directoryId).equals(Optional.of(voter.directoryId())))
            .count() < list.majority());
    }

    /** A metadata log that is not among the copies can still be on the node. */
    private static boolean showsEmptyLog(Machine machine) {
        boolean hasEmptySegment = machine.log().filter(log -> !log.scan().segments().isEmpty()).isPresent();
        boolean wasCollected = machine.copy().disks().get(0).notes().isPresent();
        return hasEmptySegment || wasCollected;
    }

    /** A controller that names any other address may be about to join a quorum there. */
    private static boolean asksOnlyThese(Machine machine, List<Machine> all) {
        List<String> here = all.stream().flatMap(other -> other.address().stream()).map(KafkaTools::hostAndPort).toList();
        return machine.copy().settings().filter(own -> own.values().getOrDefault(Addresses.VOTERS, "").isEmpty())
            .map(ServerSettings::controllers).filter(asked -> !asked.isEmpty() && here.containsAll(asked)).isPresent();
    }
}
