package kraftaudit.audit.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.members.Ids;

/** Decides which copied machine is which node. The node id on a disk does not settle that, because disks get cloned. */
final class Machines {
    /** Two copies whose logs both end this close to the end were fetching at the same time. */
    private static final long TOGETHER_MS = 10_000;

    private final Analysis analysis;
    private final Listings listings;
    private final SortedMap<Integer, Machine> byId = new TreeMap<>();
    private final Map<Integer, Machine> twins = new HashMap<>();
    private final Map<Integer, Integer> originals = new HashMap<>();

    Machines(Rivals rivals, Listings listings) {
        analysis = rivals.kept();
        this.listings = listings;
        Map<Integer, List<Machine>> copies = analysis.copiesOfNodes().stream().filter(copy -> copy.id() >= 0)
            .map(copy -> new Machine(copy, analysis)).collect(Collectors.groupingBy(machine -> machine.copy().id()));
        boolean isSeries = copies.values().stream().filter(same -> same.size() > 1).count() > Math.max(1, copies.size() / 2);
        for (NodeCopy newest : analysis.nodes().stream().filter(copy -> copy.id() >= 0).toList()) {
            Machine machine = new Machine(newest, analysis);
            if (!isSeries) {
                place(machine, copies.getOrDefault(newest.id(), List.of(machine)));
            } else if (isCurrent(machine)) {
                place(machine, List.of(machine));
            }
        }
        findEditedClones();
        rivals.foreign().forEach(history -> history.nodes().stream().filter(copy -> copy.id() >= 0)
            .forEach(copy -> byId.putIfAbsent(copy.id(), new Machine(copy, history))));
    }

    /** @param sameId all copies whose disks have the node id of the newest */
    private void place(Machine newest, List<Machine> sameId) {
        int id = newest.copy().id();
        List<Machine> claimants = new ArrayList<>();
        for (Machine machine : sameId) {
            if (isUneditedClone(machine, sameId)) {
                int meant = machine.otherId().orElseThrow();
                byId.put(meant, machine);
                originals.put(meant, id);
            } else {
                claimants.add(machine);
            }
        }
        // One that has gone on without the other has acknowledged records in the voter's name, and so has to stay.
        claimants.sort(Comparator.comparingLong(this::contradictions)
            .thenComparingLong((Machine machine) -> isLive(machine) ? Long.MIN_VALUE : -machine.copy().lastTime())
            .thenComparingInt(machine -> seniority(id, machine)));
        if (claimants.size() > 1 && listings.isController(id) && ranTogether(id, claimants.get(0), claimants.get(1))) {
            byId.put(id, claimants.get(0));
            twins.put(id, claimants.get(1));
        } else {
            claimants.stream().max(Comparator.comparing((Machine machine) -> isLive(machine) && isCurrent(machine)
                && !listings.hasOtherDisk(id, machine)).thenComparing(machine -> machine.copy() == newest.copy()))
                .filter(machine -> !lacksMetadataDirectory(id, machine) && !machine.isUnread())
                .ifPresent(machine -> byId.put(id, machine));
        }
    }

    /** How many other voters have records that its log excludes. Twins can both lead, and then the one that is followed stays. */
    private long contradictions(Machine machine) {
        List<Integer> others = Ids.minus(listings.voters(), List.of(machine.copy().id()));
        return analysis.cluster().series().current().stream().filter(other -> others.contains(other.id().nodeId().orElse(-1)))
            .filter(other -> machine.log().filter(own -> own.held().divergence(other.held()).isPresent()).isPresent()).count();
    }

    /** Whether there is a twin, and the logs of the voters agree without it. */
    boolean onlyTwinsDiverge() {
        if (twins.isEmpty()) {
            return false;
        }
        List<HeldOffsets> logs = listings.voters().stream().flatMap(id -> of(id).stream())
            .filter(machine -> machine.history() == analysis)
            .flatMap(machine -> machine.log().stream()).map(CopyHistory::held).toList();
        return logs.stream().allMatch(one -> logs.stream().allMatch(other -> one.divergence(other).isEmpty()));
    }

    /** Whether an observer has followed the twin that is to stop. Kafka cannot see that, because both led the same epoch. */
    boolean followedTwin(Machine observer) {
        return onlyTwinsDiverge() && twins.keySet().stream().flatMap(id -> byId.get(id).log().stream())
            .anyMatch(kept -> observer.log().filter(own -> own.held().forkWithinEpoch(kept.held()).isPresent()).isPresent());
    }

    /** Whether its log goes on until the end. */
    boolean isLive(Machine machine) {
        return analysis.last().timestamp() - machine.copy().lastTime() <= TOGETHER_MS;
    }

    /** If one had stopped before the other registered, the node has only moved. */
    private boolean ranTogether(int id, Machine later, Machine earlier) {
        boolean overlap = later.address().flatMap(address -> listings.firstRegistered(id, address))
            .filter(time -> time < earlier.copy().lastTime()).isPresent();
        boolean wasEmptied = !earlier.hasRecords() && earlier.directoryId().equals(later.directoryId());
        return later.isApartFrom(earlier) && (isLive(earlier) || overlap || wasEmptied);
    }

    private boolean isCurrent(Machine machine) {
        return machine.log().stream().allMatch(log -> analysis.cluster().series().isCurrent(log.id().name()));
    }

    /** A copy of only a node's other log directories shows nothing about its vote. */
    private boolean lacksMetadataDirectory(int id, Machine machine) {
        NodeCopy copy = machine.copy();
        return machine.log().isEmpty() && (copy.configured().size() > copy.disks().size()
            || copy.disks().stream().allMatch(disk -> disk.servedBroker()) && listings.hasOtherDisk(id, machine));
    }

    /** Another node.id in the settings is a slip, unless the node of the disk is shown to be elsewhere. */
    private boolean isUneditedClone(Machine machine, List<Machine> sameId) {
        boolean idIsFree = machine.otherId().filter(meant -> analysis.nodes().stream().noneMatch(copy -> copy.id() == meant))
            .isPresent();
        List<Endpoint> known = listings.addresses(machine.copy().id());
        boolean isElsewhere = !known.isEmpty() && machine.address().filter(own -> Addresses.hasHost(own) && !known.contains(own))
            .isPresent();
        return idIsFree && (isElsewhere || sameId.stream().anyMatch(other -> other.otherId().isEmpty()));
    }

    /** The original has the listed disk, and had its address first. */
    private int seniority(int id, Machine machine) {
        if (listings.hasOtherDisk(id, machine)) {
            return Integer.MAX_VALUE;
        }
        return machine.address().map(listings.addresses(id)::indexOf).filter(place -> place >= 0).orElse(Integer.MAX_VALUE - 1);
    }

    private void findEditedClones() {
        Map<DirectoryId, Integer> owners = listings.firstOwners();
        List<Integer> oldestFirst = byId.keySet().stream().filter(id -> !originals.containsKey(id))
            .sorted(Comparator.comparingInt(listings::seniority)).toList();
        for (int id : oldestFirst) {
            byId.get(id).directoryId().map(disk -> owners.computeIfAbsent(disk, any -> id))
                .filter(owner -> owner != id && (byId.containsKey(owner) || listings.seat(owner).isPresent()))
                .ifPresent(owner -> originals.put(id, owner));
        }
    }

    Optional<Machine> of(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<Integer> ids() {
        return List.copyOf(byId.keySet());
    }

    /** A second machine that runs with a node's id. */
    Optional<Machine> twinOf(int id) {
        return Optional.ofNullable(twins.get(id));
    }

    /** The node whose disk was cloned for this one. */
    Optional<Integer> originalOf(int id) {
        return Optional.ofNullable(originals.get(id));
    }

    Optional<ServerSettings> settings(int id) {
        return of(id).flatMap(machine -> machine.copy().settings())
            .or(() -> Optional.ofNullable(analysis.settings().get(id)).filter(own -> own.nodeId().orElse(id) == id));
    }
}
