package kraftaudit.audit.drill;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Injects the faults of {@link Injection} into a testbed. Each method returns when the trouble has had time to show. */
final class Saboteur {
    private static final int TROUBLE_MS = 9_000;
    private static final int PROBED_STARTS = 3;
    private static final String TIMED_OUT = "due to request timeout";

    private final Testbed bed;
    private final Machines machines;
    private final List<Integer> spared;

    interface Cure {
        void apply() throws Exception;
    }

    /** @param at when it struck, if the fault is a sudden one */
    record Round(List<Integer> nodes, long at) {
        static Round now(List<Integer> nodes) {
            return new Round(nodes, System.currentTimeMillis());
        }
    }

    /**
     * @param rounds the nodes at which the cause lies, for each time that it struck; the last one lasts
     * @param cure   ends the trouble, and returns when the cluster is whole
     */
    record Damage(List<Round> rounds, Cure cure) {
        static Damage at(List<Integer> nodes, Cure cure) {
            return new Damage(List.of(Round.now(nodes)), cure);
        }
    }

    /** @param spared the brokers that have a fault already */
    Saboteur(Testbed bed, List<Integer> spared) {
        this.bed = bed;
        this.spared = List.copyOf(spared);
        machines = bed.machines;
    }

    int broker() {
        return bed.any(bed.brokers().stream().filter(node -> !spared.contains(node)).toList());
    }

    int leader() throws Exception {
        return bed.leader();
    }

    int follower() throws Exception {
        return bed.anyFollower();
    }

    List<Integer> majority() {
        int survivor = bed.any(machines.layout().controllers());
        return machines.layout().controllers().stream().filter(node -> node != survivor).toList();
    }

    private Damage lasting(List<Integer> nodes, Cure cure) throws InterruptedException {
        Damage damage = Damage.at(nodes, cure);
        Thread.sleep(TROUBLE_MS + bed.random().nextInt(2_000));
        return damage;
    }

    /** For a fault that may end the process. It is cured by a restart. */
    private Damage fatal(int node, Cure repair) throws Exception {
        Thread.sleep(bed.awaitExit(node, 12) ? 6_000 : 0);
        return Damage.at(List.of(node), () -> {
            bed.stop(node);
            repair.apply();
            bed.start(List.of(node));
        });
    }

    private void settle() throws Exception {
        Thread.sleep(3_000);
        bed.clients.awaitInSync();
    }

    // ---- processes ----

    Damage kill(List<Integer> nodes) throws Exception {
        machines.kill(nodes);
        return lasting(nodes, () -> bed.start(nodes));
    }

    Damage killAll() throws Exception {
        return kill(bed.nodes());
    }

    /** The first broker is back when the second one dies. */
    Damage killInTurn() throws Exception {
        int first = broker();
        machines.kill(List.of(first));
        Round earlier = Round.now(List.of(first));
        bed.start(List.of(first));
        Damage second = kill(List.of(bed.any(bed.brokers().stream().filter(node -> node != first).toList())));
        return new Damage(List.of(earlier, second.rounds().get(0)), second.cure());
    }

    Damage leaveStopped(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            bed.stop(node);
        }
        return lasting(nodes, () -> bed.start(nodes));
    }

    Damage freeze(int node) throws Exception {
        machines.signal(node, "STOP");
        return lasting(List.of(node), () -> {
            machines.signal(node, "CONT");
            settle();
        });
    }

    /** The broker is killed and started at once, and is still recovering its logs when it is copied. */
    Damage recoverSlowly() throws Exception {
        int node = broker();
        long starts = bed.finishedStarts(node);
        machines.kill(List.of(node));
        Round killed = Round.now(List.of(node));
        Process brake = bed.startSlowly(node);
        Thread.sleep(TROUBLE_MS);
        return new Damage(List.of(killed), () -> {
            boolean tooFast = bed.finishedStarts(node) > starts;
            brake.destroyForcibly().waitFor();
            machines.signal(node, "CONT");
            if (tooFast) {
                throw new IllegalStateException("node " + node + " had recovered before the cure");
            }
            settle();
        });
    }

    /** After a restart, the broker takes longer to load its logs than a probe allows. It is copied during the back-off. */
    Damage endEachStart() throws Exception {
        int node = broker();
        bed.stop(node);
        for (int i = 0; i < PROBED_STARTS; i++) {
            Process brake = bed.startSlowly(node);
            Thread.sleep(3_000);
            machines.kill(List.of(node));
            brake.destroyForcibly();
        }
        return Damage.at(List.of(node), () -> bed.start(List.of(node)));
    }

    Damage limit(String limit) throws Exception {
        int node = broker();
        machines.run(node, "prlimit --" + limit + " --pid $(cat " + machines.folder(node) + ".pid)");
        return fatal(node, () -> { });
    }

    /** Text logs stay below the limit, and the indexes of a new segment do not. */
    Damage limitFileSize() throws Exception {
        bed.store(new ConfigResource(ConfigResource.Type.TOPIC, Clients.ORDERS), "segment.index.bytes", "10485760");
        return limit("fsize=8000000");
    }

    /** The process may grow by 300 MB, and the index of a new segment is larger than that. */
    Damage limitAddressSpace() throws Exception {
        int node = broker();
        String pid = "$(cat " + machines.folder(node) + ".pid)";
        machines.run(node, "prlimit --pid " + pid + " --as=$(($(cut -d' ' -f1 /proc/" + pid + "/statm) * 4096 + 300000000))");
        bed.store(new ConfigResource(ConfigResource.Type.TOPIC, Clients.ORDERS), "segment.index.bytes", "1000000000");
        return fatal(node, () -> { });
    }

    // ---- the network ----

    /** The broker still reaches the controllers, and clients still reach it. */
    Damage blockReplication() throws Exception {
        int node = broker();
        bed.relay.cut((caller, callee) -> callee == node);
        Thread.sleep(4_000);
        return lasting(List.of(node), this::mend);
    }

    Damage takePort() throws Exception {
        int node = broker();
        bed.stop(node);
        ServerSocket other = new ServerSocket(bed.clientPort(node), 1, InetAddress.getLoopbackAddress());
        machines.start(node);
        return fatal(node, other::close);
    }

    /** @param bothWays whether its own calls are dropped as well as those to it */
    Damage cutOff(int node, boolean bothWays) throws Exception {
        bed.relay.cut((caller, callee) -> caller.intValue() != callee && (callee == node || bothWays && caller == node));
        return lasting(List.of(node), this::mend);
    }

    /** A quorum can cope with a delay, so the delay grows until Kafka logs that a request has timed out. */
    Damage slowNetwork() throws Exception {
        long before = bed.logged(TIMED_OUT);
        int delayMs = 800;
        do {
            bed.relay.delay(delayMs);
            Thread.sleep(TROUBLE_MS);
            delayMs += 200;
        } while (bed.logged(TIMED_OUT) == before);
        return lasting(List.of(), this::mend);
    }

    /** A record of 30 KB takes longer over the voter's link than its fetch may take. Small requests still get through. */
    Damage holdVoterBack() throws Exception {
        int node = follower();
        String value = IntStream.range(100_000, 103_300).mapToObj(absent -> "0:" + absent).collect(Collectors.joining(","));
        bed.relay.throttle(List.of(node), 2);
        bed.store(new ConfigResource(ConfigResource.Type.TOPIC, Clients.SCRATCH), "follower.replication.throttled.replicas",
            value);
        Thread.sleep(TROUBLE_MS);
        return lasting(List.of(node), () -> {
            Path log = machines.data(node).resolve("__cluster_metadata-0/00000000000000000000.log");
            if (Files.readString(log, StandardCharsets.ISO_8859_1).contains(value)) {
                throw new IllegalStateException("voter " + node + " had caught up before the cure");
            }
            mend();
        });
    }

    private void mend() throws Exception {
        bed.relay.mend();
        settle();
    }

    // ---- disks ----

    private void remount(int node, String options) throws Exception {
        machines.run(node, "mount -o remount," + options + " " + machines.data(node));
    }

    /** Sets a limit of the volume to what is in use. The broker must not write in between. */
    Damage shrinkVolume(String option, String column, String unit) throws Exception {
        int node = broker();
        machines.signal(node, "STOP");
        remount(node, option + "=$(df --output=" + column + " " + machines.data(node) + " | tail -1 | tr -d ' ')" + unit);
        machines.signal(node, "CONT");
        return fatal(node, () -> remount(node, "size=256m,nr_inodes=100000"));
    }

    Damage mountReadOnly() throws Exception {
        int node = broker();
        bed.stop(node);
        remount(node, "ro");
        machines.start(node);
        return fatal(node, () -> remount(node, "rw"));
    }

    /** As after a restore by another user. The process is started without root's right to ignore permissions. */
    Damage changeOwner() throws Exception {
        int node = broker();
        bed.stop(node);
        machines.run(node, "chown -R 65534 " + machines.data(node)
            + " && setpriv --bounding-set=-dac_override $KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
        return fatal(node, () -> machines.run(node, "chown -R 0 " + machines.data(node)));
    }

    Damage pullSecondDisk() throws Exception {
        int node = broker();
        Path away = Files.move(bed.secondDisk(node), machines.work().resolve("pulled"));
        return fatal(node, () -> Files.move(away, bed.secondDisk(node)));
    }

    Damage replaceDisk() throws Exception {
        int node = broker();
        bed.stop(node);
        machines.run(node, "find " + machines.data(node) + " -mindepth 1 -delete");
        machines.writeIdentity(node, "kRaftAuditNewDisk0000A");
        return fatal(node, () -> { });
    }

    Damage restoreDisk() throws Exception {
        int node = broker();
        bed.stop(node);
        machines.run(node, "cd " + machines.data(node) + " && find . -mindepth 1 -delete && cp -Rp " + bed.snapshot(node)
            + "/. .");
        return fatal(node, () -> { });
    }

    Damage losePower() throws Exception {
        int node = broker();
        machines.kill(List.of(node));
        for (Path segment : Segments.below(machines.data(node)).stream()
            .collect(Collectors.toMap(Path::getParent, last -> last, (earlier, later) -> later)).values()) {
            Segments.cut(segment, 40, false);
        }
        return lasting(List.of(node), () -> bed.start(List.of(node)));
    }

    Damage attachForeignVolume() throws Exception {
        int node = broker();
        bed.stop(node);
        Path own = Files.move(machines.data(node), machines.work().resolve("own"));
        Files.writeString(Files.createDirectories(machines.data(node)).resolve("meta.properties"),
            "version=1\ncluster.id=kRaftAuditOtherKafka0A\nnode.id=" + node + "\ndirectory.id=kRaftAuditNewDisk0000A\n");
        machines.start(node);
        return fatal(node, () -> machines.run(node, "rm -r " + machines.data(node) + " && mv " + own + " "
            + machines.data(node)));
    }

    /** The cure is to let the broker fetch the log again. */
    Damage damageMetadataLog() throws Exception {
        int node = broker();
        bed.stop(node);
        Path log = machines.data(node).resolve("__cluster_metadata-0");
        Segments.losePage(log.resolve("00000000000000000000.log"), 1);
        machines.start(node);
        return fatal(node, () -> machines.run(node, "rm -r " + log));
    }

    // ---- settings and credentials ----

    String toDeadPort(String addresses) {
        return addresses.replaceAll(":\\d+", ":" + bed.deadPort());
    }

    private Cure restartWith(int node, String key, UnaryOperator<String> edit) throws Exception {
        Properties right = machines.settings(node);
        Properties wrong = machines.settings(node);
        wrong.put(key, edit.apply(right.getProperty(key)));
        bed.stop(node);
        machines.write(node, wrong);
        machines.start(node);
        return () -> machines.write(node, right);
    }

    Damage restartWith(String key, UnaryOperator<String> edit) throws Exception {
        int node = broker();
        return fatal(node, restartWith(node, key, edit));
    }

    Damage advertiseDeadPort() throws Exception {
        int node = broker();
        Properties settings = machines.settings(node);
        String advertised = settings.getProperty("advertised.listeners",
            settings.getProperty("listeners").replaceFirst(",CONTROLLER.*", ""));
        Cure repair = restartWith(node, "advertised.listeners", old -> advertised.replaceFirst(":\\d+", ":" + bed.deadPort()));
        Thread.sleep(5_000);
        bed.clients.awaitInSync();
        Clients.await("the leaders have moved back", () -> {
            bed.electPreferredLeaders();
            return true;
        });
        return fatal(node, repair);
    }

    Damage swapKeystore() throws Exception {
        String stranger = bed.keystore("stranger");
        return restartWith("ssl.keystore.location", old -> stranger);
    }

    /** Open connections go on working, so it takes a restart to show. */
    Damage removeUser() throws Exception {
        bed.clients.admin().alterUserScramCredentials(
            List.of(new UserScramCredentialDeletion(Testbed.USER, ScramMechanism.SCRAM_SHA_256))).all().get();
        int node = broker();
        bed.stop(node);
        bed.launch(List.of(node));
        return lasting(List.of(), () -> {
            bed.createUser();
            settle();
        });
    }

    /** A running broker accepts twice its number of threads. At its start, it compares with the number in its file. */
    Damage raiseThreadsTwice() throws Exception {
        int node = broker();
        for (String threads : List.of("4", "8")) {
            bed.store(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node)), "num.io.threads", threads);
            Thread.sleep(1_000);
        }
        bed.stop(node);
        bed.start(List.of(node));
        return Damage.at(List.of(node), () -> { });
    }

    // ---- requests of an administrator ----

    Damage unregister() throws Exception {
        int node = broker();
        bed.stop(node);
        bed.clients.admin().unregisterBroker(node).all().get();
        return lasting(List.of(node), () -> { });
    }

    /** Once the cluster has an ACL, it is no longer open to everyone, and that includes its own brokers. */
    Damage addFirstAcl() throws Exception {
        AclBinding acl = new AclBinding(new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
            new AccessControlEntry("User:ANONYMOUS", "*", AclOperation.ALTER, AclPermissionType.ALLOW));
        Admin controller = Admin.create(Map.of("bootstrap.controllers", machines.controllerAddress(leader())));
        controller.createAcls(List.of(acl)).all().get();
        return lasting(List.of(), () -> {
            try (controller) {
                controller.deleteAcls(List.of(acl.toFilter())).all().get();
            }
            for (int node : bed.brokers()) {
                bed.stop(node);
            }
            bed.start(bed.brokers());
        });
    }

    Damage throttleReassignment() throws Exception {
        for (String side : List.of("leader", "follower")) {
            bed.store(new ConfigResource(ConfigResource.Type.TOPIC, Clients.CLICKS), side + ".replication.throttled.replicas",
                "*");
            for (int node : bed.brokers()) {
                bed.store(new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(node)),
                    side + ".replication.throttled.rate", "1");
            }
        }
        int from = bed.clients.describe(new TopicPartition(Clients.CLICKS, 0)).replicas().get(0).id();
        bed.reassign(0, from);
        Damage damage = lasting(List.of(), () -> { });
        if (bed.clients.admin().listPartitionReassignments().reassignments().get().isEmpty()) {
            throw new IllegalStateException("the throttle did not hold the reassignment");
        }
        return damage;
    }

    /** A follower misses messages, the leader is stopped, and somebody elects the follower. */
    Damage electUncleanly() throws Exception {
        TopicPartition partition = new TopicPartition(Clients.CLICKS, bed.random().nextInt(3));
        List<Node> replicas = bed.clients.describe(partition).replicas();
        int complete = replicas.get(0).id();
        int behind = replicas.get(1).id();
        bed.stop(behind);
        bed.clients.awaitWrites(partition);
        bed.stop(complete);
        machines.start(behind);
        Clients.await("the follower leads", () -> {
            bed.clients.admin().electLeaders(ElectionType.UNCLEAN, Set.of(partition)).partitions().get();
            Node leader = bed.clients.describe(partition).leader();
            return leader != null && leader.id() == behind;
        });
        bed.clients.awaitWrites(partition);
        return Damage.at(List.of(), () -> bed.start(List.of(complete)));
    }
}
