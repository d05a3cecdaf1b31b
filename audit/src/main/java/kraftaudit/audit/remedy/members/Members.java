package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.nodes.QuorumEnd;
import kraftaudit.audit.facts.settings.BorrowedDirectory;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Quorum;

/** The members of one cluster's quorum, what is wrong with them, and the safe way to the quorum that the files suggest. */
public final class Members {
    private final Analysis analysis;
    private final Rivals rivals;
    private final Listings listings;
    private final Machines machines;
    private final LastLines lines;
    private final Addresses addresses;
    private final OtherClusterIds otherIds;
    private final Optional<Quorum> quorum;
    private final List<Concern> concerns;
    private final List<CopyHistory> impostors;

    private Members(Analysis analysis) {
        this.analysis = analysis;
        rivals = Rivals.of(analysis);
        listings = new Listings(analysis);
        machines = new Machines(isForeign() ? new Rivals(analysis, List.of()) : rivals, listings);
        lines = new LastLines(analysis);
        addresses = new Addresses(listings, machines, lines);
        otherIds = new OtherClusterIds(analysis, machines);
        quorum = new MemberFacts(analysis, listings, machines, lines, addresses, otherIds).quorum();
        // In the first moments of a cluster, an empty log has forgotten nothing.
        boolean isJustForming = analysis.last().offset() >= 0 && analysis.cluster().provenEnd() == 0;
        impostors = machines.impostors().stream().flatMap(machine -> machine.log().stream()).toList();
        // The model takes each disk to be on its own node.
        boolean hasMovedDisk = !BorrowedDirectory.of(analysis).isEmpty();
        concerns = isForeign() || isBeingRecovered() || isJustForming || hasMovedDisk ? List.of()
            : quorum.map(Concern::of).orElse(List.of());
    }

    /** Worked out once for each analysis. */
    public static Members of(Analysis analysis) {
        return analysis.derived(Members.class, Members::new);
    }

    /** Whether a voter runs, but fails to fetch from the leader. */
    public boolean isStuck(int id) {
        return ClusterEnd.of(analysis).voters().stream()
            .anyMatch(voter -> voter.id() == id && voter.vote() == NodeEnd.Vote.STUCK);
    }

    /** Empty if the files do not show the voters. */
    public Optional<Quorum> quorum() {
        return quorum;
    }

    /** The gravest first. */
    public List<Concern> concerns() {
        return concerns;
    }

    /** The nodes that have any of some concerns. */
    public List<Integer> concerned(Concern.Type... types) {
        return concerns.stream().filter(concern -> List.of(types).contains(concern.type()))
            .flatMap(concern -> concern.nodes().stream()).distinct().sorted().toList();
    }

    /** Whether this history was begun by mistake, beside another one of the capture that is the cluster. */
    public boolean isForeign() {
        return rivals.kept() != analysis;
    }

    /** Whether it is foreign, and has the id of another cluster too. */
    public boolean isOfOtherCluster() {
        return isForeign() && Rivals.haveOtherIds(analysis, rivals.kept());
    }

    /** Whether the plan of another cluster formats its nodes, and nothing suggests that this is the one to keep. */
    public boolean isStray() {
        return isOfOtherCluster() && rivals.perhapsReplaced().filter(other -> other == analysis).isEmpty()
            && analysis.nodes().stream().allMatch(node -> of(rivals.kept()).formatsForClusterId(node.id()));
    }

    public OtherClusterIds otherIds() {
        return otherIds;
    }

    /** Whether the steps for the members format a node again, so that nothing else has to correct its cluster id. */
    public boolean formatsForClusterId(int id) {
        return otherIds.includes(id) && concerned(Concern.Type.FOREIGN, Concern.Type.NEVER_FORMED).contains(id);
    }

    /** The history that is the cluster: this one, unless it is foreign. */
    public CaptureHistory keptHistory() {
        return rivals.kept().cluster();
    }

    /** Whether a controller was taken out of the quorum, and no longer runs. */
    public boolean isRetired(int id) {
        return analysis.absences().isRetired(id);
    }

    /** Whether a copy is of a twin or a clone, and not of the node whose id is on its disk. */
    public boolean isImpostor(CopyHistory copy) {
        return impostors.stream().anyMatch(log -> log == copy);
    }

    /** Whether a node's release can have auto-join, and its settings do not show if that is on. */
    boolean mayHideAutoJoin(int id) {
        return Releases.of(analysis, id).possibly(Behaviour.JOINS_BY_ITSELF) && machines.settings(id)
            .filter(own -> own.has(MemberFacts.AUTO_JOIN) || own.leavesAtDefault(MemberFacts.AUTO_JOIN)).isEmpty();
    }

    /** The nodes that are out of service only for what the diagnosis of the members says. */
    public List<Integer> explainedOutages() {
        return Ids.union(concerned(Concern.Type.STALE_BOOTSTRAP, Concern.Type.UNAUTHORIZED),
            Ids.those(concerned(Concern.Type.EMPTY_VOTER), this::lostOnlyMetadataDisk));
    }

    /** The nodes whose settings have another id than their disks, if the disk with that id has the same fault. */
    public List<Integer> withExchangedDisks() {
        List<Integer> mismatched = concerned(Concern.Type.OTHER_ID);
        return Ids.those(mismatched, id -> machines.of(id).flatMap(Machine::otherId).filter(mismatched::contains).isPresent());
    }

    boolean lostOnlyMetadataDisk(int id) {
        return machines.of(id).filter(machine -> machine.isBlank() && machine.copy().hasFolders()).isPresent();
    }

    /** Those of the voters whose settings are known. */
    List<NodeSettings> settingsOfVoters() {
        Map<Integer, NodeSettings> all = ClusterSettings.of(analysis).byId();
        return listings.voters().stream().filter(all::containsKey).map(all::get).toList();
    }

    /** A recovery sets the voters itself. */
    public boolean isBeingRecovered() {
        // A static quorum has its new voters only in quorum-state, until its first election.
        boolean awaitsElection = !listings.isDynamic() && Traces.awaitRecoveredQuorum(analysis.cluster());
        return awaitsElection || analysis.recovery().isPresent() || !Traces.ofUnfinishedRecovery(analysis).isEmpty();
    }

    /** Such as {@code controllers 1 and 4}. Unlike the metadata, the model also knows controllers that have never registered. */
    public String name(List<Integer> ids) {
        return name(quorum.orElseThrow(), ids);
    }

    String name(Quorum state, List<Integer> ids) {
        boolean allControllers = state.ids(member -> member.role() == Role.CONTROLLER).containsAll(ids);
        boolean hasUnknownBroker = Ids.common(ids, state.ids(member -> member.role() == Role.COMBINED)).stream()
            .flatMap(id -> machines.of(id).stream()).anyMatch(machine -> machine.history() != analysis);
        if (hasUnknownBroker) {
            return Names.nodes("node", ids);
        }
        return allControllers ? Names.nodes("controller", ids) : Nodes.of(analysis).name(ids);
    }

    public Analysis analysis() {
        return analysis;
    }

    public Rivals rivals() {
        return rivals;
    }

    public Listings listings() {
        return listings;
    }

    public Machines machines() {
        return machines;
    }

    public Addresses addresses() {
        return addresses;
    }

    /** The voters that have asked for votes since the last record, while so many others are away that nobody can win. */
    public List<Integer> askingInVain() {
        return quorum.filter(one -> one.phase() == Quorum.Phase.LEADERLESS && !one.voters(Member::isAway).isEmpty())
            .map(one -> one.voters(voter -> voter.isRunning() && lines.seeksLeader(voter.id()))).orElse(List.of());
    }

    /** The node that still leads, although it cannot commit anything. */
    public OptionalInt waitingLeader() {
        return new LastLeader(analysis).waiting();
    }

    /** Whether the quorum is shown to be without a leader at the end, and was not shut down on purpose. */
    public boolean hasLostQuorum() {
        boolean lacksVoters = quorum.filter(one -> one.phase() == Quorum.Phase.LEADERLESS)
            .filter(one -> one.voters(Member::isAway).stream().anyMatch(id -> Histories.of(analysis).node(id).isAway()))
            .isPresent();
        return QuorumEnd.of(analysis).isLeaderless() || lacksVoters && !QuorumSigns.beyondOwnLog(analysis).isEmpty();
    }
}
