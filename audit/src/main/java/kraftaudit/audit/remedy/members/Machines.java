package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.TakenId;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.lineage.Standings;
import kraftaudit.replay.lineage.Twins;
import kraftaudit.replay.plan.members.Ids;

/** Decides which copied machine is which node. The node id on a disk does not settle that, because disks get cloned. */
public final class Machines {
    private final Analysis analysis;
    private final Listings listings;
    private final SortedMap<Integer, Machine> byId = new TreeMap<>();
    private final List<Machine> twins = new ArrayList<>();
    private final Map<Integer, Integer> originals = new HashMap<>();
    private final List<TakenId> taken;
    private final Optional<TwinBranch> twinBranch;
    /** The offset at which a node of another history became the last leader of this one. */
    private final Optional<Long> strangersElection;

    Machines(Rivals rivals, Listings listings) {
        analysis = rivals.kept();
        this.listings = listings;
        taken = TakenId.among(analysis.copiesOfNodes(), analysis.textLogs());
        Map<Integer, List<Machine>> copies = analysis.copiesOfNodes().stream().filter(copy -> copy.id() >= 0)
            .map(copy -> new Machine(copy, analysis)).collect(Collectors.groupingBy(machine -> machine.copy().id()));
        boolean isSeries = copies.values().stream().filter(Machines::areOfOneMachine).count() > Math.max(1, copies.size() / 2);
        for (NodeCopy newest : analysis.nodes().stream().filter(copy -> copy.id() >= 0).toList()) {
            Machine machine = new Machine(newest, analysis);
            if (!isSeries && (isCurrent(machine) || !analysis.absences().isRetired(newest.id()))) {
                place(machine, copies.getOrDefault(newest.id(), List.of(machine)));
            } else if (isCurrent(machine)) {
                place(machine, List.of(machine));
            }
        }
        taken.stream().map(TakenId::machine).filter(copy -> analysis.nodesWithId(copy.id()).isEmpty())
            .map(copy -> new Machine(copy, analysis)).forEach(machine -> place(machine, List.of(machine)));
        findEditedClones();
        List<HeldOffsets> logsOfTwins = twins.stream().flatMap(twin -> twin.log().stream()).map(CopyHistory::held).toList();
        twinBranch = TwinBranch.of(logs(), logsOfTwins, listings.voters(), analysis.cluster().conflict());
        rivals.foreign().stream().flatMap(Rivals::machines).filter(machine -> machine.copy().id() >= 0)
            .forEach(this::placeForeign);
        strangersElection = findStrangersElection();
    }

    /** Whether several copies with one node id can be those of one machine on different days. */
    private static boolean areOfOneMachine(List<Machine> sameId) {
        return sameId.size() > 1 && sameId.stream().map(Machine::claimant)
            .noneMatch(sameId.get(0).claimant()::hasOtherAddressThan);
    }

    /** A disk with a taken node id is a clone if its settings name a free one, and otherwise a twin. */
    private void placeForeign(Machine machine) {
        int id = machine.copy().id();
        Optional<Integer> meant = machine.otherId().filter(other -> !byId.containsKey(other));
        if (!byId.containsKey(id)) {
            byId.put(id, machine);
        } else if (meant.isPresent()) {
            byId.put(meant.get(), machine);
            originals.put(meant.get(), id);
        } else {
            twins.add(machine);
        }
    }

    /** @param sameId all copies whose disks have the node id of the newest */
    private void place(Machine newest, List<Machine> sameId) {
        int id = newest.copy().id();
        List<Machine> claimants = new ArrayList<>();
        for (Machine machine : sameId) {
            Optional<Integer> byAddress = taken.stream().filter(one -> one.machine() == machine.copy()).map(TakenId::voter)
                .findFirst();
            if (byAddress.isPresent() || isUneditedClone(machine, sameId)) {
                int meant = byAddress.or(machine::otherId).orElseThrow();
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
        List<Machine> others = new ArrayList<>();
        for (Machine other : claimants.stream().skip(1).toList()) {
            boolean isTwin = listings.isController(id) && ranTogether(id, claimants.get(0), other);
            if (isTwin && others.stream().map(Machine::claimant).allMatch(other.claimant()::isApartFrom)) {
                others.add(other);
            }
        }
        if (!others.isEmpty()) {
            byId.put(id, claimants.get(0));
            twins.addAll(others);
        } else {
            claimants.stream().max(Comparator.comparing((Machine machine) -> isLive(machine) && isCurrent(machine)
                && !listings.hasOtherDisk(id, machine)).thenComparing(machine -> machine.copy() == newest.copy()))
                .filter(machine -> !lacksMetadataDirectory(id, machine) && !machine.isUnread())
                .filter(machine -> machine.log()
                    .filter(log -> Standings.of(analysis.cluster(), log) == Standings.Standing.FORMER_DISK).isEmpty())
                .ifPresent(machine -> byId.put(id, machine));
        }
    }

    /** How many other voters have records that its log excludes. Twins can both lead, and then the one that is followed stays. */
    private long contradictions(Machine machine) {
        List<Integer> others = Ids.minus(listings.voters(), List.of(machine.copy().id()));
        return analysis.cluster().series().current().stream().filter(other -> others.contains(other.id().nodeId().orElse(-1)))
            .filter(other -> machine.log().filter(own -> own.held().divergence(other.held()).isPresent()).isPresent()).count();
    }

    private Map<Integer, HeldOffsets> logs() {
        Map<Integer, HeldOffsets> logs = new TreeMap<>();
        byId.forEach((id, machine) -> machine.log().ifPresent(log -> logs.put(id, log.held())));
        return logs;
    }

    /** Whether twins account for every difference between the logs. */
    public boolean onlyTwinsDiverge() {
        return twinBranch.isPresent();
    }

    boolean followedTwin(int id) {
        return twinBranch.filter(branch -> branch.followers().contains(id)).isPresent();
    }

    /**
     * Whether a node has the cluster's history at first, and then the records of a leader that does not belong to it. Kafka
     * compares only epochs and offsets, so it has cut off what did not fit, and would win elections with the rest.
     */
    public boolean followedStranger(int id) {
        Optional<Machine> own = of(id).filter(machine -> machine.history() == analysis);
        return own.isPresent() && strangersElection.filter(offset -> offset < own.get().logEnd()).isPresent();
    }

    /** Whether a node of another history is the last leader of this one. */
    public boolean isLedByStranger() {
        return strangersElection.isPresent();
    }

    private Optional<Long> findStrangersElection() {
        Optional<Machine> last = listings.lastElection().flatMap(change -> of(change.leaderId()));
        if (last.isEmpty() || last.get().history() == analysis) {
            return Optional.empty();
        }
        return analysis.cluster().main().flatMap(main -> MinorityLeader.last(main.state()))
            .map(leader -> leader.at().event().at().offset());
    }

    /** The copies whose disks have the id of a node that they are not. */
    List<Machine> impostors() {
        Stream<Machine> clones = byId.keySet().stream().filter(id -> byId.get(id).copy().id() != id).map(byId::get);
        return Stream.concat(twins.stream(), clones).toList();
    }

    /** Whether its log goes on until the end. */
    boolean isLive(Machine machine) {
        return Twins.isLive(machine.copy().lastTime(), analysis.last().timestamp());
    }

    private boolean ranTogether(int id, Machine later, Machine earlier) {
        return Twins.ranTogether(later.claimant(), earlier.claimant(),
            later.address().flatMap(address -> listings.firstRegistered(id, address)), analysis.last().timestamp());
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
        boolean listsBoth = machine.copy().settings()
            .filter(own -> own.voterIds().contains(machine.copy().id()) && Addresses.listsItself(own)).isPresent();
        return idIsFree && (isElsewhere || listsBoth || sameId.stream().anyMatch(other -> other.otherId().isEmpty()));
    }

    /** Whether the machine of a node runs with the id of another. */
    boolean hasTakenId(int id) {
        return originals.containsKey(id) && taken.stream().anyMatch(one -> one.voter() == id);
    }

    /** Whether the settings of a node need another node.id. */
    boolean hasWrongId(int id) {
        return hasTakenId(id) || of(id).flatMap(Machine::otherId).isPresent() && !originals.containsKey(id);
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

    public Optional<Machine> of(int id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<Integer> ids() {
        return List.copyOf(byId.keySet());
    }

    /** Further machines that run with a node's id. */
    List<Machine> twinsOf(int id) {
        return twins.stream().filter(twin -> twin.copy().id() == id).toList();
    }

    /** The node whose disk was cloned for this one. */
    Optional<Integer> originalOf(int id) {
        return Optional.ofNullable(originals.get(id));
    }

    public Optional<ServerSettings> settings(int id) {
        return of(id).flatMap(machine -> machine.copy().settings())
            .or(() -> Optional.ofNullable(analysis.settings().get(id)).filter(own -> own.nodeId().orElse(id) == id));
    }
}
