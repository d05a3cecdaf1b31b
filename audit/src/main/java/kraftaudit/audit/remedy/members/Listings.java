package kraftaudit.audit.remedy.members;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** What the metadata log says about the controllers: its voters records, elections and registrations. */
public final class Listings {
    /** Auto-join tries every few seconds. */
    private static final long REJOINS_MS = 60_000;

    private final Analysis analysis;
    private final List<Step<VoterSet>> sets;
    private final List<Event.LeaderChange> elections;
    private final List<Registrations.Registration> registrations;
    private final Map<Integer, Set<Endpoint>> addresses = new LinkedHashMap<>();

    Listings(Analysis analysis) {
        this.analysis = analysis;
        sets = analysis.cluster().main().stream().flatMap(main -> main.state().voters().steps().stream())
                .filter(step -> step.value().isPresent()).toList();
        elections = analysis.cluster().events(Event.LeaderChange.class).toList();
        registrations = Registrations.of(analysis.quorum()).all().stream()
            .filter(Registrations.Registration::controller).toList();
        allVoters().forEach(voter -> note(voter.id(), voter.endpoints()));
        registrations.forEach(registration -> note(registration.node(), registration.endpoints()));
    }

    private void note(int id, List<Endpoint> endpoints) {
        addresses.computeIfAbsent(id, any -> new LinkedHashSet<>()).addAll(endpoints);
    }

    private Stream<Voter> allVoters() {
        return sets.stream().flatMap(step -> step.value().orElseThrow().voters().stream());
    }

    boolean isDynamic() {
        return !sets.isEmpty();
    }

    private VoterSet set(int fromEnd) {
        return sets.get(sets.size() - 1 - fromEnd).value().orElseThrow();
    }

    /** Empty if they are unknown. The quorum-state of a static voter shows only its setting, so the last election comes first. */
    List<Integer> voters() {
        if (isDynamic()) {
            boolean isKnown = analysis.cluster().main().orElseThrow().state().voters().at(Long.MAX_VALUE).value().isPresent();
            return isKnown ? List.copyOf(set(0).ids()) : List.of();
        }
        return lastElection().map(election -> election.voters().stream().map(VoterKey::id).distinct().sorted().toList())
            .orElseGet(() -> QuorumSigns.atEnd(analysis).voters());
    }

    Optional<Event.LeaderChange> lastElection() {
        return elections.stream().filter(election -> election.at().epoch() == analysis.last().epoch()).findFirst();
    }

    /** Those at the highest proven high watermark, which are other ones while a change is in progress. */
    List<Integer> committed() {
        if (sets.size() < 2) {
            return voters();
        }
        return analysis.cluster().main().flatMap(main -> Watermarks.of(analysis.quorum(), main).at(main.provenEnd()))
            .flatMap(VoterAnswer::ids).orElseGet(this::voters);
    }

    /** When the newest voters record was written; negative without one. */
    public long lastChange() {
        return isDynamic() ? sets.getLast().record().timestamp() : -1;
    }

    /** A node's entry in the newest voters record. */
    Optional<Voter> seat(int id) {
        return isDynamic() ? set(0).voters().stream().filter(voter -> voter.id() == id).findFirst() : Optional.empty();
    }

    boolean hasOtherDisk(int id, Machine machine) {
        return machine.directoryId().isPresent() && seat(id).map(Voter::directoryId)
            .filter(listed -> !listed.isZero() && !listed.equals(machine.directoryId().get())).isPresent();
    }

    Optional<Registrations.Registration> registration(int id) {
        return registrations.stream().filter(registration -> registration.node() == id && registration.current()).findFirst();
    }

    /** When a controller first registered with an address. */
    Optional<Long> firstRegistered(int id, Endpoint address) {
        return registrations.stream().filter(registration -> registration.node() == id
            && registration.endpoints().contains(address))
            .map(registration -> registration.at().timestamp()).findFirst();
    }

    /** Whether controllers register in this cluster, and this one has not. */
    boolean lacksRegistration(int id) {
        return !registrations.isEmpty() && registration(id).isEmpty();
    }

    boolean isController(int id) {
        return voters().contains(id) || registration(id).isPresent();
    }

    /** All that a controller has had, those of the voters records first and each in the order of the log. */
    List<Endpoint> addresses(int id) {
        return List.copyOf(addresses.getOrDefault(id, Set.of()));
    }

    /** Every controller that the log knows, the oldest first. */
    List<Integer> controllers() {
        return List.copyOf(addresses.keySet());
    }

    int seniority(int id) {
        return addresses.containsKey(id) ? controllers().indexOf(id) : Integer.MAX_VALUE;
    }

    /** The node that each directory id was first listed for. */
    Map<DirectoryId, Integer> firstOwners() {
        return allVoters().collect(Collectors.toMap(Voter::directoryId, Voter::id, (first, later) -> first, HashMap::new));
    }

    /** Whether a node once voted, and if its disk is known, with that disk. */
    public boolean hasVoted(int id, Optional<DirectoryId> disk) {
        if (isDynamic()) {
            return allVoters().anyMatch(voter -> voter.id() == id && disk.stream().allMatch(voter.directoryId()::equals));
        }
        return analysis.absences().isRetired(id)
            || elections.stream().flatMap(election -> election.voters().stream()).anyMatch(voter -> voter.id() == id);
    }

    /** Whether a voter's last removal was undone at once, with the same disk and address, and it has not started since. */
    boolean cameStraightBack(int id) {
        for (int i = sets.size() - 2; i > 0; i--) {
            if (!sets.get(i).value().orElseThrow().hasId(id)) {
                long removed = sets.get(i).record().timestamp();
                return seat(id).filter(sets.get(i - 1).value().orElseThrow().voters()::contains).isPresent()
                    && sets.get(i + 1).record().timestamp() - removed <= REJOINS_MS
                    && registration(id).stream().allMatch(last -> last.at().timestamp() < removed);
            }
        }
        return false;
    }
}
