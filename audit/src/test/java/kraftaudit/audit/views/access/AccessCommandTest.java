package kraftaudit.audit.views.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.production.Agenda;
import kraftaudit.production.Production;
import kraftaudit.production.SharedLog;
import kraftaudit.written.Captures;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ACLs of {@code settings-and-acls} were made with kafka-acls on a real cluster. */
class AccessCommandTest {
    private static final Path ACLS = Captures.folder("settings-and-acls");
    private static final String STANDARD = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n";

    private static List<String> rows(Path capture, String line, String... columns) throws Exception {
        Ran ran = Ran.run(Stream.concat(Stream.of(line.split(" ")).map(word -> word.replace('~', ' ')),
            Stream.of("--format", "csv", capture.toString())).toArray(String[]::new));
        assertEquals(0, ran.code(), ran.err());
        return ran.csv().stream().map(row -> Stream.of(columns).map(row::get).collect(Collectors.joining(" ")).strip()).toList();
    }

    @Test
    void whoCanReadOrders() throws Exception {
        assertEquals(List.of("User:* * DENIED", "User:alice * DENIED", "User:bob * ALLOWED", "User:gina 192.0.2.0/24 ALLOWED",
                "User:spiffe://example.test/app * ALLOWED"),
            rows(ACLS, "access --topic orders --operation Read --super-users= --allow-everyone false", "principal", "host",
                "decision"));
    }

    @ParameterizedTest
    @CsvSource({"alice --allow-everyone false, UNDECIDED SUPER_USERS_UNKNOWN", "alice --at 52, ALLOWED",
        "alice --super-users User:alice, ALLOWED", "frank --super-users=, UNDECIDED CLUSTER_DEFAULT_UNKNOWN",
        "frank --super-users= --allow-everyone false, DENIED", "bo --super-users= --allow-everyone false, DENIED",
        "spiffe://example.test/app, ALLOWED", "gina --host 192.0.2.9, ALLOWED",
        "gina --host 192.0.3.9 --super-users= --allow-everyone false, DENIED",
        "bob --at 40 --super-users=, UNDECIDED", "bob --at 40 --allow-everyone true, ALLOWED",
        "bob --at 2030-01-01, UNDECIDED MISSING_LOG"})
    void oneQuestionHasOneAnswer(String who, String answer) throws Exception {
        assertEquals(List.of(answer), rows(ACLS, "access --topic orders --operation read --principal " + who, "decision",
            "conditions"));
    }

    @Test
    void aPeriodSaysFromWhenUntilWhenAndWhy() throws Exception {
        assertTrue(rows(ACLS, "access --since 0 --operation read", "decision", "from", "until", "because").contains(
            "ALLOWED 2026-12-25T09:07:02.390Z 2026-12-25T09:07:04.088Z User:alice ALLOW READ on topic orders (offset 48)"));
    }

    @Test
    void settingsCountAsFarAsTheNodesAgree(@TempDir Path folder) throws Exception {
        PackedCaptures.copy(ACLS, folder);
        Files.writeString(folder.resolve("node1/server.properties"), STANDARD + "node.id=1\nsuper.users=User:root;User:half\n");
        Files.writeString(folder.resolve("node2/server.properties"), STANDARD + "node.id=2\nsuper.users=User:root\n");
        assertEquals(List.of("User:* DENIED", "User:half UNDECIDED SOMETIMES_SUPER_USER", "User:root ALLOWED"),
            rows(folder, "access --cluster --operation alter", "principal", "decision", "conditions"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "topic~orders"})
    void stateListsTheAclsThatKafkaMatches(String name) throws Exception {
        assertEquals(Set.of("48", "50", "52", "54", "63", "65"),
            Set.copyOf(rows(ACLS, "state --kind acl --name " + name, "offset")));
    }

    @Test
    void principalsAreExact() throws Exception {
        assertEquals(List.of("acl User:*"), rows(ACLS, "changes --principal ali", "kind", "attribute"));
        Path night = Captures.folder("night-of-trouble");
        assertEquals(List.of(), rows(night, "changes --kind token --principal ali", "kind"));
        assertTrue(rows(night, "changes --principal alice", "kind").contains("token"));
        assertEquals(List.of("54", "63"), rows(ACLS, "state --principal spiffe://example.test/app", "offset"));
    }

    @Test
    void anAclThatOnlyItsRemovalShowsLeavesTheTimeBeforeUndecided(@TempDir Path folder) throws Exception {
        Path capture = folder.resolve("capture");
        Production.write(capture, Production.settings("small", "hours=5"), week -> week.agenda.after(Agenda.HOUR, () -> week.log
            .append(SharedLog.record(new RemoveAccessControlEntryRecord()
                .setId(Collections.min(week.log.image().acls().acls().keySet())), 0))));
        assertEquals(List.of("UNDECIDED UNKNOWN_ACL 2026-12-14T13:00:00.000Z", "DENIED"), rows(capture,
            "access --since 0 --cluster --operation alter --super-users= --allow-everyone false", "decision", "conditions",
            "until"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--host=app.example", "--operation=consume", "--super-users=admin", "--super-users=User:a,User:b",
        "--topic="})
    void wrongOptionsAreRefused(String option) {
        assertEquals(ExitCode.USAGE, Ran.run("access", option, ACLS.toString()).code());
    }
}
