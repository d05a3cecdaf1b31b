package kraftaudit.audit.compliance;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;

/** Whether copies are recent enough, so that a scheduled job cannot keep passing on old ones. */
public final class Age {
    private Age() {
    }

    /** Why a cluster's copies fail {@code --max-age}, as a clause; empty if they do not. */
    public static Optional<String> objection(Analysis cluster, Duration maxAge, Instant now) {
        long newest = cluster.last().timestamp();
        if (now.minus(maxAge).isAfter(Instant.ofEpochMilli(newest))) {
            return Optional.of(TimeWords.isTime(newest) ? "its newest record is from " + TimeWords.second(newest)
                : "it has no record");
        }
        // Such a record would pass for a new one until its day has come.
        if (now.plus(maxAge).isBefore(Instant.ofEpochMilli(newest))) {
            return Optional.of("its newest record is dated " + TimeWords.second(newest) + ", so a clock is wrong");
        }
        return Optional.empty();
    }

    static Judgement judge(Analysis cluster, Duration maxAge) {
        return objection(cluster, maxAge, Instant.now())
            .map(why -> Judgement.incomplete("The copied log does not meet --max-age: " + why + ".",
                NextStep.of("Copy the controllers again, and check their clocks and the job that takes the copies.")))
            .orElseGet(() -> Judgement.pass("The newest record is from " + TimeWords.second(cluster.last().timestamp()) + ".",
                "the record at offset " + Names.number(cluster.last().offset())));
    }
}
