package kraftaudit.audit.rules.catalogue;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.ForcedVoters;

/**
 * V22: voters that no leader wrote. If a quorum has lost its majority, people append a voters record to a log by hand, in a new
 * epoch that has no leader, after a LeaderChange record that they wrote too, or at the end of the last epoch
 * ({@link ForcedVoters}). That is a single event, so the rules about epochs and about steps between voter sets ignore it.
 */
final class VotersByHand {
    /** LeaderChange, KRaftVersion and Voters are the first records of an epoch and may be in one batch. */
    private static final int FIRST_RECORDS = 3;

    private VotersByHand() {
    }

    /** Tests whether somebody wrote a record by hand. */
    static Predicate<Cause> records(CaptureHistory cluster) {
        Set<Integer> epochs = epochs(cluster);
        List<ForcedVoters> forced = ForcedVoters.in(cluster.copies());
        return record -> epochs.contains(record.epoch())
            || forced.stream().anyMatch(edit -> edit.has(record.offset(), record.epoch()));
    }

    /** The elections with which the survivor of an edit took over the epoch of the edit, because it had voted for itself. */
    static List<RecordAt> takeovers(CaptureHistory cluster) {
        return cluster.copies().stream().flatMap(copy -> ForcedVoters.in(copy, cluster.copies()).stream()
            .flatMap(edit -> copy.state().elections().map(Event.LeaderChange::at)
                .filter(election -> election.offset() == edit.endOffset() && election.epoch() == edit.first().epoch())))
            .toList();
    }

    /** The epochs that somebody began by hand. */
    static Set<Integer> epochs(CaptureHistory cluster) {
        Set<Integer> epochs = new HashSet<>();
        for (CopyHistory copy : cluster.copies()) {
            Map<Integer, Event.LeaderChange> leaders = new HashMap<>();
            Set<Integer> withoutLeader = new HashSet<>();
            for (LogState.Sourced sourced : copy.state().events().of(Event.LeaderChange.class, Event.Voters.class)) {
                int epoch = sourced.event().at().epoch();
                switch (sourced.event()) {
                    case Event.LeaderChange change -> leaders.putIfAbsent(epoch, change);
                    case Event.Voters _ when !leaders.containsKey(epoch) -> withoutLeader.add(epoch);
                    case Event.Voters voters when isForged(leaders.get(epoch), voters, copy) -> epochs.add(epoch);
                    case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                        Event.Unusable _ -> { }
                }
            }
            // The recovery of a static quorum writes no voters, only producer ids that belong to no broker.
            copy.state().events().only(Event.ProducerIds.class).filter(ids -> ids.brokerId() < 0)
                .map(ids -> ids.at().epoch()).filter(epoch -> !leaders.containsKey(epoch)).forEach(withoutLeader::add);
            copy.epochs().stream().filter(span -> withoutLeader.contains(span.epoch()) && isWhole(span, copy))
                .forEach(span -> epochs.add(span.epoch()));
        }
        return epochs;
    }

    /**
     * Whether the voters at the beginning of an epoch cannot be from its leader. In the batch of its LeaderChange record, a
     * leader changes at most its own entry, and afterwards one voter at a time. If a majority of the previous set is unchanged,
     * other rules ask what went wrong: nobody who has a majority recovers by hand.
     */
    private static boolean isForged(Event.LeaderChange leader, Event.Voters voters, CopyHistory copy) {
        Optional<VoterSet> before = copy.state().voters().at(voters.at().baseOffset() - 1).value();
        // Before the first batch there are only the voters of the format, which can differ from node to node.
        if (before.isEmpty() || leader.at().offset() == 0 || voters.at().offset() >= leader.at().offset() + FIRST_RECORDS) {
            return false;
        }
        VoterChange change = before.get().changeTo(new VoterSet(voters.voters()));
        boolean others = !change.keepsMembers() || change.updated().stream().anyMatch(voter -> voter.id() != leader.leaderId());
        boolean beside = voters.at().baseOffset() == leader.at().baseOffset();
        return (beside ? others : change.steps() > 1) && ForcedVoters.keepsNoMajority(before.get(), voters);
    }

    /** If the epoch is incomplete here, its LeaderChange record may only be missing. */
    private static boolean isWhole(EpochSpan span, CopyHistory copy) {
        return span.startIsHere() && span.startOffset() > 0 && copy.held().firstBreak().stream()
            .noneMatch(offset -> offset < span.endOffset());
    }

    private static boolean hasLeader(ClusterInput.Own own, int epoch) {
        return own.branch().state().elections().anyMatch(change -> change.at().epoch() == epoch);
    }

    static void none(ClusterInput input, Verdict verdict) {
        Set<Integer> epochs = epochs(input.cluster());
        List<Assessment> explained = epochs.isEmpty() || Traces.ofUnfinishedRecovery(input.analysis()).isEmpty() ? List.of()
            : List.of(Assessment.of(Urgency.ACT_NOW, Shared.BEGUN_RECOVERY, "").as(Assessment.Role.DETAIL));
        for (ClusterInput.Own own : input.lineages()) {
            Optional<VoterSet> before = Optional.empty();
            for (Step<VoterSet> step : own.branch().state().voters().steps()) {
                if (step.value().isPresent() && own.has(step.offset())) {
                    verdict.examined();
                    if (epochs.contains(step.record().epoch())) {
                        verdict.broken(Severity.IRREGULAR, Where.cause(step.record()),
                            "voters set by hand at offset " + step.offset(), "a record that a leader wrote",
                            VoterSets.ids(step.value().get()) + before.map(set -> " in place of " + VoterSets.ids(set)).orElse("")
                                + ", in epoch " + step.record().epoch() + (hasLeader(own, step.record().epoch())
                                ? ", whose leader could not change them" : ", which never had a leader"), explained);
                    }
                }
                before = step.value();
            }
            forced(own, input.cluster(), verdict);
        }
        verdict.otherwise("no voters are recorded in the log");
    }

    /** The records of one edit are one finding. */
    private static void forced(ClusterInput.Own own, CaptureHistory cluster, Verdict verdict) {
        Steps<VoterSet> voters = own.branch().state().voters();
        Set<Long> reported = new HashSet<>();
        for (ForcedVoters edit : ForcedVoters.in(cluster.named(own.branch().copies()).toList())) {
            long offset = edit.first().offset();
            if (own.has(offset) && reported.add(offset)) {
                String result = voters.at(edit.endOffset() - 1).value().map(VoterSets::ids).orElse("other voters");
                String replaced = voters.at(offset - 1).value().map(set -> " in place of " + VoterSets.ids(set)).orElse("");
                verdict.broken(Severity.IRREGULAR, Where.cause(voters.at(offset).record()),
                    "voters set by hand at offset " + offset, "a record that a leader wrote",
                    result + replaced + ", in epoch " + edit.first().epoch() + ", whose leader had written its last record "
                        + (edit.first().timestamp() - edit.leaderEnd()) / 1000 + " s earlier");
            }
        }
    }
}
