package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.replay.Status;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.catalogue.Listing;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplainCommandTest {
    @Test
    void everyWordThatReportsUse() {
        List<Enum<?>> words = Stream.<Enum<?>[]>of(ProofKind.values(), Status.values(), Severity.values()).flatMap(Stream::of)
            .toList();
        for (Enum<?> word : words) {
            Ran ran = Ran.run("explain", word.name());
            assertEquals(0, ran.code(), ran.err());
            assertTrue(ran.out().length() > 30, ran.out());
        }
        assertTrue(Ran.run("explain", "v10").out().startsWith("# V10"), Ran.run("explain", "v10").out());
        assertEquals(Ran.run("explain", "high watermark").out(), Ran.run("explain", "high", "watermark").out());
        assertTrue(Ran.run("explain").out().contains("WHOLE_QUORUM"));
    }

    /** Errors as Kafka, its clients and the JDK word them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "java.nio.file.AccessDeniedException: /var/lib/kafka/data/bootstrap.checkpoint.tmp | chown",
        "java.nio.file.AccessDeniedException: C:\\kafka\\00000000000000007200-0000000001.checkpoint | Windows",
        "Shutting down because we were unable to register with the controller quorum. | This line does not say why",
        "Error while appending records to a-0 in dir /data java.io.IOException: No space left on device | file system of a log",
        "Stored node id 2 does not match previous node id 1 | Rule N01",
        "No meta.properties found in /data (have you run kafka-storage.sh to format the directory?) | never formatted",
        "Socket server failed to bind to 0.0.0.0:9092: Address already in use. | Another process listens",
        "Failed to acquire lock on file .lock in /data. A Kafka instance in another process is using it. | Another Kafka process",
        "java.lang.OutOfMemoryError: Java heap space | could not allocate memory",
        "Unexpected error INCONSISTENT_CLUSTER_ID in VOTE response | formatted with different cluster ids",
        "Invalid receive (size = 369295617 larger than 104857600) | TLS on a plaintext port",
        "java.net.UnknownHostException: kafka-2 | not in DNS",
        "the loader is still catching up because we still don't know the high water mark yet. | majority of the controllers",
        "advertised.listeners cannot use the nonroutable meta-address 0.0.0.0 | reachable host name",
        "PKIX path building failed: unable to find valid certification path to requested target | truststore",
        "DUPLICATE_BROKER_REGISTRATION | quick restart",
        "java.io.IOException: Could not read file /data/__cluster_metadata-0/00000000000000000025-0000000001.checkpoint | chown",
        "java.lang.UnsatisfiedLinkError: no snappyjava in java.library.path: /usr/lib | java.io.tmpdir",
        "because the return value of \"kafka.server.SharedServer.raftManager()\" is null | follows from an earlier error",
        "Partition orders-0 marked as failed | until the leader changes",
        "Renouncing the leadership due to a metadata log event. | no longer the quorum's leader",
        "The request from broker 2 to shut down has been granted since | orderly stop",
        "Deleting segment LogSegment(baseOffset=0, size=10) due to log retention time 1000ms breach | retention.ms",
        "DISK_FULL | Enlarge the volume",
        "ERROR it broke com.example.FluxException: password=swordfish | root exception is FluxException: password=(hidden)",
        "nobody has ever seen this line | does not know this message"})
    void aMessageOfKafkaGetsItsMeaningAndANextStep(String message, String meaning) {
        Ran ran = Ran.run("explain", message);
        assertEquals(0, ran.code(), ran.err());
        assertTrue(ran.flat().contains(meaning) && ran.flat().contains("kraft-audit logs PATH"), ran.out());
        assertEquals(meaning.equals("Windows"), ran.out().contains("Windows"), ran.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Exception in thread \"main\" the node id 0 must not be included in the set of voters | only a broker | restart the node",
        "NoClassDefFoundError: Could not initialize class org.xerial.snappy.Snappy | java.io.tmpdir | class path",
        "NoClassDefFoundError: Could not initialize class com.example.Plugin | its first use failed | class path",
        "FileNotFoundException: /tmp/snappy-1.1.10-libsnappyjava.so (Permission denied) | java.io.tmpdir | chown"})
    void aClosePatternReplacesALooseOne(String message, String right, String wrong) {
        String text = Ran.run("explain", message).flat();
        assertTrue(text.contains(right) && !text.contains(wrong), text);
    }

    @Test
    void theCatalogueNamesOnlyRulesAndEntriesThatExist() {
        List<KnownMessage> all = Catalogue.builtIn().listings().stream().map(Listing::known).toList();
        List<String> ids = all.stream().map(KnownMessage::id).toList();
        assertEquals(ids.size(), Set.copyOf(ids).size());
        for (KnownMessage known : all) {
            assertTrue(ids.containsAll(known.after()) && known.rule().stream().allMatch(id -> Rules.find(id).isPresent()),
                known.id());
            boolean matters = known.role().compareTo(Role.TROUBLE) >= 0;
            assertTrue(!matters || !known.means().isEmpty() && !known.advice().isEmpty(), known.id());
        }
        Catalogue.builtIn().listings().forEach(listing -> assertTrue(ids.containsAll(listing.unless()), listing.known().id()));
    }

    @Test
    void aWordThatNobodyPrints() {
        Ran ran = Ran.run("explain", "MAJORTY");
        assertEquals(2, ran.code());
        assertEquals("kraft-audit: 'MAJORTY' is not a known term; did you mean MAJORITY? (`kraft-audit explain` lists "
            + "them)\n", ran.err());
    }

    @Test
    void fishCompletesWhatReportsPrint() {
        String script = Ran.run("completion", "fish").out();
        for (String line : List.of("-n __fish_use_subcommand -f -a audit -d ",
            "-n '__fish_seen_subcommand_from explain' -f -a 'V10'",
            "-n '__fish_seen_subcommand_from explain' -f -a 'MAJORITY'",
            "-n '__fish_seen_subcommand_from audit' -l format -x -a 'text csv json sarif'")) {
            assertTrue(script.contains("complete -c kraft-audit " + line), line);
        }
        assertTrue(script.lines().filter(line -> line.contains(" -l type "))
            .allMatch(line -> line.contains("PARTITION_CHANGE_RECORD")), script);
    }

    /** An offset is enough to find its record in every copy that holds it. */
    @Test
    void whatIsInOffset54() {
        String sample = Samples.folder("lost-voter-change").toString();
        Ran ran = Ran.run("dump", sample, "54");
        assertEquals(0, ran.code(), ran.err());
        assertTrue(ran.out().contains("KRAFT_VOTERS") || ran.out().contains("VotersRecord"), ran.out());
        assertEquals(ran.out(), Ran.run("dump", sample, "offset=54").out());
    }

    /** A time means the high watermark that was reached then. */
    @Test
    void votersAtATime() {
        String sample = Samples.folder("lost-voter-change").toString();
        String answer = Ran.run("voters", "--at", "2026-11-29T20:06:54.500Z", sample).out();
        assertTrue(answer.contains("between 12 and 44, probably at least 39"), answer);
        assertEquals(0, Ran.run("describe", "--at", "end", sample).code());
        assertEquals(2, Ran.run("voters", "--at", "now", sample).code());
    }

    /** Every word beside an answer on the first screen can be explained. */
    @Test
    void theWordsOfTheFirstScreen() {
        for (String word : List.of("committed voters", "Last change", "recover from", "Partition leaders", "KIP-1262",
            "Undecided", "voters", "metadata.version", "LOST", "UNPROVEN", "provisional")) {
            Ran ran = Ran.run("explain", word);
            assertEquals(0, ran.code(), ran.err());
            assertEquals(ran, Ran.run("rules", word), "both commands say the same");
        }
    }

    /** What newcomers type first leads to what they need. */
    @Test
    void firstGuesses() {
        String sample = kraftaudit.written.Samples.folder("lost-voter-change").toString();
        assertTrue(Ran.run(sample).err().endsWith("; to audit it: kraft-audit audit " + sample + "\n"), Ran.run(sample).err());
        assertTrue(Ran.run("collect", "controller1").err().contains("kraft-audit collect | ssh NODE sh -s -- "));
        assertTrue(Ran.run("dump", sample, "offset=54").out().equals(Ran.run("dump", sample, "54").out()));
    }
}
