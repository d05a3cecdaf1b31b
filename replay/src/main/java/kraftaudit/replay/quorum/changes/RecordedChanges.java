package kraftaudit.replay.quorum.changes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.copy.traces.StaleVoters;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The voter changes that the segments and checkpoints of one branch hold. */
final class RecordedChanges {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final LoggedChanges logged;
    private final Watermarks watermarks;

    /** @param logged can show the voters before a record, if the segments before it are gone */
    RecordedChanges(QuorumEvidence quorum, Branch branch, LoggedChanges logged) {
        cluster = quorum.cluster();
        this.branch = branch;
        this.logged = logged;
        watermarks = Watermarks.of(quorum, branch);
    }

    List<QuorumChange> among(List<Transition> records) {
        List<QuorumChange> attempts = new ArrayList<>(staticLists());
        for (Transition transition : records) {
            // Below its fork, a branch can still have records that retention has deleted from the main one.
            boolean own = transition.appended().kind() == Cause.Kind.RECORD
                || transition.offset() >= branch.forkOffset().orElse(-1);
            if (own && transition.change() instanceof Transition.Voters voters) {
                effect(transition.appended(), voters).ifPresent(effect -> attempts.add(attempt(transition, effect)));
            }
        }
        return attempts;
    }

    /** The first voters of a cluster are no change, and neither are those of the oldest checkpoint. */
    private Optional<Effect> effect(Cause record, Transition.Voters voters) {
        if (isStaleAt(record.offset())) {
            return Optional.empty();
        }
        if (record.kind() == Cause.Kind.RECORD && isStaleAt(record.offset() - 1)) {
            return Effect.between(logged.before(record.offset(), voters.after()), voters.after());
        }
        if (record.kind() == Cause.Kind.CHECKPOINT && voters.before().isPresent()) {
            return lastProvenBefore(record).flatMap(before -> Effect.between(Optional.of(before), voters.after()));
        }
        if (voters.before().isPresent()) {
            return voters.formatted() ? Optional.empty() : Effect.between(voters.before(), voters.after());
        }
        if (record.offset() < ChangeVerdicts.FIRST_BATCH_END) {
            return Optional.empty();
        }
        if (voters.knownFirst()) {
            // Kafka refuses the upgrade unless the recorded voters are the static ones.
            List<Integer> ids = Effect.ids(voters.after());
            boolean wasStatic = branch.state().kraftVersion().within(-1, record.offset()).stream()
                .anyMatch(level -> level.known() && level.value().orElse(0) == 0);
            return wasStatic ? Optional.of(new Effect(Effect.Kind.TO_DYNAMIC, Optional.empty(),
                voters.fixed().isEmpty() ? ids : voters.fixed(), ids)) : Optional.empty();
        }
        return record.kind() == Cause.Kind.CHECKPOINT ? Optional.empty()
            : Effect.between(logged.before(record.offset(), voters.after()), voters.after());
    }

    /** The last record before a gap can have been lost, so a checkpoint after the gap is not compared with that. */
    private Optional<VoterSet> lastProvenBefore(Cause checkpoint) {
        return branch.state().voters().within(-1, checkpoint.offset()).stream()
            .filter(step -> !step.cause().equals(checkpoint) && isProven(step)).flatMap(step -> step.value().stream())
            .reduce((earlier, later) -> later);
    }

    private boolean isProven(Step<VoterSet> step) {
        Cause cause = step.cause();
        return cause.kind() == Cause.Kind.CHECKPOINT ? !isStaleAt(step.offset())
            : cluster.status(cause.offset(), cause.epoch()) == Status.PROVEN;
    }

    private boolean isStaleAt(long offset) {
        return StaleVoters.contradiction(branch.state(), branch.state().voters().at(offset),
            cluster.named(branch.copies())).isPresent();
    }

    private QuorumChange attempt(Transition transition, Effect effect) {
        Cause record = transition.appended();
        if (record.kind() == Cause.Kind.CHECKPOINT) {
            return new QuorumChange(record.offset(), record.timestamp(), OptionalLong.empty(), OptionalInt.empty(), effect,
                new SeenIn.Checkpoint(record.place().file()), new Fate.Proven(List.of()));
        }
        ChangeVerdict verdict = watermarks.verdicts().of(record, ((Transition.Voters) transition.change()).after());
        return ofRecord(new RecordAt(record.place(), record.offset(), record.epoch(), record.timestamp()), effect, verdict,
            new SeenIn.VotersRecord(record.copy(), onlyOn()), transition.proofs());
    }

    /** A static list takes effect for the records of the first leader that has it. */
    private List<QuorumChange> staticLists() {
        List<QuorumChange> attempts = new ArrayList<>();
        Map<Integer, StaticList> lists = cluster.staticLists(branch);
        Map<Integer, LogState.Sourced> elections = new HashMap<>();
        branch.state().events().of(Event.LeaderChange.class).forEach(one -> elections.putIfAbsent(one.event().at().epoch(), one));
        List<Integer> before = List.of();
        for (EpochRange epoch : branch.held().ranges()) {
            StaticList list = lists.get(epoch.epoch());
            if (list == null || list.basis() == StaticList.Basis.LAST_START) {
                continue;
            }
            if (!before.isEmpty() && !before.equals(list.ids()) && watermarks.evenIfLost(epoch.baseOffset() + 1)
                .filter(answer -> answer.span().source() == VoterSource.STATIC).isPresent()) {
                Effect effect = new Effect(Effect.Kind.STATIC_LIST, Optional.empty(), before, list.ids());
                LogState.Sourced election = elections.get(epoch.epoch());
                attempts.add(election == null ? inGap(epoch, effect, list) : ofElection(election, effect));
            }
            before = list.ids();
        }
        return attempts;
    }

    private QuorumChange ofElection(LogState.Sourced election, Effect effect) {
        RecordAt at = election.event().at();
        return ofRecord(at, effect, verdictOnList(at.offset(), at.epoch()),
            new SeenIn.Election(election.copy(), onlyOn()),
            branch.proofsOf(at.offset()));
    }

    /** The first copied record of the epoch stands for its missing election, whose time is unknown. */
    private QuorumChange inGap(EpochRange epoch, Effect effect, StaticList list) {
        return ofRecord(new RecordAt(new Place("", 0, 0), epoch.baseOffset(), epoch.epoch(), -1), effect,
            verdictOnList(epoch.baseOffset(), epoch.epoch()),
            new SeenIn.ListOfEpoch(list, onlyOn()), branch.proofsOf(epoch.baseOffset()));
    }

    private ChangeVerdict verdictOnList(long offset, int epoch) {
        Status status = cluster.status(offset, epoch);
        ChangeVerdict ofSpan = watermarks.evenIfLost(offset + 1).orElseThrow().verdict();
        return status == Status.PROVEN || ofSpan.sign().isPresent() ? ofSpan : ChangeVerdict.of(status);
    }

    private List<String> onlyOn() {
        return branch.isMain() ? List.of() : branch.holders();
    }

    private QuorumChange ofRecord(RecordAt at, Effect effect, ChangeVerdict verdict, SeenIn record, List<Proof> proofs) {
        Branch main = cluster.main().orElseThrow();
        Fate fate = switch (verdict.state()) {
            case COMMITTED -> verdict.sign().<Fate>map(sign -> new Fate.Signed(sign, proofs)).orElse(new Fate.Proven(proofs));
            case STALLED -> new Fate.Stalled(verdict.stall().orElseThrow());
            case OPEN -> verdict.isFinal() ? new Fate.Open(true, proofs) : open(at, main);
            case LOST -> new Fate.Lost(Leaders.after(cluster, main, at.epoch()).stream().mapToInt(Leader::id).findFirst(), proofs,
                Optional.empty());
        };
        return new QuorumChange(at.offset(), at.timestamp(), LongStream.of(at.timestamp()).filter(time -> time >= 0).findFirst(),
            OptionalInt.of(at.epoch()), effect, record, fate);
    }

    private Fate open(RecordAt at, Branch main) {
        if (!main.excludes(at.offset(), at.epoch())) {
            return new Fate.Open(false, List.of());
        }
        List<Integer> emptied = cluster.named(branch.holders())
            .flatMap(holder -> EmptiedVoters.behind(holder, main.held(), main.state(), cluster.copies()).stream()).distinct()
            .toList();
        return emptied.isEmpty() ? new Fate.Open(false, List.of()) : new Fate.Forgotten(emptied, Optional.empty());
    }
}
