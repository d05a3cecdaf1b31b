package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import kraftaudit.audit.English;
import kraftaudit.audit.Locator;
import kraftaudit.audit.answers.Attempt.Fate;
import kraftaudit.audit.answers.Reconfiguration.Kind;
import kraftaudit.audit.answers.Reconfiguration.Source;
import kraftaudit.audit.watermarks.ChangeVerdict;
import kraftaudit.audit.watermarks.ChangeVerdicts;
import kraftaudit.audit.watermarks.Watermarks;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Proof;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.traces.EmptiedVoters;
import kraftaudit.replay.traces.StaleVoters;
import kraftaudit.replay.traces.StaticList;

/** The voter changes that the segments and checkpoints of one branch hold. */
final class RecordedChanges {
    private final CaptureHistory cluster;
    private final Branch branch;
    private final LoggedChanges logged;
    private final Watermarks watermarks;

    /** @param logged can show the voters before a record, if the segments before it are gone */
    RecordedChanges(CaptureHistory cluster, Branch branch, LoggedChanges logged) {
        this.cluster = cluster;
        this.branch = branch;
        this.logged = logged;
        watermarks = Watermarks.withoutLineage(cluster, branch);
    }

    List<Attempt> among(List<Transition> records) {
        List<Attempt> attempts = new ArrayList<>(staticLists());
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
            return wasStatic ? Optional.of(new Effect(Kind.TO_DYNAMIC, Optional.empty(),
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
            branch.copies().stream().flatMap(name -> cluster.copy(name).stream())).isPresent();
    }

    private Attempt attempt(Transition transition, Effect effect) {
        Cause record = transition.appended();
        if (record.kind() == Cause.Kind.CHECKPOINT) {
            return new Attempt(record.offset(), record.timestamp(), OptionalLong.empty(), OptionalInt.empty(), effect,
                Source.CHECKPOINT, Optional.empty(), Grounds.proven("the checkpoint " + record.place().file()
                    + " lists different voters from the log before it; no copy holds the records between them", List.of()));
        }
        ChangeVerdict verdict = watermarks.verdicts().of(record, ((Transition.Voters) transition.change()).after());
        return ofRecord(new RecordAt(record.place(), record.offset(), record.epoch(), record.timestamp()), effect, verdict,
            "the record at " + Locator.offset(record.copy(), record.offset()).text(), transition.proofs());
    }

    /** A static list takes effect for the records of the first leader that has it. */
    private List<Attempt> staticLists() {
        List<Attempt> attempts = new ArrayList<>();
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
                Effect effect = new Effect(Kind.STATIC_LIST, Optional.empty(), before, list.ids());
                LogState.Sourced election = elections.get(epoch.epoch());
                attempts.add(election == null ? inGap(epoch, effect, list) : ofElection(election, effect));
            }
            before = list.ids();
        }
        return attempts;
    }

    private Attempt ofElection(LogState.Sourced election, Effect effect) {
        RecordAt at = election.event().at();
        return ofRecord(at, effect, verdictOnList(at.offset(), at.epoch()),
            "the election at " + Locator.offset(election.copy(), at.offset()).text(),
            branch.proofsOf(at.offset()));
    }

    /** The first copied record of the epoch stands for its missing election, whose time is unknown. */
    private Attempt inGap(EpochRange epoch, Effect effect, StaticList list) {
        return ofRecord(new RecordAt(new Place("", 0, 0), epoch.baseOffset(), epoch.epoch(), -1), effect,
            verdictOnList(epoch.baseOffset(), epoch.epoch()),
            "the list of epoch " + epoch.epoch() + " from " + list.source(), branch.proofsOf(epoch.baseOffset()));
    }

    private ChangeVerdict verdictOnList(long offset, int epoch) {
        Status status = cluster.status(offset, epoch);
        ChangeVerdict ofSpan = watermarks.evenIfLost(offset + 1).orElseThrow().verdict();
        return status == Status.PROVEN || ofSpan.sign().isPresent() ? ofSpan : ChangeVerdict.of(status);
    }

    private Attempt ofRecord(RecordAt at, Effect effect, ChangeVerdict verdict, String record, List<Proof> proofs) {
        Branch main = cluster.main().orElseThrow();
        String where = record + (branch.isMain() ? "" : ", only on " + English.and(branch.holders()));
        Fate fate = switch (verdict.state()) {
            case COMMITTED -> verdict.sign().map(sign -> Grounds.committed(where, sign, proofs))
                .orElseGet(() -> Grounds.proven(where, proofs));
            case STALLED -> Grounds.stalled(where, verdict.stall().orElseThrow());
            case OPEN -> verdict.isFinal() ? Grounds.onlyFinal(where, proofs) : open(where, at, main);
            case LOST -> Grounds.lost(where, Leader.after(cluster, main, at.epoch()).stream().mapToInt(Leader::id).findFirst(),
                proofs);
        };
        return new Attempt(at.offset(), at.timestamp(), LongStream.of(at.timestamp()).filter(TimeWords::isTime).findFirst(),
            OptionalInt.of(at.epoch()), effect, Source.METADATA_LOG, Optional.empty(), fate);
    }

    private Fate open(String record, RecordAt at, Branch main) {
        if (!main.excludes(at.offset(), at.epoch())) {
            return Grounds.open(record);
        }
        List<Integer> emptied = branch.holders().stream().flatMap(name -> cluster.copy(name).stream())
            .flatMap(holder -> EmptiedVoters.behind(holder, main.held(), main.state(), cluster.copies()).stream()).distinct()
            .toList();
        return emptied.isEmpty() ? Grounds.open(record) : Grounds.forgotten(record, emptied);
    }
}
