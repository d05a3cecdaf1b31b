package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** Finds the places where voters and kraft.version are recorded: sets, and the control batches with their records. */
final class VoterSets {
    private VoterSets() {
    }

    /**
     * A recorded set.
     *
     * @param record the record or checkpoint from which a log has the set; empty if only a checkpoint has it
     * @param ofLog  whether the set can have been committed, because a record of the log or a checkpoint that ends above 0
     *               has it
     * @param writer the leader that wrote the record; empty if unknown, and for checkpoints
     */
    record Recorded(Where where, VoterSet set, Optional<Cause> record, boolean ofLog, OptionalInt writer) {
        /** Whether the set is proven committed. Sets from checkpoints always are. */
        boolean committed(ClusterInput input) {
            return ofLog && record.filter(cause -> cause.kind() == Cause.Kind.RECORD)
                .map(cause -> input.cluster().status(cause.offset(), cause.epoch()) == Status.PROVEN).orElse(true);
        }
    }

    /** All sets of the log, then those that only checkpoints have. */
    static List<Recorded> recorded(ClusterInput input) {
        List<Recorded> sets = new ArrayList<>();
        Set<VoterSet> seen = new LinkedHashSet<>();
        for (ClusterInput.Own own : input.lineages()) {
            Map<Integer, Leader> leaders = Leaders.all(input.cluster(), own.branch());
            for (Step<VoterSet> step : own.branch().state().voters().steps()) {
                if (step.value().isPresent() && own.has(step.offset())) {
                    Cause record = step.record();
                    Leader writer = record.kind() == Cause.Kind.RECORD ? leaders.get(record.epoch()) : null;
                    sets.add(new Recorded(Where.cause(record), step.value().get(), Optional.of(record),
                        record.kind() != Cause.Kind.ZERO_CHECKPOINT,
                        writer == null ? OptionalInt.empty() : OptionalInt.of(writer.id())));
                    seen.add(step.value().get());
                }
            }
        }
        for (CheckpointFacts checkpoint : input.checkpoints()) {
            if (checkpoint.voters().isPresent() && seen.add(checkpoint.voters().get())) {
                sets.add(new Recorded(votersRecord(checkpoint), checkpoint.voters().get(), Optional.empty(),
                    checkpoint.id().endOffset() > 0, OptionalInt.empty()));
            }
        }
        return sets;
    }

    /** The voters record of a checkpoint, or the file if it has none. */
    static Where votersRecord(CheckpointFacts checkpoint) {
        return record(checkpoint, Event.Voters.class);
    }

    /** The first record of a type in a checkpoint, or the file if it has none. */
    static Where record(CheckpointFacts checkpoint, Class<? extends Event> type) {
        return checkpoint.scan().stream().flatMap(scan -> scan.events().stream()).filter(type::isInstance).map(Event::at)
            .findFirst().map(at -> Where.inCheckpoint(checkpoint.copy(), at))
            .orElse(Where.file(checkpoint.copy(), checkpoint.file()));
    }

    /**
     * A batch of control records about leaders, voters and kraft.version.
     *
     * @param lastOffset   offset of the last of these records
     * @param leaderChange present in the first batch of an epoch
     */
    record ControlBatch(long baseOffset, long lastOffset, Optional<Event.LeaderChange> leaderChange,
        List<LogState.Sourced> voters, List<LogState.Sourced> levels) {
        /** The first voters record of the batch, or else its kraft.version. */
        LogState.Sourced first() {
            return voters.isEmpty() ? levels.get(0) : voters.get(0);
        }
    }

    /** The batches in this part of the log that have a voters record or a kraft.version. */
    static List<ControlBatch> batches(ClusterInput.Own own) {
        List<ControlBatch> batches = new ArrayList<>();
        List<LogState.Sourced> open = new ArrayList<>();
        for (LogState.Sourced sourced : own.events().of(Event.LeaderChange.class, Event.Voters.class, Event.KRaftVersion.class)) {
            if (!open.isEmpty() && open.get(0).event().at().baseOffset() != sourced.event().at().baseOffset()) {
                close(batches, open);
            }
            open.add(sourced);
        }
        close(batches, open);
        return batches;
    }

    private static void close(List<ControlBatch> batches, List<LogState.Sourced> open) {
        List<LogState.Sourced> voters = open.stream().filter(s -> s.event() instanceof Event.Voters).toList();
        List<LogState.Sourced> levels = open.stream().filter(s -> s.event() instanceof Event.KRaftVersion).toList();
        if (!voters.isEmpty() || !levels.isEmpty()) {
            batches.add(new ControlBatch(open.get(0).event().at().baseOffset(), open.get(open.size() - 1).event().at().offset(),
                open.stream().map(LogState.Sourced::event).filter(Event.LeaderChange.class::isInstance)
                .map(Event.LeaderChange.class::cast).findFirst(),
                voters, levels));
        }
        open.clear();
    }

    /** For example {@code 1 (pXTJOvkHSvGBJiqsG5prEQ), 2 (QR5VYWceZ7S0co7XrH3jWA)}. */
    static String shown(List<Voter> voters) {
        return voters.stream().map(v -> v.id() + (v.directoryId().isZero() ? "" : " (" + v.directoryId() + ")"))
            .collect(Collectors.joining(", "));
    }

    /** For example {@code {1, 2, 3}}. */
    static String ids(VoterSet set) {
        return set.ids().stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
    }
}
