package kraftaudit.audit.verdict.table;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;
import kraftaudit.replay.quorum.clusterid.Exemption;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/**
 * A stretch in which neither the answer about the voters, nor the metadata.version, nor the cluster id record changed.
 *
 * @param from        the earliest time at which the high watermark can have got here, in milliseconds since 1970; -1 if unknown
 * @param until       the time at which the next row begins; -1 if unknown
 * @param first       first high watermark; empty for a time outside the log
 * @param last        last high watermark, inclusive; empty for a time outside the log
 * @param facts       empty if the stretch was not examined
 * @param brokenRules ids of the rules about voters and the cluster id that are broken in this stretch
 * @param effect      the interval of the change that made these nodes the voters; empty if it has stalled, or no row precedes it
 */
public record QuorumRow(long from, long until, OptionalLong first, OptionalLong last, Place place, Optional<Facts> facts,
    List<RuleId> brokenRules, Optional<TookEffect> effect) {
    public QuorumRow {
        brokenRules = List.copyOf(brokenRules);
        // Each leader has its own clock, and a clock can be set back.
        until = until < 0 ? until : Math.max(from, until);
    }

    /** Where a stretch lies, relative to the records that the copies hold. */
    public enum Place { BEFORE_CLUSTER, BEFORE_LOG, IN_LOG, GAP, DIVERGED, AFTER_LOG, NO_LOG }

    /** The result of a stretch. */
    public enum Result { PASS, FAIL, UNDECIDED, NOT_EXAMINED }

    /**
     * What was in force.
     *
     * @param level     the metadata.version; empty if it is unknown or none was set yet
     * @param required  whether that level requires a ClusterIdRecord; empty if the level is unknown, or only a guess says so
     * @param clusterId the recorded id
     * @param profile   the numbers that the check assumes
     */
    public record Facts(VoterAnswer voters, Optional<Integer> level, Optional<Boolean> required, Optional<String> clusterId,
        ClusterIdCheck check, ClusterIdCheck.Result result, Profile profile, Optional<Exemption> exemption,
                        Optional<ClusterIdProblem> problem) {
        /** Whether the check is undecided because it is not settled which level requires the record. */
        boolean mayBeRequired() {
            return level.isPresent() && required.isEmpty() && clusterId.isEmpty();
        }

        /** A list that a restart may have rewritten does not count. */
        public boolean namesVoters() {
            return voters.bootstrap() || voters.ids().isPresent() && !voters.restsOn(StaticList.Basis.LAST_START);
        }

        /** The name of the metadata.version. */
        public String levelName() {
            return level().map(known -> profile.levels().isKnown(known) ? profile.levels().name(known) : "level " + known)
                .orElse(required().isPresent() && exemption.isEmpty() ? "not set" : "unknown");
        }

        public boolean nodesAreKnown() {
            return voters.nodesAreKnown();
        }
    }

    public Result result() {
        if (facts.isEmpty()) {
            return Result.NOT_EXAMINED;
        }
        Facts known = facts.get();
        if (known.check().fails() || known.voters().disputed() || !brokenRules.isEmpty()) {
            return Result.FAIL;
        }
        boolean voters = known.namesVoters() && known.nodesAreKnown() || known.voters().bootstrap();
        return voters && clusterIdResult() != ClusterIdCheck.Result.UNDECIDED ? Result.PASS : Result.UNDECIDED;
    }

    /** Whether it names the voters, proven or not, and shows enough of the metadata.version for the cluster id check. */
    public boolean showsVotersAndLevel() {
        return facts.filter(known -> known.namesVoters() && (known.level().isPresent() || known.required().isPresent()
            || known.clusterId().isPresent())).isPresent();
    }

    /** The stall of the change with which it begins, if that lasts to the end of the copies. */
    public Optional<Stall> ongoingStall() {
        return facts.flatMap(known -> known.voters().verdict().stall()).filter(Stall::isOngoing);
    }

    /** The word for its voters. */
    public Standing standing() {
        Standing ofVoters = facts.map(known -> Standing.of(known.voters())).orElse(Standing.NOT_EXAMINED);
        boolean broken = !brokenRules(Family.E).isEmpty() || !brokenRules(Family.V).isEmpty();
        return broken && facts.filter(known -> known.voters().disputed()).isEmpty() ? Standing.FAILS : ofVoters;
    }

    /** The result of the cluster id check alone. */
    public ClusterIdCheck.Result clusterIdResult() {
        return facts.map(Facts::result).orElse(ClusterIdCheck.Result.UNDECIDED);
    }

    /** Whether the cluster id check fails for more than the nodes' different ids, which fail it under any profile. */
    public boolean failsByProfile() {
        return facts.filter(known -> known.check().fails()).isPresent() || !List.of(RuleId.M16)
            .containsAll(brokenRules(Family.M));
    }

    /** The broken rules about elections (E), the voters (V) or the cluster id (M). */
    public List<RuleId> brokenRules(Family family) {
        return brokenRules.stream().filter(id -> id.family() == family).toList();
    }

    /** The appended voters at the last high watermark, if they are other nodes than the committed ones. */
    public Optional<List<Integer>> appended() {
        return facts.flatMap(known -> known.voters().appended(last.orElseThrow()));
    }

    /** Whether the upper bound of an answer is in this row, and in the same branch. */
    public boolean has(QuorumAnswer answer) {
        return holds(answer.highWatermark().atMost()) && facts.filter(known -> answer.isOn(known.voters().branch())).isPresent();
    }

    /** Whether a high watermark is in this row. */
    public boolean holds(long highWatermark) {
        return first.isPresent() && first.getAsLong() <= highWatermark && highWatermark <= last.orElseThrow();
    }

    /**
     * The time from which these voters are known to have been the committed ones. Between {@link #from} and this time, they were
     * changing. It can be later than {@link #until}.
     */
    public long settled() {
        boolean isCommitted = facts.filter(Facts::nodesAreKnown).isPresent();
        return effect.filter(any -> isCommitted).map(known -> Math.max(from, known.until().orElse(until))).orElse(from);
    }

    /** Whether its voters were written but still waited for their majority at a time. */
    public boolean waitsAt(long time) {
        return standing() == Standing.STALLED || effect.filter(known -> known.beginsAfter(time)).isPresent();
    }

    /** A row without any time, which {@link #during} can add. */
    public static QuorumRow outsideLog(Place place) {
        return new QuorumRow(-1, -1, OptionalLong.empty(), OptionalLong.empty(), place, Optional.empty(), List.of(),
                Optional.empty());
    }

    public QuorumRow beginningAt(long time) {
        return during(time, until);
    }

    public QuorumRow endingAt(long time) {
        return during(from, time);
    }

    public QuorumRow during(long begins, long ends) {
        return new QuorumRow(begins, ends, first, last, place, facts, brokenRules, effect);
    }

    /** The same with other high watermarks. */
    public QuorumRow covering(long lowest, long highest) {
        return new QuorumRow(from, until, OptionalLong.of(lowest), OptionalLong.of(highest), place, facts, brokenRules, effect);
    }

    /** This row, extended back to the beginning of an earlier one. */
    public QuorumRow since(QuorumRow earlier) {
        return new QuorumRow(earlier.from, until, earlier.first, last, place, facts, brokenRules, earlier.effect);
    }
}
