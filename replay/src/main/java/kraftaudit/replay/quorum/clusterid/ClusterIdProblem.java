package kraftaudit.replay.quorum.clusterid;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;

/**
 * Why the cluster id check fails or is undecided in a range of high watermarks. Both bounds are inclusive.
 *
 * @param level    the metadata.version at the first of them
 * @param id       the recorded id, which for {@link Kind#LATE} takes effect after the range
 * @param otherIds the ids that differ from it
 * @param copies   the copies that have another id, or none
 * @param profile  the numbers of the check, and the jars that they rest on
 */
public record ClusterIdProblem(Kind kind, long first, long last, Optional<Integer> level, Optional<String> id,
    List<String> otherIds, List<String> copies, Profile profile) {
    public enum Kind {
        MISSING, LATE, PREMATURE,
        /** A checkpoint has no record, or several. */
        IN_CHECKPOINT,
        /** The level was raised again after a downgrade, without a new record. */
        NOT_REPEATED,
        /** An earlier record has another id. */
        SECOND_ID,
        /** A meta.properties has another id. */
        OTHER_ON_NODE,
        /** A node that may be a voter has no readable cluster.id. */
        NOT_COMPARED,
        /** There is no record, and only a guess says that the level requires one. */
        UNSETTLED,
        /** The same, but a record looks like one. Neither its place in the log nor a meta.properties confirms that. */
        UNCONFIRMED
    }

    /** Empty if the check passes or does not apply, or if the copies lack the records. */
    static Optional<ClusterIdProblem> at(long highWatermark, ClusterIdSpans spans, CaptureHistory cluster, long end) {
        ClusterIdSpans.InForce then = spans.at(highWatermark);
        if (then.check() == ClusterIdCheck.MATCHES || then.check() == ClusterIdCheck.NOT_REQUIRED) {
            return Optional.empty();
        }
        Predicate<Long> isAlike = border -> isAlike(spans.at(border), then);
        long first = spans.borders().headSet(highWatermark, true).descendingSet().stream().takeWhile(isAlike)
            .reduce(highWatermark, Math::min);
        Optional<Long> next = spans.borders().tailSet(highWatermark, false).stream().dropWhile(isAlike).findFirst();
        long last = next.map(border -> border - 1).orElse(Math.max(end, highWatermark));
        Optional<String> id = then.id().or(() -> next.flatMap(border -> spans.at(border).id()));
        List<String> earlier = spans.idsUpTo(first).stream().filter(one -> !id.equals(Optional.of(one))).distinct().toList();
        return kind(then, id.isPresent(), !earlier.isEmpty()).map(kind -> {
            if (kind == Kind.UNSETTLED && spans.unconfirmedId().isPresent()) {
                return new ClusterIdProblem(Kind.UNCONFIRMED, first, last, spans.at(first).level(), spans.unconfirmedId(),
                    List.of(), List.of(), spans.requirement().profile());
            }
            List<CopyId> copies = copies(kind, id, cluster);
            List<String> others = kind == Kind.SECOND_ID ? earlier
                : copies.stream().flatMap(copy -> copy.clusterId().stream()).distinct().toList();
            return new ClusterIdProblem(kind, first, last, spans.at(first).level(), id, others,
                copies.stream().map(CopyId::name).distinct().toList(), spans.requirement().profile());
        });
    }

    private static boolean isAlike(ClusterIdSpans.InForce one, ClusterIdSpans.InForce other) {
        return one.check() == other.check() && one.id().equals(other.id())
            && one.level().isPresent() == other.level().isPresent();
    }

    private static Optional<Kind> kind(ClusterIdSpans.InForce then, boolean isRecorded, boolean hadOtherId) {
        if (then.check() == ClusterIdCheck.UNKNOWN && then.id().isEmpty()) {
            return then.level().filter(level -> then.required().isEmpty()).map(level -> Kind.UNSETTLED);
        }
        return Optional.of(switch (then.check()) {
            case MISSING -> isRecorded ? Kind.LATE : Kind.MISSING;
            case DIFFERS -> hadOtherId ? Kind.SECOND_ID : Kind.OTHER_ON_NODE;
            case PREMATURE -> Kind.PREMATURE;
            default -> Kind.NOT_COMPARED;
        });
    }

    private static List<CopyId> copies(Kind kind, Optional<String> recorded, CaptureHistory cluster) {
        if (kind == Kind.OTHER_ON_NODE) {
            return cluster.directories()
                .filter(copy -> copy.clusterId().isPresent() && !copy.clusterId().equals(recorded)).toList();
        }
        return kind == Kind.NOT_COMPARED ? UnnamedVoters.of(cluster).stream().map(CopyHistory::id).toList() : List.of();
    }
}
