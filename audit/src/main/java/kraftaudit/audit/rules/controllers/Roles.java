package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.rules.controllers.ControllerState.Role;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.traces.EmptiedVoters;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** Who was a voter on one branch at each time. Kafka acts on a change from the time of its record. */
final class Roles {
    private final NavigableMap<Long, VoterSpan> spans = new TreeMap<>();
    private final List<CopyHistory> copies;
    private final Watermarks watermarks;

    Roles(Analysis analysis, Branch branch) throws IOException {
        CaptureHistory cluster = analysis.cluster();
        watermarks = Watermarks.of(analysis.quorum(), branch);
        copies = cluster.series().current();
        LogClock clock = new LogClock(cluster, branch);
        long fork = branch.forkOffset().orElse(0);
        List<VoterSpan> all = new ArrayList<>();
        if (!branch.isMain()) {
            cluster.main().orElseThrow().spans().stream().filter(span -> span.from() <= fork).forEach(all::add);
        }
        all.addAll(branch.isMain() && !cluster.conflict() ? watermarks.table().spans() : cluster.spansOf(branch));
        long latest = Long.MIN_VALUE;
        for (VoterSpan span : all) {
            if (span.from() <= span.to() && !span.isLost()) {
                // The order of the log counts, even if a clock went back.
                latest = Math.max(latest, beginning(span, branch, clock));
                spans.put(latest, span);
            }
        }
    }

    /** In a gap, the voters become unknown with the last record before it, and known with the first one after it. */
    private static long beginning(VoterSpan span, Branch branch, LogClock clock) throws IOException {
        long offset = span.from() - 1;
        if (span.record().filter(record -> record.kind() == Cause.Kind.RECORD && record.offset() == offset).isPresent()) {
            return span.record().get().timestamp();
        }
        if (offset <= branch.held().startOffset()) {
            // An older copy can show earlier times, for which the voters at the start of this branch do not hold.
            boolean startsBranch = span.to() > branch.held().startOffset();
            return startsBranch ? clock.timeAt(branch.held().startOffset()) : Long.MIN_VALUE;
        }
        if (offset >= branch.held().endOffset()) {
            return Long.MAX_VALUE;
        }
        for (EpochRange gap : branch.held().gaps()) {
            if (gap.baseOffset() <= offset && offset < gap.endOffset()) {
                return clock.timeAt(span.voters().isEmpty() ? gap.baseOffset() - 1 : gap.endOffset());
            }
        }
        return clock.timeAt(offset);
    }

    Set<Integer> votersEver() {
        return spans.values().stream().flatMap(span -> span.voters().stream()).flatMap(voters -> voters.ids().stream())
            .collect(Collectors.toSet());
    }

    /** The role of a node from each time on. It is unknown while a change of it is undecided. */
    NavigableMap<Long, Role> of(int node) {
        NavigableMap<Long, Role> roles = new TreeMap<>(Map.of(Long.MIN_VALUE, Role.UNKNOWN));
        Role settled = Role.UNKNOWN;
        for (Map.Entry<Long, VoterSpan> entry : spans.entrySet()) {
            VoterSpan span = entry.getValue();
            Role role = span.voters().map(set -> set.ids().contains(node) ? Role.VOTER : Role.OBSERVER).orElse(Role.UNKNOWN);
            if (settled == Role.UNKNOWN || !isOpen(span)) {
                settled = role;
            }
            roles.put(entry.getKey(), role == settled ? role : Role.UNKNOWN);
        }
        copies.stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(node)))
            .max(Comparator.comparingLong(copy -> copy.held().endOffset())).ifPresent(copy -> observeWithNewDisk(copy, roles));
        return roles;
    }

    /** A leader counts majorities among the voters of a change that has stalled. */
    private boolean isOpen(VoterSpan span) {
        boolean isFinal = span.status().orElse(Status.PROVEN) == Status.PROVEN;
        return !isFinal && watermarks.verdicts().of(span).state() == ChangeVerdict.State.OPEN;
    }

    /** From its format on, a node only observes for as long as the voters record has its old directory id. */
    private void observeWithNewDisk(CopyHistory copy, NavigableMap<Long, Role> roles) {
        int node = copy.id().nodeId().orElseThrow();
        long formatted = EmptiedVoters.formatted(copy);
        Optional<DirectoryId> old = Optional.ofNullable(spans.floorEntry(formatted))
            .flatMap(span -> listedDisk(span.getValue(), node));
        boolean isReplaced = old.isPresent() && copy.id().directoryId().filter(own -> !own.equals(old.get())).isPresent();
        if (isReplaced && LogClock.isTime(formatted)) {
            roles.put(formatted, Role.OBSERVER);
            spans.tailMap(formatted).entrySet().stream().takeWhile(span -> listedDisk(span.getValue(), node).equals(old))
                .forEach(span -> roles.put(span.getKey(), Role.OBSERVER));
        }
    }

    private static Optional<DirectoryId> listedDisk(VoterSpan span, int node) {
        return span.voters().stream().flatMap(set -> set.voters().stream()).filter(voter -> voter.id() == node)
            .map(Voter::directoryId).filter(disk -> !disk.isZero()).findFirst();
    }
}
