package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * Records that only the second machine of a voter has, and the nodes that fetched from it. That is no split of the quorum: the
 * voters agree, and the plan keeps the other disks.
 *
 * @param followers the nodes that cannot get back to the voters' log without losing such records, or at all
 */
record TwinBranch(List<Integer> followers) {
    /**
     * Empty if no twin has records of its own, or the logs also differ in another way.
     *
     * @param isCommitted whether both branches have committed records
     */
    static Optional<TwinBranch> of(Map<Integer, HeldOffsets> nodes, Collection<HeldOffsets> twins, List<Integer> voters,
        boolean isCommitted) {
        List<HeldOffsets> kept = voters.stream().filter(nodes::containsKey).map(nodes::get).toList();
        List<HeldOffsets> apart = twins.stream().filter(twin -> !agrees(twin, kept)).toList();
        if (apart.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> followers = new ArrayList<>();
        for (int id : nodes.keySet()) {
            HeldOffsets log = nodes.get(id);
            if (agrees(log, kept)) {
                continue;
            }
            if (voters.contains(id) || !agrees(log, apart)) {
                return Optional.empty();
            }
            // Kafka compares only epochs and offsets, so it does not see a fork within an epoch.
            if (isCommitted || kept.stream().anyMatch(other -> log.forkWithinEpoch(other).isPresent())) {
                followers.add(id);
            }
        }
        return Optional.of(new TwinBranch(List.copyOf(followers)));
    }

    private static boolean agrees(HeldOffsets log, List<HeldOffsets> others) {
        return others.stream().allMatch(other -> log.divergence(other).isEmpty());
    }
}
