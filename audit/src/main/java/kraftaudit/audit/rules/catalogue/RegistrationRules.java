package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.NOTE;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.RegistrationWords;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.ControllerRegistration;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.quorum.timing.Stalls;

/** V07 and V19 to V21: compares voters with the registrations of controllers and brokers at the end of the main branch. */
final class RegistrationRules {
    private static final String KRAFT_VERSION = "kraft.version";

    private RegistrationRules() {
    }

    /** The registrations and the voters at the end of the main branch. */
    private record AtEnd(Branch branch, Registrations registrations, Step<VoterSet> voters) {
        /** The recorded voters, or the ids of a static quorum. */
        SortedSet<Integer> voterIds() {
            boolean fixed = voters.known() && voters.value().isEmpty();
            return voters.value().map(VoterSet::ids).orElse(fixed ? new TreeSet<>(branch.staticVoters().ids()) : new TreeSet<>());
        }

        Optional<Integer> level() {
            return branch.state().metadataVersion().at(branch.held().endOffset()).value();
        }
    }

    private static void atEnd(ClusterInput input, Verdict verdict, String unknown, Consumer<AtEnd> check) {
        input.cluster().main().ifPresent(branch -> {
            Registrations registrations = input.registrations().orElseThrow();
            if (registrations.isComplete()) {
                check.accept(new AtEnd(branch, registrations,
                    branch.state().voters().at(Math.max(branch.held().endOffset(), branch.knownEnd()))));
            } else {
                verdict.undecided(unknown + ", as part of the log is missing");
            }
        });
    }

    // ---- V07 ----

    static void controllersVote(ClusterInput input, Verdict verdict) {
        atEnd(input, verdict, "which registered controllers are voters", end -> {
            if (!end.voters().known()) {
                verdict.undecided("which registered controllers are voters, as the last voter set is unknown");
            } else if (end.voters().value().isPresent()) {
                for (Registrations.Registration controller : end.registrations().current()) {
                    if (controller.controller()) {
                        verdict.examined();
                        if (!isKeptByStall(controller.node(), input)) {
                            noVoter(verdict, controller, end.voters().value().get());
                        }
                    }
                }
            }
        });
    }

    /** While its removal has stalled, a controller is still a committed voter. */
    private static boolean isKeptByStall(int node, ClusterInput input) {
        return Stalls.of(input.analysis().quorum()).all().stream().anyMatch(stall -> stall.isOngoing() && stall.before()
            .hasId(node));
    }

    private static void noVoter(Verdict verdict, Registrations.Registration controller, VoterSet voters) {
        // V03 reports an empty set.
        if (!voters.voters().isEmpty() && !voters.hasId(controller.node())) {
            VersionRange range = controller.features().get(LogState.METADATA_VERSION);
            String holds = range == null ? "" : "; it supports metadata.version up to " + range.max()
                + ", so an upgrade beyond that has to wait for it";
            verdict.broken(Where.of(controller), RegistrationWords.subject(controller), "",
                "is registered " + RegistrationWords.source(controller) + " but is not a voter" + holds);
        }
    }

    // ---- V19 ----

    static void endpoints(ClusterInput input, Verdict verdict) {
        atEnd(input, verdict, "at which endpoints the voters registered", end -> {
            for (Voter voter : end.voters().value().map(VoterSet::voters).orElse(List.of())) {
                end.registrations().controller(voter.id()).ifPresent(registered -> {
                    verdict.examined();
                    List<String> differences = new ArrayList<>();
                    List<Assessment> looks = new ArrayList<>();
                    for (Endpoint recorded : voter.endpoints()) {
                        List<Endpoint> same = registered.endpoints().stream().filter(e -> e.name().equals(recorded.name()))
                            .toList();
                        if (!same.contains(recorded)) {
                            differences.add(same.isEmpty() ? "no listener " + recorded.name() : same.get(0).toString());
                            same.stream().limit(1).filter(any -> looks.isEmpty())
                                .forEach(other -> looks.add(otherAddress(voter.id(), recorded, other, input.analysis())));
                        }
                    }
                    if (!differences.isEmpty()) {
                        verdict.broken(NOTE, Where.of(registered), "voter " + voter.id(),
                            voter.endpoints().stream().map(Endpoint::toString)
                            .collect(Collectors.joining(", ")) + ", as in the voters of offset " + end.voters().record().offset(),
                            "registered " + RegistrationWords.source(registered) + " with " + String.join(", ", differences),
                            looks);
                    }
                });
            }
        });
        verdict.otherwise("no voter is recorded and registered");
    }

    /** A controller registers only when it starts, and on Kafka 3.9 may only correct the voters record when it leads. */
    private static Assessment otherAddress(int id, Endpoint recorded, Endpoint registered, Analysis analysis) {
        Assessment look = Assessment.worthALook(Endpoint.class, id, id, "The voters record has the address "
                + KafkaTools.hostAndPort(recorded) + " for controller " + id + ", but it registered with "
                + KafkaTools.hostAndPort(registered) + ".")
            .because("The other controllers use the first address, and Kafka's tools use the second.");
        Optional<Endpoint> configured = Optional.ofNullable(ClusterSettings.of(analysis).byId().get(id))
            .flatMap(settings -> settings.address(recorded.name()));
        if (configured.equals(Optional.of(recorded))) {
            return look.because("Its settings have the first, and it registers again at its next start.")
                .needs(Action.restart(List.of(id)));
        }
        Optional<Integer> otherLeader = ClusterEnd.of(analysis).term().map(Term::leader).filter(leader -> leader != id);
        if (configured.equals(Optional.of(registered)) && otherLeader.isPresent()) {
            // An election can correct the record too, but a resigning leader halts if that address leads to itself.
            return look.because("Its settings have the second.").needs(Action.of(Action.Type.FOLLOW_UP, "While all voters work, "
                + "remove controller " + id + " from the voters, and add it with its own settings file."));
        }
        return look.needs(Action.of(Action.Type.CHECK, List.of(id), "Check that both addresses lead to this controller."));
    }

    // ---- V20 ----

    static void levels(ClusterInput input, Verdict verdict) {
        atEnd(input, verdict, "which levels the registered nodes support", end -> {
            SortedMap<String, Levels> levels = new TreeMap<>();
            end.branch().state().features().forEach((feature, steps) -> levels.put(feature, Levels.of(steps)));
            levels.put(KRAFT_VERSION, Levels.of(end.branch().state().kraftVersion()));
            // Nodes register again and again with the same features.
            Map<Map<String, VersionRange>, Boolean> sound = new IdentityHashMap<>();
            for (Registrations.Registration node : end.registrations().all()) {
                verdict.examined();
                if (sound.computeIfAbsent(node.features(), features -> levels.entrySet().stream()
                    .allMatch(level -> level.getValue().areIn(features.get(level.getKey()))))) {
                    continue;
                }
                levels.forEach((feature, inForce) -> Optional.ofNullable(node.features().get(feature))
                    .flatMap(range -> inForce.unsupported(node, range))
                    .ifPresent(level -> verdict.brokenBy(List.of(node.node()), Where.of(node), RegistrationWords.subject(node),
                    "support of " + feature + " " + level.value().orElseThrow()
                        + ", in force from offset " + level.offset() + " on", "registered " + RegistrationWords.source(node)
                        + " with support of "
                        + node.features().get(feature).min() + " to " + node.features().get(feature).max())));
            }
            blockers(verdict, end);
        });
        verdict.otherwise("no controller and no broker is registered");
    }

    /**
     * The levels of a feature that were ever in force.
     *
     * @param all from the lowest to the highest: most nodes support them all, and need no further look
     */
    private record Levels(Steps<Integer> steps, VersionRange all) {
        static Levels of(Steps<Integer> steps) {
            IntSummaryStatistics levels = steps.steps().stream().mapToInt(step -> step.value().orElse(0))
                .filter(Levels::isInForce).summaryStatistics();
            return new Levels(steps, new VersionRange(levels.getMin(), levels.getMax()));
        }

        private static boolean isInForce(int level) {
            return level > 0;
        }

        /** Whether a range has all of them. Without a range, nobody says that it lacks one. */
        boolean areIn(VersionRange range) {
            return range == null || range.contains(all.min()) && range.contains(all.max());
        }

        /** The first level in force during a registration that is outside its range. */
        Optional<Step<Integer>> unsupported(Registrations.Registration node, VersionRange range) {
            if (areIn(range)) {
                return Optional.empty();
            }
            return steps.within(steps.at(node.from()).offset(), node.to()).stream()
                .filter(s -> s.value().filter(level -> isInForce(level) && !range.contains(level)).isPresent()).findFirst();
        }
    }

    /** Reports voters and brokers that support fewer levels than others. V07 reports controllers that are not voters. */
    private static void blockers(Verdict verdict, AtEnd end) {
        SortedSet<Integer> voters = end.voterIds();
        List<Registrations.Registration> nodes = end.registrations().current().stream()
            .filter(node -> node.features().containsKey(LogState.METADATA_VERSION))
            .filter(node -> !node.controller() || voters.isEmpty() || voters.contains(node.node())).toList();
        int highest = nodes.stream().mapToInt(node -> node.features().get(LogState.METADATA_VERSION).max()).max().orElse(0);
        for (Registrations.Registration node : nodes) {
            int max = node.features().get(LogState.METADATA_VERSION).max();
            boolean below = end.level().filter(level -> level > max).isPresent();
            if (max < highest && !below) {
                verdict.broken(NOTE, Where.of(node), RegistrationWords.subject(node), "",
                    "registered " + RegistrationWords.source(node) + ", it supports metadata.version " + max
                    + " at most, others up to " + highest + ": it prevents an upgrade",
                    List.of(Assessment.worthALook(VersionRange.class, max, node.node(),
                    IncidentWords.sentence(RegistrationWords.subject(node)
                        + " last registered with an older Kafka release than other nodes"))
                        .because("That is normal during a rolling upgrade. Until it ends, metadata.version cannot be raised "
                            + "to the new release.")));
            }
        }
    }

    // ---- V21 ----

    static void votersRegistered(ClusterInput input, Verdict verdict) {
        atEnd(input, verdict, "which voters are registered controllers", end -> {
            if (end.level().filter(level -> level >= ControllerRegistration.FIRST_LEVEL).isEmpty()) {
                verdict.notApplicable("controllers register from metadata.version " + ControllerRegistration.FIRST_LEVEL + " on");
                return;
            }
            boolean hasAnyFailed = end.voterIds().stream()
                .anyMatch(id -> FailedRegistrations.of(id, input.analysis()).isPresent());
            if (!hasAnyFailed && end.registrations().all().stream().noneMatch(Registrations.Registration::controller)) {
                verdict.notApplicable("no controller has registered so far");
                return;
            }
            for (int id : end.voterIds()) {
                verdict.examined();
                if (end.registrations().all().stream().noneMatch(r -> r.controller() && r.node() == id)) {
                    Where where = end.voters().value().isPresent() ? Where.cause(end.voters().record()) : Where.nowhere();
                    verdict.broken(Severity.NOTE, where, "voter " + id, "",
                        "no registration as a controller, so nobody knows which levels it supports",
                        List.of(FailedRegistrations.of(id, input.analysis())
                            .orElseGet(() -> FailedRegistrations.notYet(id, input.analysis()))));
                }
            }
        });
        verdict.otherwise("nothing shows who the voters are");
    }
}
