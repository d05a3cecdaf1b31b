package kraftaudit.replay.quorum.clusterid;

import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;

/**
 * The cluster id check at every high watermark of one branch. As with the voters, what is in force at high watermark h was
 * written at an offset below h.
 *
 * <p>No release has KIP-1262, so a <i>profile</i> says which metadata.version is the first that <i>supports</i> the record, such
 * as 34. From that level on, the record is also <i>required</i>, unless the profile only guesses the number.
 * Kafka's jars can replace that guess.
 */
public final class ClusterIdSpans {
    /** Confluent Server numbers its levels under this name, and they cannot be compared with Apache Kafka's. */
    public static final String CONFLUENT_LEVEL = "confluent.metadata.version";
    /** What {@code kafka-storage random-uuid} prints. */
    public static final Pattern GENERATED_ID = Pattern.compile("[A-Za-z0-9_-]{22}");

    private final CaptureHistory cluster;
    private final Branch branch;
    private final ClusterIdRequirement requirement;
    private final ClusterIdWrites writes;
    private final Steps<Integer> levels;
    private final Steps<String> ids;
    private final boolean isConfluent;
    private final boolean isOlderConfluent;
    private final WholeBatches batches;
    private final NavigableSet<Long> borders = new TreeSet<>();

    /**
     * What was in force at a high watermark.
     *
     * @param level    the metadata.version; empty if it is unknown or none was set yet
     * @param required whether that level requires the record; empty if the level is unknown, or only a guess says so
     * @param id       the recorded cluster id
     */
    public record InForce(Optional<Integer> level, Optional<Boolean> required, Optional<String> id, ClusterIdCheck check,
        Optional<Exemption> exemption) {
    }

    /**
     * High watermarks at which the level supports the record and the log has none. Both bounds are inclusive.
     *
     * @param recordedAt the offset of the record that came too late
     */
    public record Missing(long from, long to, Optional<Long> recordedAt) {
    }

    /** For several branches of one cluster, which share the requirement. */
    public ClusterIdSpans(CaptureHistory cluster, Branch branch, ClusterIdRequirement requirement) {
        this.cluster = cluster;
        this.branch = branch;
        this.requirement = requirement;
        writes = new ClusterIdWrites(branch.state());
        levels = writes.level();
        ids = branch.state().clusterId();
        isConfluent = branch.state().features().containsKey(CONFLUENT_LEVEL);
        isOlderConfluent = isConfluent && requirement.isBeyondReleasesOf(cluster);
        batches = new WholeBatches(branch.state(), levels);
        Stream.concat(levels.steps().stream(), ids.steps().stream())
            .forEach(step -> borders.addAll(List.of(step.offset() + 1, takesEffectAt(step.offset()))));
    }

    /** Whether the level at a high watermark needs the record. */
    private enum Demand { REQUIRED, NOT_REQUIRED, UNKNOWN }

    // ---- the check ----

    public InForce at(long highWatermark) {
        long offset = batches.lastInEffect(highWatermark);
        Optional<String> id = ids.at(offset).value();
        Optional<Exemption> exemption = isLevelKnown(offset) || id.isPresent() ? Optional.empty() : exemption(offset);
        Demand demand = exemption.isPresent() ? Demand.NOT_REQUIRED : demand(offset);
        ClusterIdCheck check = id.isEmpty() ? withoutRecord(demand, offset) : withRecord(demand, ids.at(offset));
        Optional<Boolean> required = demand == Demand.UNKNOWN ? Optional.empty() : Optional.of(demand == Demand.REQUIRED);
        return new InForce(levels.at(offset).value(), required, id, check, exemption);
    }

    private boolean isLevelKnown(long offset) {
        return levels.at(offset).known() && !isConfluent;
    }

    private Demand demand(long offset) {
        if (!isLevelKnown(offset)) {
            return Demand.UNKNOWN;
        }
        return requirement.isRequiredAt(levels.at(offset).value().orElse(0))
            .map(isRequired -> isRequired ? Demand.REQUIRED : Demand.NOT_REQUIRED).orElse(Demand.UNKNOWN);
    }

    /** No id is known. That is only a failure if the log is known to have none, and not where its records are missing. */
    private ClusterIdCheck withoutRecord(Demand demand, long offset) {
        return switch (demand) {
            case NOT_REQUIRED -> ClusterIdCheck.NOT_REQUIRED;
            case REQUIRED -> lacksRecord(offset) ? ClusterIdCheck.MISSING : ClusterIdCheck.UNKNOWN;
            case UNKNOWN -> ClusterIdCheck.UNKNOWN;
        };
    }

    /** The id must equal every earlier one and the cluster.id of every node, and must not be written before its level. */
    private ClusterIdCheck withRecord(Demand demand, Step<String> id) {
        Stream<String> earlier = ids.within(-1, id.offset()).stream().flatMap(step -> step.value().stream());
        if (!Stream.concat(earlier, cluster.clusterIds().stream()).allMatch(id.value().orElseThrow()::equals)) {
            return ClusterIdCheck.DIFFERS;
        }
        if (demand == Demand.NOT_REQUIRED && isPremature(id)) {
            return ClusterIdCheck.PREMATURE;
        }
        // A voter whose meta.properties has no cluster.id cannot be compared.
        if (!UnnamedVoters.of(cluster).isEmpty()) {
            return ClusterIdCheck.UNKNOWN;
        }
        return cluster.clusterIds().isEmpty() ? ClusterIdCheck.RECORDED : ClusterIdCheck.MATCHES;
    }

    /** Why no record is needed although the level is unknown. */
    private Optional<Exemption> exemption(long offset) {
        if (ClusterIdRequirement.isNeverNeeded(requirement.profile())) {
            return Optional.of(ClusterIdRequirement.isWaived(requirement.profile()) ? Exemption.OPERATOR : Exemption.JARS);
        }
        if (isOlderConfluent) {
            // No node's release knows a level that supports it.
            return Optional.of(Exemption.CONFLUENT_RELEASE);
        }
        // A later level does not support it yet, and Kafka refuses a downgrade across a new type of record.
        return levels.steps().stream().filter(step -> step.offset() > offset && step.value().isPresent()).findFirst()
            .filter(next -> !isConfluent && !supports(next)).map(next -> Exemption.LATER_LEVEL);
    }

    // ---- details, mostly for the rules and the reports ----

    /** The check of a bootstrap file before any node has run. The first leader can still write a record that the file lacks. */
    public static ClusterIdCheck asFormatted(CaptureHistory cluster, CheckpointFacts file, Profile profile) {
        if (!ClusterIdRequirement.of(profile, cluster).isSupportedAt(file.features().get(LogState.METADATA_VERSION))) {
            return ClusterIdCheck.NOT_REQUIRED;
        }
        boolean recorded = !file.clusterIds().isEmpty() && UnnamedVoters.of(cluster).isEmpty();
        return recorded ? ClusterIdCheck.MATCHES : ClusterIdCheck.UNKNOWN;
    }

    public ClusterIdRequirement requirement() {
        return requirement;
    }

    public ClusterIdWrites writes() {
        return writes;
    }

    /** The high watermarks at which a span begins. */
    public NavigableSet<Long> borders() {
        return Collections.unmodifiableNavigableSet(borders);
    }

    /** The first high watermark at which the record at an offset counts. */
    public long takesEffectAt(long offset) {
        return batches.lastOfBatch(offset) + 1;
    }

    public Optional<ClusterIdProblem> problemAt(long highWatermark) {
        return ClusterIdProblem.at(highWatermark, this, cluster, branch.held().endOffset());
    }

    /** Every id that was recorded below a high watermark. */
    List<String> idsUpTo(long highWatermark) {
        return ids.within(-1, highWatermark).stream().flatMap(step -> step.value().stream()).toList();
    }

    /** The id in a record that has the shape of a ClusterIdRecord, but was not taken for one. */
    Optional<String> unconfirmedId() {
        return branch.state().events().only(Event.Lookalike.class).flatMap(record -> record.clusterId().stream())
            .filter(GENERATED_ID.asMatchPredicate()).findFirst();
    }

    /** The check for high watermarks whose records are missing. A recorded id cannot be changed or removed in between. */
    public ClusterIdCheck across(long first, long last) {
        if (first > 0 && at(first - 1).check() == ClusterIdCheck.MATCHES && at(last + 1).check() == ClusterIdCheck.MATCHES) {
            return ClusterIdCheck.MATCHES;
        }
        return at(last + 1).check() == ClusterIdCheck.NOT_REQUIRED ? ClusterIdCheck.NOT_REQUIRED : ClusterIdCheck.UNKNOWN;
    }

    /** The ranges of offsets in which the level supports the record. */
    public List<ClusterIdWrites.Support> supported() {
        return writes.supports(requirement.firstLevel(), branch.held().endOffset());
    }

    /** The first high watermarks of such a range that lack the record. */
    public Optional<Missing> missingIn(ClusterIdWrites.Support range) {
        NavigableSet<Long> inRange = borders.subSet(range.from().offset(), false, range.end(), true);
        Optional<Long> from = inRange.stream().filter(first -> lacksRecord(batches.lastInEffect(first))).findFirst();
        if (from.isEmpty()) {
            return Optional.empty();
        }
        for (long next : inRange.tailSet(from.get())) {
            long offset = batches.lastInEffect(next);
            if (!lacksRecord(offset)) {
                Step<String> id = ids.at(offset);
                return Optional.of(new Missing(from.get(), next - 1, id.value().map(recorded -> id.record().offset())));
            }
        }
        return Optional.of(new Missing(from.get(), range.end(), Optional.empty()));
    }

    /** Whether a ClusterIdRecord was written without a level that is known to support it. */
    public boolean isPremature(RecordAt record) {
        return !supports(writes.levelBeside(record));
    }

    /** A downgrade leaves the record in the log, so only the level at which it was written counts. */
    private boolean isPremature(Step<String> id) {
        if (id.record().kind() == Cause.Kind.RECORD) {
            return isPremature(branch.state().events().from(id.record().offset()).get(0).event().at());
        }
        return !supports(levels.at(id.offset()));
    }

    private boolean supports(Step<Integer> level) {
        return requirement.isSupportedAt(level.value().orElse(0));
    }

    private boolean lacksRecord(long offset) {
        Step<String> id = ids.at(offset);
        return supports(levels.at(offset)) && id.known() && id.value().isEmpty();
    }
}
