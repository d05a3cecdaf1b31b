package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;

/** Looks at a real quorum with Kafka's own client and record classes. */
record QuorumView(QuorumMachines machines) {
    static final int PATIENCE_SECONDS = 75;

    static boolean within(int seconds, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
        }
        return true;
    }

    /** The batches of a node's metadata log. */
    List<RecordBatch> log(int node) {
        List<RecordBatch> batches = new ArrayList<>();
        try (Stream<Path> files = Files.list(machines.metadata(node).resolve("__cluster_metadata-0"))) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
                MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).batches().forEach(batches::add);
            }
        } catch (IOException noLog) {
            return List.of();
        }
        return batches;
    }

    boolean haveEqualLogs(List<Integer> nodes) {
        List<List<String>> logs = nodes.stream().map(node -> log(node).stream()
            .map(batch -> batch.baseOffset() + " " + batch.partitionLeaderEpoch() + " " + batch.checksum()).toList()).toList();
        int common = logs.stream().mapToInt(List::size).min().orElseThrow();
        return logs.stream().map(log -> log.subList(0, common)).distinct().count() == 1;
    }

    /** By the longest metadata log. */
    RegisteredNodes registered() {
        return new RegisteredNodes(machines, machines.present().stream().map(this::log)
            .max(Comparator.comparingInt(List::size)).orElseThrow());
    }

    /** The controllers in the settings that a node printed when it last started. */
    String startedWith(int node) throws IOException {
        List<String> lines = Files.readAllLines(machines.folder(node).resolve("logs/server.log")).stream()
            .filter(line -> line.matches("\\s+controller.quorum.(voters|bootstrap.servers) = \\[.+]")).toList();
        return lines.get(lines.size() - 1);
    }

    boolean hasLogged(int node, String words) {
        try {
            return Files.readString(machines.folder(node).resolve("logs/server.log")).contains(words);
        } catch (IOException noLog) {
            return false;
        }
    }

    private boolean hasDataSince(int node, long time) {
        return log(node).stream().anyMatch(batch -> !batch.isControlBatch() && batch.maxTimestamp() > time);
    }

    /** Only an active leader writes data, twice a second. So a node has caught up once it has data from after the question. */
    boolean catchUp(List<Integer> nodes, int seconds) {
        long asked = System.currentTimeMillis() + 500;
        return within(seconds, () -> nodes.stream().allMatch(node -> hasDataSince(node, asked)));
    }

    /** The running nodes that get new records. */
    List<Integer> following() {
        long recently = System.currentTimeMillis() - 2_000;
        return machines.running().stream().filter(node -> hasDataSince(node, recently)).toList();
    }

    private <T> Optional<T> ask(List<Integer> nodes, Function<Admin, Future<T>> question) {
        List<Integer> controllers = following().stream().filter(nodes::contains).filter(machines.withRole("controller")::contains)
            .toList();
        if (controllers.isEmpty()) {
            return Optional.empty();
        }
        if (machines.kafka().isBefore39()) {
            return askBrokers(question);
        }
        try {
            Properties client = Utils.loadProps(machines.client().toString());
            client.put("bootstrap.controllers", machines.list(controllers, false));
            return ask(Admin.create(client), question);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    <T> Optional<T> askBrokers(Function<Admin, Future<T>> question) {
        return ask(Admin.create(Map.of("bootstrap.servers", machines.brokerAddresses())), question);
    }

    private static <T> Optional<T> ask(Admin admin, Function<Admin, Future<T>> question) {
        try {
            return Optional.of(question.apply(admin).get(6, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException | InterruptedException noAnswer) {
            return Optional.empty();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** Whether Kafka acknowledges an ACL with this name. */
    boolean write(List<Integer> nodes, String name) {
        AclBinding acl = new AclBinding(new ResourcePattern(ResourceType.TOPIC, name, PatternType.LITERAL),
            new AccessControlEntry("User:a", "*", AclOperation.READ, AclPermissionType.ALLOW));
        return ask(nodes, admin -> admin.createAcls(List.of(acl)).all().thenApply(done -> true)).isPresent();
    }

    Optional<QuorumInfo> quorum(List<Integer> nodes) {
        return ask(nodes, admin -> admin.describeMetadataQuorum().quorumInfo());
    }

    /** Empty without a leader. */
    List<Integer> voters(List<Integer> nodes) {
        return quorum(nodes).stream().flatMap(info -> info.voters().stream()).map(QuorumInfo.ReplicaState::replicaId).sorted()
            .toList();
    }

    /** Whether a metadata log below a folder has an ACL with this name. */
    static boolean holds(Path folder, String name) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.getFileName().toString().matches("[0-9]{20}\\.log")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(name)) {
                    return true;
                }
            }
        }
        return false;
    }
}
