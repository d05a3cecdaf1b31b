package kraftaudit.audit.answers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The period of a compliance check, and the optional controls. Begin with {@link #DEFAULT}.
 *
 * @param expectedVoters node ids; empty for no such control
 * @param maxAge         how old the newest record may be, by this machine's clock
 */
public record ComplianceRequest(Optional<Moment> since, Optional<Moment> until, List<Integer> expectedVoters,
    Optional<Duration> maxAge) {
    /** Everything that the copies cover, without optional controls. */
    public static final ComplianceRequest DEFAULT = new ComplianceRequest(Optional.empty(), Optional.empty(), List.of(),
        Optional.empty());

    public ComplianceRequest {
        expectedVoters = expectedVoters.stream().distinct().sorted().toList();
    }

    public ComplianceRequest withSince(Moment first) {
        return new ComplianceRequest(Optional.of(first), until, expectedVoters, maxAge);
    }

    public ComplianceRequest withUntil(Moment last) {
        return new ComplianceRequest(since, Optional.of(last), expectedVoters, maxAge);
    }

    public ComplianceRequest withExpectedVoters(List<Integer> ids) {
        return new ComplianceRequest(since, until, ids, maxAge);
    }

    public ComplianceRequest withMaxAge(Duration age) {
        return new ComplianceRequest(since, until, expectedVoters, Optional.of(age));
    }
}
