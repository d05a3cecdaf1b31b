package kraftaudit.audit.answers;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The quorum at one moment, in one branch of the log. Later releases can add values to the fields that are names.
 *
 * @param main            whether this is the main branch
 * @param copies          names of the copies on the branch
 * @param certainty       {@code PROVEN}, {@code COMMITTED} (without a proof), {@code CHANGING}, {@code UNDECIDED}, {@code
 *                        STALLED}, {@code SPLIT}, {@code AS_FORMATTED}, {@code BY_THE_SETTINGS}, {@code AS_STATED}, {@code
 *                        UNKNOWN} or {@code NOT_EXAMINED}. It is about the voters, and not about the time
 * @param committedIds    node ids, ascending; empty unless there is exactly one candidate
 * @param candidates      each set that the committed voters can have been, the oldest first
 * @param timeBasis       what a time rests on: {@code LATER_RECORD}, which is a proof, {@code TEXT_LOGS} or {@code
 *                        ACKNOWLEDGEMENTS}. Empty if no copied record changes the voters before that time, and for any other
 *                        moment
 * @param currentIds      the latest voters that the leader had written; empty if they are unknown
 * @param change          the state of the change to those: {@code TAKING_EFFECT}, {@code COMMITTED_LATER}, {@code STALLED},
 *                        {@code UNDECIDED} or {@code LOST}; empty if none was in progress
 * @param summary         the committed voters and their certainty in words
 * @param highWatermarkBasis what the lower bound rests on: {@code PROOF}, {@code TEXT_LOG}, or with an assumption {@code
 *                        ACKNOWLEDGEMENTS} or {@code LOGGED_WAITS}. Empty if it is 0, or was asked for
 * @param asOf            the time of the last record, if no majority was copied and the answer is for the present
 * @param highWatermarkEstimate the high watermark was probably at least this. It can be wrong during an incident, and no other
 *                        field depends on it
 */
public record QuorumAt(boolean main, List<String> copies, String certainty, Optional<List<Integer>> committedIds,
    List<List<Integer>> candidates, Optional<String> timeBasis, Optional<List<Integer>> currentIds, Optional<String> change,
    OptionalInt leaderId, OptionalInt leaderEpoch, OptionalLong highWatermarkAtLeast, OptionalLong highWatermarkAtMost,
    ClusterIdSpan.Result clusterIdCheck, String summary, Optional<String> highWatermarkBasis, Optional<String> asOf,
    OptionalLong highWatermarkEstimate) {
    public QuorumAt {
        copies = List.copyOf(copies);
        candidates = List.copyOf(candidates);
    }
}
