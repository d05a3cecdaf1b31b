package kraftaudit.audit.views.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.production.Agenda;
import kraftaudit.production.SharedLog;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAclWithId;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two real clusters. On Kafka 3.9.1, a client at 127.0.0.1 could write to pay, which denies its address range, and could not
 * write to net, which allows it. On 4.4.0, a user with all rights on the cluster deleted pay2 at offset 51, against a DENY.
 */
class AccessByReleaseTest {
    private static final String RANGES = "acl-cidr-3.9.1";
    private static final String CLUSTER = "acl-cluster-delete";
    private static final Archives ARCHIVES = new Archives(ArchiveLimits.DEFAULT);

    private static Path captures;

    @BeforeAll
    static void unpack() throws Exception {
        captures = ARCHIVES.unpack(Path.of("src/test/resources/kraftaudit/audit/access/ranges-and-cluster-rights.tar.xz")).path();
    }

    @AfterAll
    static void delete() {
        ARCHIVES.close();
    }

    private static Ran run(String capture, String args) {
        return Ran.run(Stream.concat(Stream.of(args.split(" ")), Stream.of(captures.resolve(capture).toString()))
            .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({RANGES + ", --topic pay --operation write, ALLOWED", RANGES + ", --topic net --operation write, DENIED",
        CLUSTER + ", --topic pay2 --operation delete --at 50, ALLOWED", CLUSTER + ", --topic pay --operation delete, DENIED"})
    void answersAsKafkaDid(String capture, String question, String decision) throws Exception {
        Ran ran = run(capture, "access --format csv --principal ANONYMOUS --host 127.0.0.1 " + question);
        assertEquals(List.of(decision), ran.csv().stream().map(row -> row.get("decision")).toList());
    }

    @Test
    void theTableOfAllAclsShowsWhatTheClusterAllowsOnTopics() throws Exception {
        assertEquals(List.of("READ", "CREATE", "DELETE"), run(CLUSTER, "access --format csv --at 50").csv().stream()
            .filter(row -> row.get("resource_type").equals("topic") && row.get("resource").equals("*"))
            .filter(row -> row.get("decision").equals("ALLOWED")).map(row -> row.get("operation")).toList());
    }

    @Test
    void anUpgradeThatActivatesRangesIsAnnounced() throws Exception {
        Ran ran = run(RANGES, "audit --upgrade-to 4.4 --details");
        assertTrue(ran.flat().contains("Kafka 4.4 activates 2 ACLs"), ran.out());
        assertTrue(ran.flat().contains("User:ANONYMOUS DENY WRITE on topic pay from 127.0.0.0/8"), ran.out());
        assertEquals(List.of(1, 0, 0), List.of(ran.code(), run(RANGES, "audit --upgrade-to 4.3").code(),
            run(CLUSTER, "audit --upgrade-to 4.4").code()));
    }

    @Test
    void aRollingUpgradeLeavesRangesUndecidedUntilItIsOver(@TempDir Path folder) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SharedLog log = new SharedLog(new Agenda(1), 0);
        log.keepFrom(0, batch -> bytes.write(batch.buffer().array(), batch.buffer().arrayOffset(), batch.sizeInBytes()));
        register(log, 1, MetadataVersion.IBP_3_9_IV0);
        register(log, 2, MetadataVersion.IBP_3_9_IV0);
        log.append(SharedLog.record(new StandardAclWithId(new Uuid(1, 1), new StandardAcl(ResourceType.TOPIC, "net",
            PatternType.LITERAL, "User:a", "192.0.2.0/24", AclOperation.WRITE, AclPermissionType.ALLOW)).toRecord(), 0));
        register(log, 1, MetadataVersion.latestProduction());
        register(log, 2, MetadataVersion.latestProduction());
        Path file = Files.write(folder.resolve("00000000000000000000.log"), bytes.toByteArray());
        Ran ran = Ran.run("access", "--format", "csv", "--since", "3", "--topic", "net", "--operation", "write",
            "--principal", "a", "--host", "192.0.2.7", "--super-users=", file.toString());
        assertEquals(List.of("DENIED", "UNDECIDED", "ALLOWED"), ran.csv().stream().map(row -> row.get("decision")).toList());
    }

    private static void register(SharedLog log, int id, MetadataVersion highest) {
        RegisterBrokerRecord broker = new RegisterBrokerRecord().setBrokerId(id).setBrokerEpoch(log.offset()).setFenced(false)
            .setIncarnationId(new Uuid(id, highest.featureLevel()));
        broker.features().add(new RegisterBrokerRecord.BrokerFeature().setName("metadata.version")
            .setMinSupportedVersion((short) 7).setMaxSupportedVersion(highest.featureLevel()));
        log.append(SharedLog.record(broker, 1));
    }

    @Test
    void anIgnoredRangeIsExplained() {
        assertTrue(run(RANGES, "access").flat().contains("address ranges work only from Kafka 4.4"));
    }
}
