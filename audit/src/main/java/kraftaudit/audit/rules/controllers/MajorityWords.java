package kraftaudit.audit.rules.controllers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Says why a voter change was lost, or why a leader lost its majority. */
public record MajorityWords(Analysis analysis) {
    /** At most three sentences: the majority that it needed, who missed it, and why they did. */
    public List<String> why(Shortfall lost) {
        QuorumChange change = lost.change();
        List<String> sentences = new ArrayList<>(List.of("The change" + Times.ifKnown(" of ", change.timestamp().orElse(-1))
            + " (metadata offset " + change.offset().orElseThrow() + ") " + majority(lost) + "."));
        if (lost.reached().size() >= lost.needed()) {
            sentences.add("Kafka keeps what a majority has, so something else took it away, such as a restore from a backup.");
        } else if (lost.missedBy().isEmpty()) {
            sentences.add("The files do not show which voters missed it.");
        } else {
            sentences.addAll(why(lost.tail().orElseThrow(), lost.missedBy()));
        }
        return sentences;
    }

    /** A clause for a headline; empty if the files do not show who missed it. */
    public static Optional<String> neverReached(Shortfall lost) {
        return lost.missedBy().isEmpty() ? Optional.empty() : Optional.of("it never reached " + name(lost.missedBy()));
    }

    /** A clause without a subject. */
    public static String majority(Shortfall lost) {
        int voters = lost.change().after().size();
        String needed = "needed " + lost.needed() + " of the " + Names.count(voters, "new voter");
        if (lost.reached().isEmpty()) {
            return needed + ", and none is shown to have had it";
        }
        boolean allAreShown = lost.reached().size() + lost.missedBy().size() == voters && lost.reached().size() < lost.needed();
        String only = lost.reached().containsAll(lost.holders()) ? ", but only " : ", but of those only ";
        return allAreShown ? needed + only + name(lost.reached()) + " had it"
            : needed + ", and " + name(lost.reached()) + Names.verb(lost.reached().size(), "is", "are") + " shown to have had it";
    }

    /** Why a leader lost its majority, in two sentences: who stopped fetching, and why. */
    public List<String> why(MissedFetches missed) {
        return switch (missed) {
            case Resignation resigned -> List.of(
                "Leader " + resigned.leader().orElseThrow() + " needed " + Quorum.majorityOf(resigned.voters())
                    + " of the " + resigned.voters().size() + " voters, and resigned because it got no fetch from "
                    + name(missed.missedBy()) + " (" + resigned.line() + ").", causes(missed, missed.missedBy()));
            case LostTail tail -> why(tail, missed.missedBy());
        };
    }

    private List<String> why(LostTail tail, List<Integer> voters) {
        String leader = tail.leader().isPresent() ? "leader " + tail.leader().getAsInt() : "the leader";
        String others = tail.fetchedBy().isEmpty() ? "" : ", although " + name(tail.fetchedBy()) + " did";
        return List.of(IncidentWords.sentence(name(voters) + " did not fetch the records of " + leader + " from offset "
            + tail.offset() + " on" + others), causes(tail, voters));
    }

    private String causes(MissedFetches missed, List<Integer> voters) {
        List<String> causes = new ArrayList<>();
        dropouts(missed, voters).forEach((dropout, ids) -> causes.add(clause(dropout, ids, missed)));
        return IncidentWords.sentence(String.join("; ", causes));
    }

    /** Unless the voters' own logs show what happened to them, the fault can be on either side. */
    public List<Action> steps(MissedFetches missed) {
        Map<Dropout, List<Integer>> dropouts = dropouts(missed, missed.missedBy());
        List<Action> steps = new ArrayList<>();
        if (dropouts.containsKey(Dropout.KILLED)) {
            steps.add(Action.of(Action.Type.FOLLOW_UP, dropouts.get(Dropout.KILLED), AbsenceWords.advice(CauseKind.KILLED)));
        }
        if (dropouts.containsKey(Dropout.FROZEN)) {
            steps.add(Action.of(Action.Type.FOLLOW_UP, dropouts.get(Dropout.FROZEN), AbsenceWords.advice(CauseKind.FROZEN)));
        }
        // The diagnosis of a quorum that keeps losing its leaders has its own steps.
        boolean goesOn = Nodes.of(analysis).quorum().shortTerms().stream().anyMatch(term -> term.elected() <= missed.elected());
        if (!goesOn && !Set.of(Dropout.DOWN, Dropout.KILLED, Dropout.FROZEN).containsAll(dropouts.keySet())) {
            steps.add(Action.of(Action.Type.FOLLOW_UP, missed.bothSides(), "Check server.log, the GC log and the system logs "
                + "around " + Times.second(missed.lastHeard()) + ", for a pause or a network fault on either side.")
                .about(new Purpose.LostMajority(missed.epoch())));
        }
        return steps;
    }

    private Map<Dropout, List<Integer>> dropouts(MissedFetches missed, List<Integer> voters) {
        return voters.stream().collect(Collectors.groupingBy(id -> Dropout.of(analysis, missed, id), TreeMap::new,
            Collectors.toList()));
    }

    private static String clause(Dropout dropout, List<Integer> ids, MissedFetches missed) {
        String were = name(ids) + Names.verb(ids.size(), "was", "were");
        String lag = missed.isLong() ? "" : ", or the leader failed right after writing";
        return switch (dropout) {
            case DOWN -> were + " down";
            case KILLED -> were + " killed, at some time before the next election";
            case FROZEN -> were + " frozen";
            case NO_CONTACT -> name(ids) + " kept running, but the requests to the leader timed out";
            case SILENT -> "the files do not show whether " + were + " frozen or cut off from the leader" + lag;
            case NOT_SHOWN -> "the files do not show whether " + were + " down, frozen or cut off" + lag;
        };
    }

    private static String name(List<Integer> ids) {
        return Names.nodes("controller", ids);
    }
}
