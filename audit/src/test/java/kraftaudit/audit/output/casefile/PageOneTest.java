package kraftaudit.audit.output.casefile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.written.Captures;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Page one of a case folder is true by itself. */
class PageOneTest {

    private static final int USERS = 3;
    private static final int FIRST_CHANGE = 4;
    private static final int CHANGES = 12;
    private static final Pattern STATEMENT = Pattern.compile("User:(\\d) ([a-z ]+) READ on topic orders");

    @TempDir
    private Path folder;

    /** Each user has one rule, which comes and goes. That of user 0 is a DENY. */
    @Slow
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void everyStatementAboutAccessFollowsFromTheTwoEndsOfThePeriod(int seed) throws Exception {
        Random random = new Random(seed);
        Map<Integer, Uuid> rules = new HashMap<>();
        List<Set<Integer>> states = new ArrayList<>(List.of(Set.of()));
        List<String> records = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            int user = random.nextInt(USERS);
            Uuid old = rules.remove(user);
            if (old == null) {
                rules.put(user, new Uuid(7, i));
            }
            records.add(old == null ? added(rules.get(user), "User:" + user, user > 0) : removed(old));
            states.add(Set.copyOf(rules.keySet()));
        }
        int since = random.nextInt(CHANGES - 4);
        int until = since + 2 + random.nextInt(4);
        List<String> expected = IntStream.range(0, USERS).mapToObj(user -> statement(user, states.subList(since, until + 1)))
            .flatMap(Optional::stream).toList();

        String page = pageOne(written(records), "--since=" + (FIRST_CHANGE + since), "--until=" + (FIRST_CHANGE + until));

        assertEquals(expected,
            STATEMENT.matcher(page).results().map(said -> said.group(1) + " " + said.group(2)).sorted().toList());
    }

    private static Optional<String> statement(int user, List<Set<Integer>> states) {
        boolean before = states.get(0).contains(user);
        boolean after = states.get(states.size() - 1).contains(user);
        if (states.stream().allMatch(state -> state.contains(user) == before)) {
            return Optional.empty();
        }
        List<String> verbs = user > 0 ? List.of("had", "gained", "lost", "was without")
            : List.of("was denied", "is now denied", "is no longer denied", "was not denied");
        return Optional.of(user + " " + verbs.get((before ? 2 : 0) + (after ? 1 : 0)));
    }

    @Test
    void aRightThatAWiderRuleKeepsIsNotSimplyLost() throws Exception {
        Path capture = written(List.of(added(new Uuid(7, 1), "User:*", true), added(new Uuid(7, 2), "User:1", true),
            removed(new Uuid(7, 2))));

        Audits.assertHas(pageOne(capture, "--since=" + (FIRST_CHANGE + 2)),
            "User:1 lost READ on topic orders (but another rule still allows it)");
    }

    @Test
    void aSplitBeginsWithTheFailureAndTheSignaturesFollowTheHashOfTheEvidence() throws Exception {
        String page = pageOne(Samples.folder("split-quorum"));

        Audits.assertHas(page, "Verdict: ■ FAIL The quorum has split",
            Hashes.sha256(Files.readAllBytes(folder.resolve("case/evidence.csv"))) + " name date signature");
    }

    @Test
    void aPossibleLossLeadsAndIsNotOver() throws Exception {
        Audits.assertHas(pageOne(Captures.folder("pauses"), "--running"),
            "Incidents Uncertain: Partition clicks-2 may have lost messages", "No period was given.");
    }

    private static String added(Uuid id, String principal, boolean allows) {
        return WrittenCapture.record(DataValues.of(new AccessControlEntryRecord().setId(id).setPrincipal(principal).setHost("*")
            .setResourceType(ResourceType.TOPIC.code()).setResourceName("orders").setPatternType(PatternType.LITERAL.code())
            .setOperation(AclOperation.READ.code())
            .setPermissionType((allows ? AclPermissionType.ALLOW : AclPermissionType.DENY).code()), 0));
    }

    private static String removed(Uuid id) {
        return WrittenCapture.record(DataValues.of(new RemoveAccessControlEntryRecord().setId(id), 0));
    }

    private Path written(List<String> records) {
        WrittenLog log = WrittenLog.of("static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; "
            + String.join("; ", records) + "; noop 3");
        for (int id = 1; id <= 3; id++) {
            WrittenCapture.node(log, id, 1).write(folder.resolve("copies/node" + id));
        }
        return folder.resolve("copies");
    }

    private String pageOne(Path capture, String... options) throws IOException {
        Ran.run(Stream.concat(Stream.of("audit", capture.toString(), "--output", folder.resolve("case").toString()),
            Stream.of(options)).toArray(String[]::new));
        return Pages.pageOne(Files.readString(folder.resolve("case/report.html")));
    }
}
