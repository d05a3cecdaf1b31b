package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.copies.BeyondCopies;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.trouble.UnreadLog;
import kraftaudit.audit.remedy.repair.KeptLog;
import kraftaudit.audit.verdict.diagnosis.StaleNodes;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.state.Partitions;

/**
 * Finds what a recovery from one copy loses. A committed record is on a majority of the voters, so sound copies of a majority
 * together hold all of them. The copy that would win an election among these holds all of them by itself.
 */
record Losses(CaptureInput whole, CaptureHistory cluster, Recovery recovery, CopyHistory source, KeptLog kept) {

    /** @param abandons whether another history with this cluster id is given up */
    Loss loss(KeptState state, boolean abandons) throws IOException {
        Recovery.Ranked ranked = recovery.ranking().stream().filter(r -> r.copy().equals(source.id().name()))
            .findFirst().orElseThrow();
        List<VoterSet> sets = voterSets();
        TreeMap<Integer, Voter> unseen = new TreeMap<>();
        boolean majorities = !sets.isEmpty();
        for (VoterSet set : sets) {
            List<Voter> missing = set.voters().stream()
                .filter(voter -> Copies.of(cluster, voter).stream().noneMatch(this::isSound)).toList();
            if (set.ids().size() - missing.stream().map(Voter::id).distinct().count() < set.majority()) {
                majorities = false;
                missing.forEach(voter -> unseen.put(voter.id(), voter));
            }
        }
        majorities &= !hasUnknownLeader(sets);
        Optional<String> minority = MinorityLeader.last(source.state()).map(MinorityLeader::brief);
        // The user saw a high watermark that no copy reaches.
        long beyond = cluster.options().highWatermark().map(given -> given.highWatermark()
            - recovery.ranking().stream().mapToLong(Recovery.Ranked::endOffset).max().orElse(0)).filter(more -> more > 0)
            .orElse(0L);
        // Records that the source holds, but that the operator cut off.
        long cut = Math.max(0, ranked.endOffset() - kept.endOffset());
        long provenCut = Math.min(cut, Math.max(0, recovery.provenEnd() - ranked.lacksProven() - kept.endOffset()));
        // After a restore, a later epoch can replace proven records, and the offsets alone do not show that loss.
        boolean replacesProven = ranked.lacksProven() == 0 && cluster.branches().stream().anyMatch(other -> !other.isMain()
            && other.provenHeldEnd() > other.held().divergence(source.held()).orElse(Long.MAX_VALUE));
        boolean conflict = cluster.conflict() || replacesProven
            || recovery.undone().stream().anyMatch(tail -> !tail.copies().isEmpty());
        // If the copies have both logs, they show what each choice loses.
        List<Integer> stale = conflict || abandons ? List.of() : StaleNodes.withUndoneRecords(whole.analysis(cluster));
        List<TextLogs.FileRead> unread = UnreadLog.among(whole.textLogsOf(cluster).files()).stream().map(UnreadLog::file)
            .toList();
        boolean isWhole = majorities && beyond == 0 && minority.isEmpty() && !conflict && ranked.lacksProven() == 0
            && cut == 0 && stale.isEmpty() && unread.isEmpty()
            && recovery.ranking().stream().noneMatch(other -> other.role() != Recovery.Role.OBSERVER && isAhead(other));
        if (isWhole && !abandons) {
            return new Loss(true, true, false, 0, 0, 0, List.of(), List.of(), 0, false, Optional.empty(), List.of(), 0, 0,
                    List.of(),
                List.of(), OptionalLong.empty(), List.of());
        }
        LostChanges lost = LostChanges.read(whole.analysis(cluster), recovery.undone(), source, kept.endOffset(), state.state());
        return new Loss(false, isWhole, conflict, ranked.lacksProven() + provenCut, beyond,
            ranked.lacksUnproven() + cut - provenCut,
            List.copyOf(unseen.values()), lost.changes(), lost.more(), lost.replicas(), minority, lost.topics(),
            lost.partitions(change -> change.has(Partitions.LEADER)),
            lost.partitions(change -> change.has(Partitions.ISR) && !change.has(Partitions.LEADER)), stale, unread,
            ChangeVerdicts.waitingFrom(cluster), old());
    }

    /** Whether a later leader is none of the voters known here: then the log went on, and changed them. */
    private boolean hasUnknownLeader(List<VoterSet> sets) {
        return cluster.copies().stream().flatMap(copy -> Leaders.named(copy).stream())
            .anyMatch(leader -> leader.epoch() > kept.lastEpoch() && sets.stream().noneMatch(set -> set.hasId(leader.id())));
    }

    private boolean isAhead(Recovery.Ranked other) {
        return other.lastEpoch() > kept.lastEpoch() || other.lastEpoch() == kept.lastEpoch()
            && other.endOffset() > kept.endOffset();
    }

    /** The last voters that are proven, and those that were written after them. */
    private List<VoterSet> voterSets() {
        List<VoterSet> sets = new ArrayList<>();
        recovery.lastProven().flatMap(VoterSpan::voters).ifPresent(sets::add);
        source.state().voters().steps().stream()
            .filter(step -> step.offset() >= recovery.provenEnd() && step.offset() < kept.endOffset())
            .forEach(step -> step.value().ifPresent(sets::add));
        sets.removeIf(set -> set.voters().isEmpty());
        return sets;
    }

    /**
     * Whether a copy has every record that its node had acknowledged. A log that is broken may have held more; a batch that a
     * crash cut off at the very end was never acknowledged. A log that knows nothing of an epoch that its node took part in
     * is older than the files beside it.
     */
    private boolean isSound(CopyHistory copy) {
        long end = copy.held().endOffset();
        return copy.endOffset() > 0 && copy.scan().readWholeLog() && !MissingRecords.of(copy, cluster.copies()).atEnd()
            && CopyDates.isDisk(copy) && !isOlderThanItsNode(copy)
            && copy.held().firstBreak().stream().allMatch(offset -> offset == end && MissingRecords.torn(copy).isPresent());
    }

    private boolean isOlderThanItsNode(CopyHistory copy) {
        int last = Math.max(copy.held().lastEpoch().orElse(-1),
            copy.checkpoints().stream().mapToInt(checkpoint -> checkpoint.id().epoch()).max().orElse(-1));
        boolean led = cluster.copies().stream().flatMap(other -> Leaders.named(other).stream())
            .anyMatch(leader -> leader.epoch() > last && copy.id().nodeId().equals(OptionalInt.of(leader.id())));
        boolean followed = BeyondCopies.leader(cluster, recovery).filter(leader -> recovery.majorityHere()
            && Leaders.named(copy).filter(named -> named.epoch() == leader.epoch()).isPresent()).isPresent();
        boolean isOld = copy.id().nodeId().stream().anyMatch(old()::contains);
        return led || followed || isOld || copy.scan().leaderEpochs().flatMap(file -> file.value()).stream()
            .flatMap(epochs -> epochs.starts().stream()).anyMatch(start -> start.epoch() > last);
    }

    private List<Integer> old() {
        return whole.analysis(cluster).unplanned().stream().flatMap(incident -> incident.oldCopies().stream()).toList();
    }
}
