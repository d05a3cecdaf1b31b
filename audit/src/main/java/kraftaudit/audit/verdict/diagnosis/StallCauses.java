package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.quorum.watermark.Stall;

/** The stalled voter changes that are part of the cause of one diagnosis. Each is named in the first diagnosis that it fits. */
record StallCauses(List<Stall> stalls) {
    /** @param ranked all groups of the report */
    static StallCauses of(Group group, List<Group> ranked) {
        return new StallCauses(group.cluster().stream().flatMap(cluster -> StallOutages.of(cluster.analysis()).stream())
            .filter(stall -> ranked.stream().filter(other -> other.cluster().orElse(null) == group.cluster().orElseThrow())
                .filter(other -> explains(stall, other)).findFirst().orElse(null) == group).toList());
    }

    /**
     * Whether a group is an ongoing stall that no present problem has as its cause. It is only a doubt, because no rule reports
     * it, but nothing is committed while it goes on.
     */
    static boolean isUntold(Group group, List<Group> all) {
        return group.lead().rootCause() == RootCause.Shared.ONGOING_STALL && all.stream()
            .filter(other -> other.lead().urgency().isPressing() || other.isGraveDoubt())
            .noneMatch(other -> of(other, List.of(other)).stalls().stream().anyMatch(Stall::isOngoing));
    }

    private static boolean explains(Stall stall, Group group) {
        if (stall.isOngoing()) {
            return group.stopsQuorum() || group.incidents().anyMatch(incident -> StallOutages.waitedFor(stall, incident));
        }
        return group.incidents().anyMatch(incident -> incident.lasts() && StallOutages.continuesAs(stall, incident));
    }

    /** The other sentences about the cause, followed by one for each stall. */
    List<String> after(List<String> why) {
        return Stream.concat(why.stream(), stalls.stream().map(StallWords::cause)).toList();
    }
}
