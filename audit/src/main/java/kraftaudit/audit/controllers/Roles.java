package kraftaudit.audit.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.controllers.ControllerState.Role;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.EpochRange;

/** Who was a voter on one branch at each time. A committed change counts from the time of its record. */
final class Roles {
    private final NavigableMap<Long, VoterSpan> spans = new TreeMap<>();

    Roles(CaptureHistory cluster, Branch branch) throws IOException {
        LogClock clock = new LogClock(cluster, branch);
        long fork = branch.forkOffset().orElse(0);
        List<VoterSpan> all = new ArrayList<>();
        if (!branch.isMain()) {
            cluster.main().orElseThrow().spans().stream().filter(span -> span.from() <= fork).forEach(all::add);
        }
        all.addAll(cluster.spansOf(branch));
        long latest = Long.MIN_VALUE;
        for (VoterSpan span : all) {
            if (span.from() <= span.to() && !span.status().equals(Optional.of(Status.LOST))) {
                // The order of the log counts, even if a clock went back.
                latest = Math.max(latest, beginning(span, branch, clock));
                spans.put(latest, span);
            }
        }
    }

    /** In a gap, the voters become unknown with the last record before it, and known with the first one after it. */
    private static long beginning(VoterSpan span, Branch branch, LogClock clock) throws IOException {
        long offset = span.from() - 1;
        if (offset <= branch.held().startOffset()) {
            return Long.MIN_VALUE;
        }
        if (offset >= branch.held().endOffset()) {
            return Long.MAX_VALUE;
        }
        for (EpochRange gap : branch.held().gaps()) {
            if (gap.baseOffset() <= offset && offset < gap.endOffset()) {
                return clock.timeAt(span.voters().isEmpty() ? gap.baseOffset() - 1 : gap.endOffset());
            }
        }
        boolean hasRecord = span.record().filter(record -> record.kind() == Cause.Kind.RECORD && record.offset() == offset)
            .isPresent();
        return hasRecord ? span.record().orElseThrow().timestamp() : clock.timeAt(offset);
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
            if (settled == Role.UNKNOWN || span.status().orElse(Status.PROVEN) == Status.PROVEN) {
                settled = role;
            }
            roles.put(entry.getKey(), role == settled ? role : Role.UNKNOWN);
        }
        return roles;
    }
}
