package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.print.English;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.replay.Branch;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;

/** E06 to E08 and E12: the contents of LeaderChange records. */
final class LeaderChangeRules {
    private LeaderChangeRules() {
    }

    private static Event.LeaderChange change(LogState.Sourced sourced) {
        return (Event.LeaderChange) sourced.event();
    }

    private static SortedSet<Integer> ids(List<VoterKey> voters) {
        return voters.stream().map(VoterKey::id).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String shown(SortedSet<Integer> ids) {
        return ids.isEmpty() ? "nobody" : English.list(ids);
    }

    private static String subject(Event.LeaderChange change) {
        return "epoch " + change.at().epoch();
    }

    // ---- E06 ----

    static void leaderListed(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : own.events().of(Event.LeaderChange.class)) {
                Event.LeaderChange change = change(sourced);
                SortedSet<Integer> listed = ids(change.voters());
                verdict.examined();
                if (!listed.contains(change.leaderId()) && !justRemoved(own.branch().state(), change)) {
                    verdict.broken(Where.event(sourced), subject(change), "a leader among the voters listed, " + shown(listed),
                        "leader " + change.leaderId());
                }
            }
        }
    }

    /** Whether the last voters record before the election removed the leader. */
    private static boolean justRemoved(LogState state, Event.LeaderChange change) {
        Step<VoterSet> now = state.voters().at(change.at().offset() - 1);
        if (now.value().isEmpty() || now.offset() < 0 || now.value().get().hasId(change.leaderId())) {
            return false;
        }
        return state.voters().at(now.offset() - 1).value().filter(before -> before.hasId(change.leaderId())).isPresent();
    }

    // ---- E07 ----

    static void granted(ClusterInput input, Verdict verdict) {
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : own.events().of(Event.LeaderChange.class)) {
                if (!byHand.contains(sourced.event().at().epoch())) {
                    verdict.examined();
                    granted(verdict, sourced, change(sourced));
                }
            }
        }
    }

    private static void granted(Verdict verdict, LogState.Sourced sourced, Event.LeaderChange change) {
        SortedSet<Integer> listed = ids(change.voters());
        SortedSet<Integer> granting = ids(change.grantingVoters());
        SortedSet<Integer> outside = new TreeSet<>(granting);
        outside.removeAll(listed);
        int needed = listed.size() / 2 + 1;
        int counted = granting.size() - outside.size();
        if (counted < needed) {
            verdict.broken(Where.event(sourced), subject(change), "a majority of the voters listed, " + shown(listed),
                counted + " of " + listed.size() + " granted, " + needed + " needed");
        }
        if (!outside.isEmpty()) {
            verdict.broken(IRREGULAR, Where.event(sourced), subject(change),
                "granting voters among those listed, " + shown(listed),
                shown(outside) + " granted, but "
                    + (outside.size() == 1 ? "is not a listed voter" : "are not listed voters"));
        }
        if (listed.contains(change.leaderId()) && !granting.contains(change.leaderId()) && counted >= needed) {
            verdict.broken(IRREGULAR, Where.event(sourced), subject(change),
                "leader " + change.leaderId() + " among the granting voters",
                shown(granting) + " granted");
        }
    }

    // ---- E08 ----

    /** The voters that decided an election, and where they come from. */
    private record Expected(SortedSet<Integer> ids, String source, Severity severity) {
    }

    static void votersListed(ClusterInput input, Verdict verdict) {
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            List<LogState.Sourced> changes = own.branch().state().events().of(Event.LeaderChange.class);
            Map<Long, Expected> besides = besides(own.branch());
            for (int i = 0; i < changes.size(); i++) {
                if (own.has(changes.get(i).event().at().offset()) && !byHand.contains(changes.get(i).event().at().epoch())) {
                    votersListed(own.branch(), verdict, changes, i, besides);
                }
            }
        }
    }

    private static void votersListed(Branch branch, Verdict verdict, List<LogState.Sourced> changes, int index,
        Map<Long, Expected> besides) {
        LogState.Sourced sourced = changes.get(index);
        Event.LeaderChange change = change(sourced);
        Step<VoterSet> step = branch.state().voters().at(change.at().baseOffset() - 1);
        Expected beside = besides.get(change.at().baseOffset());
        List<Expected> expected = step.value().isPresent()
                ? List.of(new Expected(step.value().get().ids(), recorded(step), Severity.IRREGULAR))
            : step.known() ? fixed(branch, changes, index) : beside == null ? List.of() : List.of(beside);
        if (expected.isEmpty() && !step.known()) {
            verdict.undecided("which voters the LeaderChange record at " + change.at().offset()
                + " should list, as those in force before it are not known");
        }
        verdict.examined(expected.isEmpty() ? 0 : 1);
        expected.stream().filter(wanted -> !wanted.ids().equals(ids(change.voters()))).findFirst().ifPresent(wanted ->
            verdict.broken(wanted.severity(), Where.event(sourced), subject(change),
                "voters " + shown(wanted.ids()) + ", " + wanted.source(), "voters " + shown(ids(change.voters()))
                    + (wanted.severity() == Severity.NOTE ? ", so controller.quorum.voters was changed" : "")));
    }

    private static String recorded(Step<VoterSet> step) {
        return switch (step.record().kind()) {
            case CHECKPOINT -> "as in the checkpoint that ends at " + (step.record().offset() + 1);
            case ZERO_CHECKPOINT -> "as in the zero checkpoint of " + step.record().copy();
            default -> "as recorded at " + step.record().offset();
        };
    }

    /**
     * The voters records, by the base offset of their batch. A record in the first batch of an epoch does not change any ids,
     * so it tells them if nothing before it does.
     */
    private static Map<Long, Expected> besides(Branch branch) {
        Map<Long, Expected> besides = new HashMap<>();
        branch.state().events().only(Event.Voters.class).forEach(voters -> besides.putIfAbsent(voters.at().baseOffset(),
            new Expected(new VoterSet(voters.voters()).ids(), "as recorded in the same batch at " + voters.at().offset(),
                    Severity.IRREGULAR)));
        return besides;
    }

    /**
     * The voters of a static quorum: for the last election those of the configuration, and those of the previous election. A
     * change from one election to the next is only history, unless the quorum went on without it on another branch.
     */
    private static List<Expected> fixed(Branch branch, List<LogState.Sourced> changes, int index) {
        Step<Integer> level = branch.state().kraftVersion().at(changes.get(index).event().at().baseOffset() - 1);
        List<Expected> expected = new ArrayList<>();
        if (!level.known() || level.value().orElse(0) > 0) {
            return expected;
        }
        if (index == changes.size() - 1) {
            branch.staticVoters().claim().ifPresent(
                claim -> expected.add(new Expected(new TreeSet<>(claim.ids()), "the static voters by " + claim.source(),
                        Severity.IRREGULAR)));
        }
        if (index > 0) {
            LogState.Sourced last = changes.get(index - 1);
            expected.add(new Expected(ids(change(last).voters()), "the static voters that the LeaderChange record at "
                + last.event().at().offset() + " lists", branch.isMain() ? Severity.NOTE : IRREGULAR));
        }
        return expected;
    }

    // ---- E12 ----

    static void elected(ClusterInput input, Verdict verdict) {
        Set<Integer> byHand = VotersByHand.epochs(input.cluster());
        for (ClusterInput.Own own : input.lineages()) {
            for (LogState.Sourced sourced : own.events().of(Event.LeaderChange.class)) {
                if (!byHand.contains(sourced.event().at().epoch())) {
                    verdict.examined();
                    MinorityLeader.of(own.branch().state(), sourced, change(sourced)).ifPresent(minority -> {
                        VoterSet voters = minority.inForce().value().orElseThrow();
                        String expected = "the votes of " + voters.majority() + " of voters " + shown(voters.ids());
                    Optional<Split> split = LostBranches.splitBy(input.cluster(), own.branch(), minority);
                    if (split.isPresent()) {
                        verdict.broken(Severity.VIOLATION, Where.event(sourced), "", expected, minority.sentence(),
                            List.of(LostBranches.split(input.analysis(), split.get())));
                    } else {
                        verdict.brokenBy(List.copyOf(ids(change(sourced).grantingVoters())), Where.event(sourced), "", expected,
                            minority.sentence());
                    }
                });
                }
            }
        }
    }
}
