package kraftaudit.audit.answers;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The period of a compliance check, and the optional controls. Begin with {@link #DEFAULT}.
 *
 * @param expectedVoters node ids; empty for no such control
 * @param maxAge         how old the newest record may be, by this machine's clock
 * @param accepted       the operator's reason for each lost change or moment without a witness, by the id in its next step
 */
public record ComplianceRequest(Optional<Moment> since, Optional<Moment> until, List<Integer> expectedVoters,
    Optional<Duration> maxAge, Map<String, String> accepted) {
    /** Everything that the copies cover, without optional controls. */
    public static final ComplianceRequest DEFAULT = new ComplianceRequest(Optional.empty(), Optional.empty(), List.of(),
        Optional.empty());

    public ComplianceRequest {
        expectedVoters = expectedVoters.stream().distinct().sorted().toList();
        accepted = Map.copyOf(accepted);
    }

    /** Without any statement of the operator. */
    public ComplianceRequest(Optional<Moment> since, Optional<Moment> until, List<Integer> expectedVoters,
        Optional<Duration> maxAge) {
        this(since, until, expectedVoters, maxAge, Map.of());
    }

    public ComplianceRequest withSince(Moment first) {
        return new ComplianceRequest(Optional.of(first), until, expectedVoters, maxAge, accepted);
    }

    public ComplianceRequest withUntil(Moment last) {
        return new ComplianceRequest(since, Optional.of(last), expectedVoters, maxAge, accepted);
    }

    public ComplianceRequest withExpectedVoters(List<Integer> ids) {
        return new ComplianceRequest(since, until, ids, maxAge, accepted);
    }

    public ComplianceRequest withMaxAge(Duration age) {
        return new ComplianceRequest(since, until, expectedVoters, Optional.of(age), accepted);
    }

    public ComplianceRequest withAccepted(Map<String, String> reasonsById) {
        return new ComplianceRequest(since, until, expectedVoters, maxAge, reasonsById);
    }
}
