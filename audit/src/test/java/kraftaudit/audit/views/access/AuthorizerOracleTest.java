package kraftaudit.audit.views.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.production.Agenda;
import kraftaudit.production.SharedLog;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.AccessRequest;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Hosts;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;
import kraftaudit.replay.access.Ruling;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAclWithId;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random ACLs go into a log and into Kafka's StandardAuthorizer. Both are asked about every moment. */
class AuthorizerOracleTest {
    private static final int LOGS = Sweep.of(50);
    private static final int RECORDS = 80;
    private static final int QUESTIONS = 25;
    private static final List<String> NAMES = List.of("o", "ord", "orders", "orders.eu", "ore", "Orders", "pay", "\u00e9", "!");
    private static final List<String> PRINCIPALS = List.of("User:al", "User:alice", "Group:alice", "User:spiffe://a/b",
        "User:CN=a,O=b");
    private static final List<String> CLIENTS = List.of("192.0.2.0", "192.0.2.7", "192.0.2.255", "198.51.100.7", "2001:db8::1",
        "2001:db8:1::1");
    private static final List<String> HOSTS = List.of("192.0.2.7", "192.0.2.0/24", "192.0.2.5/29", "192.0.2.255/32", "0.0.0.0/0",
        "2001:db8::/48", "::/0", "2001:db8::1", "2001:db8:0:0:0:0:0:1", "app.example", "192.0.2.0/33", "192.0.2.*");

    /** What a node also asks its authorizer for a request about a topic. {@link BrokerAnswersTest} shows it with real ones. */
    private static final Map<Operation, AclOperation> ASKED_OF_CLUSTER = Map.of(Operation.CREATE, AclOperation.CREATE,
        Operation.DELETE, AclOperation.DELETE, Operation.READ, AclOperation.CLUSTER_ACTION);

    private final Random random = new Random(Sweep.seed(1));
    private final Map<Ruling.Reason, Integer> reasons = new EnumMap<>(Ruling.Reason.class);

    private record Client(KafkaPrincipal principal, InetAddress clientAddress, String listenerName, String clientId,
        SecurityProtocol securityProtocol, int requestType, int requestVersion, int correlationId)
        implements AuthorizableRequestContext {
    }

    private record Asked(long highWatermark, AccessRequest request, String kafka) {
    }

    @Sampled
    @Test
    void agreesWithKafka(@TempDir Path folder) throws Exception {
        for (int i = 0; i < LOGS; i++) {
            try (Metrics metrics = new Metrics(); StandardAuthorizer kafka = new StandardAuthorizer()) {
                String superUsers = pick(List.of("", "User:*", " User:CN=a,O=b ;Group:alice;"));
                boolean open = random.nextBoolean();
                kafka.configure(Map.of("super.users", superUsers, "allow.everyone.if.no.acl.found", Boolean.toString(open)));
                kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
                kafka.completeInitialLoad();
                Path file = folder.resolve(i + "/00000000000000000000.log");
                compare(play(kafka, file), file,
                    new Authorizer(Optional.of(Authorizer.principals(superUsers)), Set.of(), Optional.of(open), true));
            }
        }
        assertEquals(Sweep.of(100_000), reasons.values().stream().mapToInt(count -> count).sum());
        assertEquals(7, reasons.values().stream().filter(count -> count > Sweep.of(1000)).count(), reasons::toString);
    }

    private List<Asked> play(StandardAuthorizer kafka, Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SharedLog log = new SharedLog(new Agenda(1), 0);
        log.keepFrom(0, batch -> bytes.write(batch.buffer().array(), batch.buffer().arrayOffset(), batch.sizeInBytes()));
        // The level shows that the nodes run the release of this authorizer.
        log.append(SharedLog.record(new FeatureLevelRecord().setName("metadata.version")
            .setFeatureLevel(MetadataVersion.latestProduction().featureLevel()), 0));
        List<ResourceType> types = List.of(ResourceType.TOPIC, ResourceType.values()[1 + random.nextInt(6)]);
        Map<StandardAcl, Uuid> ids = new LinkedHashMap<>();
        List<Asked> asked = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            StandardAcl acl = !ids.isEmpty() && random.nextInt(4) == 0 ? pick(List.copyOf(ids.keySet())) : acl(pick(types));
            if (ids.putIfAbsent(acl, new Uuid(7, i)) == null) {
                kafka.addAcl(ids.get(acl), acl);
                log.append(SharedLog.record(new StandardAclWithId(ids.get(acl), acl).toRecord(), 0));
            } else {
                kafka.removeAcl(ids.get(acl));
                log.append(SharedLog.record(new RemoveAccessControlEntryRecord().setId(ids.remove(acl)), 0));
            }
            for (int k = 0; k < QUESTIONS; k++) {
                asked.add(ask(kafka, log.offset(), pick(types)));
            }
        }
        Files.createDirectories(file.getParent());
        Files.write(file, bytes.toByteArray());
        return asked;
    }

    private StandardAcl acl(ResourceType type) {
        return new StandardAcl(org.apache.kafka.common.resource.ResourceType.valueOf(type.name()),
            pick(random.nextInt(5) == 0 ? List.of("*", "*", "ord*") : NAMES),
            pick(List.of(PatternType.LITERAL, PatternType.PREFIXED)),
            pick(random.nextInt(3) == 0 ? List.of("User:*", "User:*", "Group:*") : PRINCIPALS),
            random.nextBoolean() ? "*" : pick(HOSTS), AclOperation.valueOf(random.nextInt(4) == 0 ? "ALL"
                : pick(random.nextInt(5) == 0 ? List.of(Operation.values()) : type.operations()).name()),
            random.nextInt(3) == 0 ? AclPermissionType.DENY : AclPermissionType.ALLOW);
    }

    private Asked ask(StandardAuthorizer kafka, long highWatermark, ResourceType type) throws IOException {
        String client = pick(CLIENTS);
        AccessRequest request = new AccessRequest(pick(PRINCIPALS), Hosts.canonical(client).orElseThrow(),
            Resource.named(type, pick(NAMES)), pick(type.operations()));
        ResourcePattern resource = new ResourcePattern(org.apache.kafka.common.resource.ResourceType.valueOf(type.name()),
            request.resource().name(), PatternType.LITERAL);
        List<Action> actions = new ArrayList<>(
            List.of(new Action(AclOperation.valueOf(request.operation().name()), resource, 1, false, false)));
        if (type == ResourceType.TOPIC && ASKED_OF_CLUSTER.containsKey(request.operation())) {
            actions.add(new Action(ASKED_OF_CLUSTER.get(request.operation()), new ResourcePattern(
                org.apache.kafka.common.resource.ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL), 1, false, false));
        }
        String[] principal = request.principal().split(":", 2);
        boolean allowed = kafka.authorize(new Client(new KafkaPrincipal(principal[0], principal[1]),
            InetAddress.getByName(client), "", "", SecurityProtocol.SSL, 0, 0, 0), actions).contains(AuthorizationResult.ALLOWED);
        return new Asked(highWatermark, request, allowed ? "ALLOWED" : "DENIED");
    }

    private void compare(List<Asked> questions, Path file, Authorizer settings) throws Exception {
        Analysis analysis = CaptureLoader.load(List.of(file), Pipe.Settings.defaults()).analyses().get(0);
        for (int i = 0; i < questions.size(); i++) {
            Asked asked = questions.get(i);
            AccessRequest request = asked.request();
            Moment at = new Moment.Offset(asked.highWatermark());
            List<AccessSpan> spans = ClusterAccess.at(analysis, new AccessQuery(List.of(request.resource()),
                Optional.of(request.principal()), Optional.of(request.host()), Set.of(request.operation())), settings, at)
                .spans();
            assertEquals(List.of(asked.kafka()), spans.stream().map(span -> span.ruling().decision().name()).toList(),
                () -> asked + " " + spans);
            Ruling ruling = spans.get(0).ruling();
            reasons.merge(ruling.reason(), 1, Integer::sum);
            if (ruling.reason() == Ruling.Reason.ALLOW_ACL && i % 200 == 0) {
                assertTrue(ClusterAccess.at(analysis, AccessQuery.ALL, settings, at).spans().stream().anyMatch(row ->
                        row.ruling().decision() == Ruling.Decision.ALLOWED && row.request().operation() == request.operation()
                            && row.ruling().acls().contains(ruling.acls().get(0))),
                    () -> "the table of all ACLs lacks " + asked);
            }
        }
    }

    private <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}
