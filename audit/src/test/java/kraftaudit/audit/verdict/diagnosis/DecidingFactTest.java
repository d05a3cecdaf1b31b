package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real Kafka wrote these captures. The note in each says what was done to the cluster, and what brought it back. */
class DecidingFactTest {
    private static final String OTHER_ID = "BBBBBBBBQBbbbbbbbbbbbA";

    @Slow
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        controller-unregistered | AT RISK Controller 100 has never registered > Restart > has no leader | No problem
        registration-refused | AT RISK Controller 1 has never registered > 127.0.0.1:27251 > can now connect > Restart | [H10]
        restored-voter-absent | What to do > On controller 2: Do not start Kafka > controller 2 does not answer | node is running
        addresses-swapped | DOWN Node 1 > answers at kafka3:23093 > running, but fenced > What to do > Restart node 1 | Start node
        broker-has-leaders-id | node12/data has the node.id of controller 3 > unused node.id > Controller 3 leading | 3 failed
        broker-has-leaders-id | DOWN The broker in | Start controller
        broker-given-own-id | OVER Broker 12 failed to start > No action is needed > Controller 3 leading | Start controller
        controller-change-not-shown | Not examined > the earlier settings of controller 1 | changed:
        override-is-no-change | DOWN Broker 2 failed to start > not formatted | changed:
        sidecar-stops-first | 3 full shutdowns | killed
        epoch-file-garbage | leader-epoch-checkpoint > [H10 I03] > What to do > Move > Start node 1 | no longer show
        added-as-localhost | localhost:23093 in the voters record > add-controller > What to do | advertised.listeners, and
        added-as-localhost | remove controller 101 > the file for add-controller > add controller 101 | correct the settings
        three-files-only | UNCERTAIN The metadata log is not among the copied files > kraft-audit collect | format
        id-last-letter | DOWN > NzQ1YjNlMDk4ZmMxNGQ2Yz > NzQ1YjNlMDk4ZmMxNGQ2Yw | No problem
        grown-one-to-three | has split > Stop Kafka now > stop kafka-0 > recover | kafka-0..2
        grown-one-to-three | has split | froze
        grown-one-to-three | has split | server.properties of every controller
        roles-merged | DOWN > node id 100 instead of 1 > back to node 100 | out of later audits
        roles-merged | Stored node id 100 > process.roles gained controller | Start
        names-unresolved | Usual reason > cannot reach node 1 at kafka-1.kafka-headless.shop.svc.cluster.local | No problem
        port-blocked | node 0 timed out > kafka-0.kafka-headless.shop.svc.cluster.local:23093 > firewall | kraft-audit logs
        bad-endpoints-leader-lost | cannot reach node 2 at kafka-2.edge > --bootstrap-controller kafka-1:22093 | =kafka-1.edge
        password-changed | listener.name.controller.plain.sasl.jaas.config is not the same as on nodes 0 and 1 | LoginModule
        static-list-dropped | voters was 0@kafka-0 > is now not set > to controller.quorum.voters=0@kafka-0 | No problem
        voter-scaled-away | Node 3 was shut down > controller.log > one of 4 voters > --voters 0,1,2 | do not show the cause
        no-level-on-4 | Kafka was 3.9.1, and is now 4.1.1; the metadata log has no metadata.version | (hidden)
        stale-bootstrap-latent | AT RISK Controller 7 > is 127.0.0.1:29205,127.0.0.1:29206, but > OVER | No problem
        newer-bootstrap-2 | Move bootstrap.checkpoint aside > Start broker 2 | Run a release
        started-twice-2 | Two Kafka processes wrote > Stop every Kafka process | another port
        leader-frozen-briefly | controller 2, froze or was cut off | kept running
        broker-port-mistyped | DOWN Broker 3 looks > Restart broker 3 > Separately, set > are up and in sync | Controller 1 is
        broker-jaas-mistyped | DOWN Broker 3 failed to start > On broker 3: Give all > are up and in sync | Broker 2's listener
        broker-unit-added | 1. On broker 3: Correct log.retention.hours | has no leader
        broker-address-copied | Node 3 changed: advertised.listeners > 1. On broker 3: Give each broker | 2 and 3: Give
        broker-password-wrong | Node 3 differs: listener.name.internal.plain.sasl.jaas.config is not the same | LoginModule
        controller-tls-on-one | Nodes 1 and 2 ended with: OutOfMemoryError > on node 3, stop it first | Node 2 changed
        edited-on-3.3 | Node 3 changed: log.cleaner.dedupe.buffer.size was 2000000, and is now -1 | No problem
        removed-voter-returns | 1 thing is worth a look > Controller 5 was removed > auto-join > --voters 1,2,3 | No problem
        advertises-controller-port | DOWN Node 1 advertises > address of a controller > Nodes 2 and 3 > 23092 > Restart | Start
        controller-unregistered-2 | Nothing is known to be down > Controller 7 has not registered > timed out > Restart | [H10]
        broker-stuck-on-bootstrap | AT RISK Broker 12 > 264 records > bootstrap.servers > Restart broker 12 | Broker 11 keeps
        broker-id-copied | DOWN The broker in node3/data has the node.id of broker 2 in node2/data > unused node.id | changed:
        voter-other-cluster-id | DOWN Node 3 cannot join > Stop node 3 > meta.properties > Start node 3 | Copy the whole
        added-as-localhost-2 | localhost:23093 for controller 3 > kc3.dc1 > While all voters work, remove | No problem
        addresses-swapped-2 | Controller 6 > Why > answers at quorum-b:23093 > Restart controller 6 | do not show why
        second-site-own-id | DOWN Controller 3 cannot join > Stop controllers 3 and 4 > cluster.id=HTDEV9Fe > Start | Wait until
        each-own-cluster-id | ids differ > gives all nodes the id qjNF > Stop nodes 2 and 3 > Start nodes 1 | Cluster 1 of
        broker-of-other-cluster | topic orders > Look for controller 9 > --voters 1=127.0.0.1:22151 > Only if | move everything
        controller-redeployed | controller 10 was formatted > topics audit and orders > --from=node2 --voters 10 | --cluster-id
        rolling-backup-restored | brokers 1 and 2 has the topic late > is restored > --from=node1 --voters | node10 --voters
        redeployed-same-id | Stop controllers 1, 2 and 3 > has the topics orders and solo > --from=node12 | none of them
        restore-truncates-topic | topic late, which neither history has > Keep the partition folders > Choose | Only the history
        broker-edited-id | Broker 11 cannot join > only the id was changed > cluster.id=AAAA > Start broker 11 | Do not edit
        edited-id-three-directories | Node 3 cannot join > Stop node 3 > n3/meta belongs > n3/d1 belongs > n3/d2 belongs | Format
        pinned-to-older | too old for metadata.version 30 > Run Kafka 4.3 or later > Start node 1 | Compare the level
        second-process-same-log | Node 0 failed to start > node 1 > started Kafka > stopped by SIGTERM > node 0 | no node id
        stale-copy-makes-majority-2 | controllers 1 and 2 are old > Behind when copied controller 2 by 214 | before the others
        repair-keeps-cluster-id-variable/before | cluster.id=AAAA > 3: Set the cluster id > CLUSTER_ID > Start | 1: Set the
        repair-keeps-cluster-id-variable/after | DOWN Controller 3 refuses to start > On controller 3: Set > CLUSTER_ID | nothing
        wrong-id-keeps-partitions | Node 3 cannot join > (solo-0 and tri-0) > Move only its metadata > Restart | move everything
        new-quorum-has-topic | orders, solo and tri > only the topic solo > --from=node3 --voters 1,2,3 | --cluster-id
        standalone-own-id | Controller 2 cannot join > move everything > --no-initial-controllers > add-controller | fix.sh
        standalone-with-list | Keep node 1 stopped > Format > Start node 1 | replication.factor
        leader-name-unknown | On broker 12: Make the host name kafka-2.site-a.test resolve | Check the network
        cordon-survives | Broker 13 is cordoned > inherited > --delete-config cordoned.log.dirs > No replicas | No problem
        """)
    void showsTheFact(String name, String inOrder, String never) {
        String said = Ran.run("audit", PackedCaptures.ofScreens(name.split("/")[0]).resolveSibling(name).toString()).flat();
        Audits.assertInOrder(said, inOrder, never);
    }

    @Slow
    @Test
    void eachStepThatChangesAnIdNamesItsDirectory() {
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens("empty-node-wrong-id").toString()).flat(),
            "copy of /var/lib/kafka/n3/meta > copy of /var/lib/kafka/n3/d1 > copy of /var/lib/kafka/n3/d2", "The copy has");
    }

    @Slow
    @Test
    void aNodeWithSeveralDirectoriesIsNamedOnce() {
        Audits.assertInOrder(Ran.run("check", PackedCaptures.ofScreens("edited-id-three-directories").toString()).flat(),
            "Trial2GoodIdAAAAAAAAAA on node1 and node2, and Trial2WrongIdAAAAAAAAA on node3.", "and 4 more");
    }

    @Slow
    @Test
    void aPartitionWithoutTopicIdIsNotCalledUnused(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("wrong-id-keeps-partitions"), folder);
        Files.delete(folder.resolve("n3/d1/solo-0/partition.metadata"));
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(),
            "no other in-sync replica of solo-0 > stop here > back empty > move everything", "will not use");
    }

    /** The leader, controller 2, was copied before it wrote the last changes. */
    @Test
    void aLeaderThatWasCopiedFirstIsNotBehind(@TempDir Path folder) throws IOException {
        Samples.copy(Samples.folder("reconfiguration"), folder);
        Path log = folder.resolve("node2/__cluster_metadata-0/00000000000000000000.log");
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 7454));
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(), "Controller 2 leading", "records behind when copied");
        Audits.assertHas(Ran.run("describe", folder.toString()).flat(), "Leader 92 0 ");
    }

    /** All in-sync replicas are on brokers 11 and 12. */
    @Slow
    @Test
    void twoNodesWithAWrongIdDoNotRelyOnEachOthersReplicas(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("cordon-survives"), folder);
        for (String node : List.of("kafka-11", "kafka-12")) {
            Files.writeString(folder.resolve(node + "/data/meta.properties"), "cluster.id=" + OTHER_ID + "\n",
                StandardOpenOption.APPEND);
            // Without its records, nothing shows that the id was only edited.
            Files.write(folder.resolve(node + "/data/__cluster_metadata-0/00000000000000000000.log"), new byte[0]);
        }
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(),
            "On broker 11 > Move only its metadata > On broker 12 > Move only its metadata", "move everything");
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"wrong-id-keeps-partitions, Cluster 2 of 2", "wrong-id-keeps-partitions, add the complete log directories",
        "standalone-own-id, Cluster 2 of 2"})
    void aNodeThatThePlanFormatsIsNoSecondCluster(String name, String never) {
        Audits.assertInOrder(Ran.run("audit", PackedCaptures.ofScreens(name).toString()).flat(), "cannot join", never);
    }

    /** It was formatted to join, so it lists no voters, and there is no server.properties. Only the quorum lists it. */
    @Test
    void aVoterWithANewDiskAndAnotherIdIsNoSecondCluster(@TempDir Path folder) throws IOException {
        Samples.copy(Samples.folder("reconfiguration").resolve("node1"), folder.resolve("node1"));
        Files.writeString(Files.createDirectories(folder.resolve("node2/__cluster_metadata-0")).resolveSibling("meta.properties"),
            "version=1\nnode.id=2\ndirectory.id=qtVEhN7X4_IeR0h2s4hyyg\ncluster.id=" + OTHER_ID + "\n");
        Files.createFile(folder.resolve("node2/__cluster_metadata-0/00000000000000000000.log"));
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(), "controller 2 has no metadata log",
            "Cluster 2 of 2");
    }

    /** Only two of the three voters work until controller 1 is back. */
    @Slow
    @Test
    void aRestartThatOnlyClientsNeedWaitsUntilTheQuorumCanAffordIt(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("standalone-with-list"), folder);
        for (int node = 2; node <= 3; node++) {
            Files.writeString(folder.resolve("kafka-" + node + "/server.properties"), "offsets.topic.replication.factor=5\n",
                StandardOpenOption.APPEND);
        }
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(),
            "Start node 1 > Wait until node 1 > replication.factor=3 > all nodes are up and in sync",
                    "no leader meanwhile");
    }

    /** Broker 4 is stuck in its start, because its list of voters has wrong ports. Node 1 of the other capture is paused. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        thawed-and-wrong-voters | On broker 4: Put this into server.properties > Restart broker 4 | Wait for the start
        frozen-after-rolling-restart | Start node 1 if it is down, or bring it back if it is paused | Start node 1.
        """)
    void aStepFitsTheStateOfItsNode(String name, String inOrder, String never, @TempDir Path folder) throws IOException {
        Audits.assertInOrder(Ran.run("audit", Audits.input(folder, name)).flat(), inOrder, never);
    }

    /** Kafka 4.4 logged these lines, and went on. */
    @Slow
    @Test
    void anInvalidDynamicSettingStopsNoNode(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("cordon-survives"), folder);
        Files.writeString(folder.resolve("kafka-12/logs/server.log"), "[2027-01-04 13:05:22,000] ERROR Dynamic broker config "
            + "contains invalid values in: Set(log.cleaner.threads), these configs will be ignored "
            + "(kafka.server.DynamicBrokerConfig)\norg.apache.kafka.common.config.ConfigException: Invalid value notanumber for "
            + "configuration log.cleaner.threads: Not a number of type INT\n", StandardOpenOption.APPEND);
        Audits.assertInOrder(Ran.run("audit", folder.toString()).flat(), "Broker 12 > invalid value, and is ignored", "DOWN");
    }

    @Test
    void logsNamesTheHostThatDoesNotResolve() {
        Audits.assertInOrder(Ran.run("logs", PackedCaptures.ofScreens("leader-name-unknown").toString()).flat(),
            "Make the host name kafka-2.site-a.test resolve", "Check the network");
    }

    @Slow
    @Test
    void checkAsksForNoFilesWhereNoRecordWasEverWritten() {
        Audits.assertInOrder(Ran.run("check", PackedCaptures.ofScreens("each-own-cluster-id").toString()).flat(),
            "FAIL The nodes have different cluster ids > has never written a record", "Copy the whole");
    }

    @Slow
    @Test
    void theScriptDoesNotChangeTheIdOfANodeThatHasTakenARecordSince(@TempDir Path folder) throws Exception {
        Path copies = folder.resolve("copies");
        Samples.copy(PackedCaptures.ofScreens("second-site-own-id"), copies);
        Ran.run("plan", copies.toString(), "--output", folder.resolve("fix").toString());
        Path data = copies.resolve("kafka-3/data");
        Files.write(data.resolve("__cluster_metadata-0/00000000000000000000.log"), new byte[] {1});
        ProcessBuilder step = new ProcessBuilder("sh", "fix/fix.sh", "3").directory(folder.toFile()).redirectErrorStream(true);
        step.environment().putAll(Map.of("DATA", data.toString(), "OLD", folder.resolve("old").toString()));
        String said = new String(step.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Audits.assertHas(said, "STOPPED: this directory has records");
        Audits.assertHas(Files.readString(data.resolve("meta.properties")), "cluster.id=MmEBy4QIzoN5yIY7-xbU_Q");
    }

    @Test
    void logsCallsNoShutdownAKill() {
        String said = Ran.run("logs", PackedCaptures.ofScreens("sidecar-stops-first").toString()).flat();
        assertTrue(said.startsWith("No fatal error"), said);
    }

    @Test
    void logsShowsTheTimeoutsBeforeAStartGaveUp() {
        String said = Ran.run("logs", PackedCaptures.ofScreens("port-blocked").toString()).flat();
        assertTrue(said.contains("a request to node 0 timed out") && !said.contains("kraft-audit logs"), said);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theSilenceOfAnIdleControllerIsNoGapButAMissingFileIs(boolean numbered, @TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("idle-hours-are-no-gaps"), folder);
        List<Path> ofOneHour = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            for (int hour = 19; hour <= 23; hour++) {
                Path file = folder.resolve("input/node" + node + "/logs/server.log.2027-01-01-" + hour);
                Path named = numbered ? Files.move(file, file.resolveSibling("server.log.2027-01-01." + (hour - 18))) : file;
                if (hour == 21) {
                    ofOneHour.add(named);
                }
            }
        }
        assertEquals(0, Ran.run("check", folder.toString()).code());
        assertFalse(Ran.run("voters", "--changes", folder.toString()).flat().contains("gap"));
        for (Path file : ofOneHour) {
            Files.delete(file);
        }
        Audits.assertHas(Ran.run("voters", "--changes", folder.toString()).flat(), "gap");
    }

    @Test
    void nothingIsFormattedIfTheTextLogsAreMissingToo(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("three-files-only"), folder);
        for (int node = 0; node < 3; node++) {
            Files.delete(folder.resolve("node" + node + "/logs/server.log"));
        }
        String said = Ran.run("audit", folder.toString()).flat();
        assertTrue(said.startsWith("UNCERTAIN") && !said.contains("format"), said);
    }

    @Test
    void aFailedFormatAfterAKillIsAFailedStart(@TempDir Path folder) throws IOException {
        Samples.copy(PackedCaptures.ofScreens("id-last-letter"), folder);
        Path log = folder.resolve("node0/logs/server.log");
        String shutdown = "(?s)[^\\n]*Terminating process.*?(?=Exception in thread)";
        Files.writeString(log, Files.readString(log).replaceFirst(shutdown, ""));
        for (String other : List.of("controller.log", "state-change.log", "log-cleaner.log")) {
            Files.deleteIfExists(log.resolveSibling(other));
        }
        Audits.assertHas(Ran.run("audit", folder.toString()).flat(), "failed to start", "NzQ1YjNlMDk4ZmMxNGQ2Yz");
    }
}
