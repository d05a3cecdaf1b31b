package kraftaudit.audit.facts.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that KafkaConfig accepts, and that do not fit the names, ports and volumes around the node. */
class DeploymentMistakesTest {
    private static final String STARTS = "Nothing in these settings keeps Kafka from starting";
    private static final String UNKNOWN = "Nothing was found that keeps Kafka from starting, but";
    private static final String SERVICE = """
          k#:
            image: apache/kafka:4.0.0
            ports: ['#9094:9094']
            volumes: ['./data#:/data']
            environment:
              CLUSTER_ID: kRaftAuditSampleClust0
              KAFKA_NODE_ID: #
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_LISTENERS: IN://:9092,QUORUM://k#:9093,OUT://:9094
              KAFKA_ADVERTISED_LISTENERS: IN://k#:9092,OUT://localhost:#9094
              KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,QUORUM:PLAINTEXT,OUT:PLAINTEXT
              KAFKA_INTER_BROKER_LISTENER_NAME: IN
              KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
              KAFKA_LOG_DIRS: /data/kafka
              SPARE: x
        """;
    private static final String COMPOSE = "services:\n" + SERVICE.replace("#", "1") + SERVICE.replace("#", "2")
        + SERVICE.replace("#", "3");
    private static final String MANIFESTS = """
        kind: Service
        metadata: {name: pods}
        spec: {clusterIP: None, selector: {app: k}}
        ---
        kind: Service
        metadata: {name: front}
        spec: {selector: {app: k}, ports: [{port: 9092, targetPort: clients}]}
        ---
        kind: StatefulSet
        metadata: {name: k, namespace: prod}
        spec:
          serviceName: pods
          replicas: 2
          template:
            metadata: {labels: {app: k, tier: data}}
            spec:
              containers:
              - image: apache/kafka:4.0.0
                ports: [{name: clients, containerPort: 9092}]
                env:
                - {name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: index}}}
                - {name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}
                - {name: KAFKA_LISTENERS, value: 'PLAINTEXT://:9092,CONTROLLER://:9093'}
                - {name: KAFKA_ADVERTISED_LISTENERS, value: 'PLAINTEXT://front.prod.svc:9092'}
                - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@k-0.pods:9093,1@k-1.pods.prod.svc.cluster.local:9093'}
                - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: '2'}
                - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        """;

    @TempDir
    private Path folder;

    private String said(String text) throws IOException {
        return Ran.run("audit", Files.writeString(folder.resolve("kafka.yaml"), text).toString()).flat();
    }

    private void check(String file, String sound, String changed, String words) throws IOException {
        assertTrue(file.contains(sound), sound);
        String said = said(file.replace(sound, changed.replace("\\n", "\n")));
        assertTrue(said.contains(words), said);
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"k1 | k1 | " + STARTS,
        "QUORUM://k3 | QUORUM://k2 | cannot bind QUORUM://k2:9093", "QUORUM://k3 | QUORUM://gone | cannot bind",
        "QUORUM://k3 | QUORUM://shop-k3-1 | " + STARTS, "QUORUM://k3 | QUORUM://localhost | bound to localhost only",
        "./data3 | ./data2/ | Node 3 has its log directory on the same volume as node 2",
        "./data3:/data | ./data2:/backup | " + STARTS,
        "./data3:/data | ./data3:/var/lib/kafka/data | Node 3 keeps data in /data/kafka, outside its volume",
        "./data3:/data | ./keys:/etc/kafka/secrets | " + STARTS, "SPARE: x | KAFKA_METADATA_LOG_DIR: /m | keeps data in /m,",
        "./data3:/data | ./data3:/data:ro | on a read-only volume",
        "'39094: | '29094: | also publishes port 29094", "'39094: | '7777: | is published on port 7777",
        "39094:9094 | 39094:9092 | leads to port 9092, and the listener has 9094",
        "OUT://:9094 | OUT://127.0.0.1:9094 | clients on the host cannot reach",
        "IN://k3:9092 | IN://k2:9092 | which is an address of node 2", "IN://k3:9092 | IN://k3:9099 | arrives at port 9099",
        "IN://k3:9092 | IN://broker:9092 | its container does not have that name",
        "IN://k3:9092 | IN://k3.example.org:9099 | " + STARTS, "localhost:39094 | laptop:39094 | Check that the name resolves",
        "3@k3:9093 | 3@k2:9093 | not a name of that controller's container",
        "3@k3:9093 | 3@k3:9093,4@k4:9093 | but no container has that name",
        "ports: ['39094:9094'] | networks: [other] | shares no network",
        "OUT:PLAINTEXT | OUT:SASL_PLAINTEXT | neither a sasl.jaas.config",
        "OUT:PLAINTEXT | OUT:SASL_PLAINTEXT\\n      KAFKA_OPTS: -Djava.security.auth.login.config=/j | " + STARTS,
        "IN:PLAINTEXT | IN:SSL | uses TLS, but it has no key store", "OUT:PLAINTEXT | OUT:SSL | nobody can connect to its TLS",
        "KAFKA_LOG_DIRS | KAFKA_CFG_LOG_DIRS | KAFKA_CFG_LOG_DIRS has no effect. Did you mean KAFKA_LOG_DIRS?",
        "SPARE: x | KAFKA_NUM_PARTITION: 3 | Did you mean KAFKA_NUM_PARTITIONS?",
        "SPARE: x | KAFKA_MIN_INSYNC_REPLICAS: 4 | min.insync.replicas asks for more brokers",
        "SPARE: x | KAFKA_HEAP_OPTS: -Xms1G -Xmx512m | -Xms in KAFKA_HEAP_OPTS is larger than -Xmx",
        "SPARE: x | KAFKA_HEAP_OPTS: -Xmx1m -Xms1024M -Xmx1g | " + STARTS,
        "SPARE: x | KAFKA_HEAP_OPTS: -Xms1G -Xmx512m\\n      KAFKA_OPTS: -Xmx2g | " + STARTS,
        "SPARE: x | KAFKA_JMX_PORT: 9093 | whether its image starts with KAFKA_JMX_PORT",
        "SPARE: x | JMX_PORT: 9092 | whether its image starts with JMX_PORT",
        "SPARE: x | KAFKA_JMX_PORT: 9101 | " + STARTS,
        "VOTERS: 1@k1:9093,2@k2:9093,3@ | BOOTSTRAP_SERVERS: k1:9093, | KAFKA_CONTROLLER_QUORUM_VOTERS is not set",
        "KAFKA_PROCESS_ROLES: broker,controller | KAFKA_ZOOKEEPER_CONNECT: z:2181 | process.roles is not set"})
    void inCompose(String sound, String changed, String words) throws IOException {
        check(COMPOSE, sound, changed, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"pods | pods | " + UNKNOWN,
        "0@k-0.pods:9093 | 0@front:9093 | that Service does not forward this port",
        "0@k-0.pods:9093 | 0@k-0.pods:9099 | listens on port 9093", "replicas: 2 | replicas: 1 | give no pod that name",
        "pods | prod | " + UNKNOWN, "front.prod.svc | k-0.local | " + UNKNOWN,
        "serviceName: pods | serviceName: front | give no pod that name", "replicas: 2 | replicas: 3 | lists only 2",
        "None, selector: {app: k} | None, selector: {app: x} | selector of that Service does not match",
        "targetPort: clients | targetPort: 9099 | arrives at port 9099", "front.prod | front.test | Check that the name resolves",
        "PLAINTEXT://:9092 | PLAINTEXT://front:9092 | cannot bind", "value: '2' | value: '3' | __consumer_offsets needs 3",
        "front.prod.svc | localhost | where that means their own container",
        "fieldPath: index | fieldPath: metadata.name | node.id",
        "front.prod.svc | $(ADDRESS) | must have the form NAME://host:port", "front.prod.svc | $(OF_A_TOOL) | " + UNKNOWN})
    void inKubernetes(String sound, String changed, String words) throws IOException {
        check(MANIFESTS, sound, changed, words);
    }

    /** BrokerServer waits for the metadata before it lets its acceptors open their ports. */
    @Test
    void aReadinessProbeCanKeepTheQuorumFromForming() throws IOException {
        String probed = MANIFESTS.replace("        env:", "        readinessProbe: {tcpSocket: {port: clients}}\n        env:");
        String parallel = probed.replace("  replicas:", "  podManagementPolicy: Parallel\n  replicas:");
        assertTrue(said(probed).contains("Set podManagementPolicy: Parallel"));
        assertTrue(said(parallel).contains("Set publishNotReadyAddresses"));
        check(parallel, "None,", "None, publishNotReadyAddresses: true,", UNKNOWN);
        check(probed, "{port: clients}", "{port: 9093}", UNKNOWN);
    }

    @Test
    void aPortWithoutANameIsNoProbe() throws IOException {
        check(MANIFESTS.replace("targetPort: clients", "targetPort: 9092"), "name: clients, ", "", UNKNOWN);
    }

    /** The kubelet writes only the pod's bare and fully qualified names into /etc/hosts. */
    @ParameterizedTest
    @CsvSource({"k-0, false", "k-0.pods.prod.svc.cluster.local, false", "k-0.pods, true", "k-0.pods.prod.svc, true"})
    void theOnlyVoterNeedsItsServiceForAShortName(String host, boolean waits) throws IOException {
        String said = said(MANIFESTS.replace("        env:", "        readinessProbe: {tcpSocket: {port: 9092}}\n        env:")
            .replace("replicas: 2", "replicas: 1").replaceAll("'0@.*'", "'0@" + host + ":9093'"));
        assertEquals(waits, said.contains("publishNotReadyAddresses"), said);
    }

    @Test
    void aVoterCanBeInAnotherFileOfAnExternalNetwork() throws IOException {
        check(COMPOSE + "networks: {default: {external: true}}", "3@k3:9093", "3@k3:9093,4@k4:9093", UNKNOWN);
    }

    @Test
    void aSharedAddressIsReportedOnceForEachBroker() throws IOException {
        String said = said(COMPOSE.replaceAll("IN://k.:", "IN://localhost:"));
        assertEquals(3, said.split("advertises IN://localhost").length - 1, said);
    }
}
