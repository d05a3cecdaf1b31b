package kraftaudit.audit.views.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;
import kraftaudit.replay.access.Ruling;
import kraftaudit.written.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What real brokers answered to real requests, as {@code samples/harness/access-campaign} recorded it. */
@Slow
class BrokerAnswersTest {
    private static final Path RECORDED = Path.of("src/test/resources/kraftaudit/audit/access/broker-answers.tar.xz");

    static List<String> campaigns() {
        return List.of("4.4.0-closed", "4.4.0-open", "3.9.1-closed", "3.9.1-open");
    }

    @ParameterizedTest
    @MethodSource("campaigns")
    void agreesWithTheBrokers(String campaign) throws Exception {
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Path folder = archives.unpack(RECORDED).path().resolve(campaign);
            Analysis analysis = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults()).analyses().get(0);
            List<String> answers = Files.readAllLines(folder.resolve("answers.csv"));
            List<String> differences = new ArrayList<>();
            Set<Ruling.Reason> reasons = EnumSet.noneOf(Ruling.Reason.class);
            for (String answer : answers.subList(1, answers.size())) {
                String[] cells = answer.split(",");
                AccessQuery query = new AccessQuery(List.of(Resource.named(ResourceType.TOPIC, cells[1])), Optional.of("alice"),
                    Optional.of("127.0.0.1"), Set.of(Operation.valueOf(cells[2])));
                Ruling ruling = ClusterAccess.at(analysis, query, Authorizer.UNKNOWN, new Moment.Offset(Long.parseLong(cells[0])))
                    .spans().get(0).ruling();
                reasons.add(ruling.reason());
                // The request has one principal, host and topic, so an exception is about what was tried: deleting the topic.
                Ruling.Decision decision = ruling.exceptions().isEmpty() ? ruling.decision() : Ruling.Decision.DENIED;
                if (!decision.name().equals(cells[3])) {
                    differences.add(answer + ", but " + ruling.reason() + " " + ruling.conditions());
                }
            }
            assertEquals(List.of(), differences);
            assertEquals(801, answers.size());
            assertTrue(reasons.contains(Ruling.Reason.CLUSTER_ACL), reasons::toString);
            assertEquals(campaign.startsWith("3.9"), reasons.contains(Ruling.Reason.IMPOSSIBLE_HOST));
            assertEquals(campaign.endsWith("open"), reasons.contains(Ruling.Reason.CLUSTER_OPEN_BY_DEFAULT));
        }
    }
}
