package kraftaudit.replay.quorum.timing;

import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;

/**
 * The controller.quorum.fetch.timeout.ms of a leader.
 *
 * @param millis    the longest that it can have been
 * @param isAssumed whether neither the leader's settings nor its text log show it
 */
record FetchTimeout(long millis, boolean isAssumed) {
    /** Assuming the default would take a leader for frozen wherever the timeout was raised. */
    private static final FetchTimeout GENEROUS = new FetchTimeout(30_000, true);

    /** The longest value that the leader has had. If that is unknown, the other controllers probably have the same. */
    static FetchTimeout of(QuorumEvidence quorum, OptionalInt leader) {
        OptionalLong own = QuorumSetting.FETCH_TIMEOUT.of(quorum, leader.stream().boxed().toList()).max();
        if (own.isPresent()) {
            return new FetchTimeout(own.getAsLong(), false);
        }
        return QuorumSetting.FETCH_TIMEOUT.ofControllers(quorum).max().stream().mapToObj(millis -> new FetchTimeout(millis, true))
                .findFirst().orElse(GENEROUS);
    }

    /** For the estimate of the high watermark. No bound rests on this value. */
    long likely() {
        return this == GENEROUS ? QuorumSetting.FETCH_TIMEOUT.byDefault() : millis;
    }

    /** How long a leader goes on without fetches from a majority, as in Kafka's LeaderState.timeUntilCheckQuorumExpires. */
    long patience() {
        return millis * 3 / 2;
    }
}
