package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.trouble.LogTrouble;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.state.Kind;

/** N15: settings that each node accepts, and with which a function of the cluster cannot work. */
final class WorkChecks {
    static final RuleId RULE = RuleId.N15;
    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String TIERING = "remote.log.storage.system.enable";
    /** Whose value counts was looked up in the sources of Kafka 3.9.1 and 4.3.1. */
    private static final Pattern TOPIC_DEFAULTS = Pattern.compile("num\\.partitions|default\\.replication\\.factor");
    private static final Pattern READ_BY_CONTROLLERS = Pattern.compile("(create\\.topic|alter\\.config)\\.policy\\.class\\.name"
        + "|broker\\.session\\.timeout\\.ms|(auto\\.leader\\.rebalance|unclean\\.leader\\.election|delete\\.topic)\\.enable"
        + "|leader\\.imbalance\\.check\\.interval\\.seconds");
    private static final Pattern READ_BY_BROKERS = Pattern.compile("auto\\.create\\.topics\\.enable|broker\\.rack"
        + "|(offsets|transaction\\.state\\.log|log\\.retention|log\\.cleaner|replica)\\..*|message\\.max\\.bytes"
        + "|log\\.segment\\.bytes|log\\.cleanup\\.policy|compression\\.type|group\\.initial\\.rebalance\\.delay\\.ms");

    private final Analysis analysis;
    private final ClusterSettings settings;
    private final List<Problem> found = new ArrayList<>();

    /** Kafka creates such a topic at its first use, and only with as many brokers as its replication factor. */
    private record InternalTopic(String name, String prefix, String users) {
        String factor() {
            return prefix + "replication.factor";
        }
    }

    private static final InternalTopic OFFSETS = new InternalTopic("__consumer_offsets", "offsets.topic.", "consumer group");
    private static final InternalTopic TRANSACTIONS = new InternalTopic("__transaction_state", "transaction.state.log.",
        "transaction");
    private static final InternalTopic SHARES = new InternalTopic("__share_group_state", "share.coordinator.state.topic.",
        "share group");

    private WorkChecks(Analysis analysis) {
        this.analysis = analysis;
        settings = ClusterSettings.of(analysis);
    }

    static List<Problem> of(Analysis analysis) {
        return of(analysis, List.of(SHARES));
    }

    /** For settings alone. It leaves out share groups, which few clusters configure. */
    static List<Problem> ofSettings(Analysis analysis) {
        return of(analysis, List.of());
    }

    private static List<Problem> of(Analysis analysis, List<InternalTopic> rarelyUsed) {
        WorkChecks checks = new WorkChecks(analysis);
        if (checks.knowsBrokers()) {
            checks.internalTopic(OFFSETS, Effect.AT_RISK);
            // Many clusters never use transactions or share groups.
            checks.internalTopic(TRANSACTIONS, checks.hasRefusedTransactions() ? Effect.AT_RISK : Effect.NOTE);
            rarelyUsed.forEach(topic -> checks.internalTopic(topic, Effect.NOTE));
            checks.newTopics();
            if (analysis.last().offset() < 0) {
                checks.minIsr("min.insync.replicas");
                checks.minIsr(TRANSACTIONS.prefix() + "min.isr");
            }
        }
        checks.heartbeats();
        checks.onBothRoles();
        checks.onWrongRole(TOPIC_DEFAULTS, checks.settings.controllers(), "controller");
        checks.onWrongRole(READ_BY_CONTROLLERS, checks.settings.controllers(), "controller");
        checks.onWrongRole(READ_BY_BROKERS, checks.settings.brokers(), "broker");
        return checks.found;
    }

    static List<Integer> ids(List<NodeSettings> nodes) {
        return nodes.stream().map(NodeSettings::id).toList();
    }

    private static List<NodeSettings> where(List<NodeSettings> nodes, Predicate<NodeSettings> wanted) {
        return nodes.stream().filter(wanted).toList();
    }

    private void add(Effect effect, List<NodeSettings> nodes, String what, String fix) {
        if (!nodes.isEmpty()) {
            Action edit = Action.of(Type.CHANGE_SETTING, ids(nodes), fix);
            found.add(Problem.ofNodes(RULE, effect, ids(nodes), what, effect == Effect.BROKEN ? edit
                : edit.about(new Purpose.ForClients(fix))));
        }
    }

    /** Before the first start, a capture with all controllers is taken to have all brokers too. */
    private boolean knowsBrokers() {
        if (analysis.last().offset() >= 0) {
            return !analysis.precedesImport()
                && analysis.end().filter(end -> !end.isPartial() && end.count(Kind.BROKER) > 0).isPresent();
        }
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        return !voters.isEmpty() && ids(settings.controllers()).containsAll(voters)
            && analysis.nodes().stream().noneMatch(NodeCopy::hasFolders);
    }

    /** Those that have registered, and those that are still to start. */
    private long brokers() {
        return brokerIds().size();
    }

    private List<Integer> brokerIds() {
        // The plan formats a broker with another metadata log again, and then starts it.
        List<Integer> returning = Members.of(analysis).quorum().map(quorum -> quorum.ids(member ->
            member.disk() == Member.Disk.FOREIGN && member.role() != Member.Role.CONTROLLER)).orElse(List.of());
        return Stream.of(Nodes.of(analysis).brokers(), ids(settings.brokers()), returning).flatMap(List::stream).distinct()
            .toList();
    }

    /** A broker that comes back from another metadata log brings its settings along. */
    private List<NodeSettings> brokerSettings() {
        List<Integer> others = Ids.minus(brokerIds(), ids(settings.brokers()));
        Stream<NodeSettings> returning = SecondLogs.family(analysis).flatMap(one -> ClusterSettings.of(one).brokers().stream())
            .filter(node -> others.contains(node.id()));
        return Stream.concat(settings.brokers().stream(), returning).sorted(Comparator.comparingInt(NodeSettings::id)).toList();
    }

    private String brokersWords() {
        return (analysis.last().offset() < 0 ? "the capture has " : "the cluster has ") + brokers();
    }

    /** The brokers that ask for more replicas than there are brokers; none if the topic exists. */
    private List<NodeSettings> askingTooMuch(InternalTopic topic) {
        if (analysis.end().flatMap(end -> end.topic(topic.name())).isPresent()) {
            return List.of();
        }
        long brokers = brokers();
        return where(brokerSettings(), node -> node.number(topic.factor()).orElse(0L) > brokers);
    }

    /** The message in a text log is about one of two topics, so it is about transactions if the other can be created. */
    private boolean hasRefusedTransactions() {
        return askingTooMuch(OFFSETS).isEmpty() && LogTrouble.of(analysis.textLogs()).stream()
            .filter(trouble -> trouble.kind() == LogTrouble.Kind.BLOCKED).flatMap(trouble -> trouble.events().stream())
            .anyMatch(event -> event.is("INTERNAL_TOPIC_NOT_CREATED"));
    }

    private void internalTopic(InternalTopic topic, Effect effect) {
        List<NodeSettings> asking = askingTooMuch(topic);
        if (asking.isEmpty()) {
            return;
        }
        String key = topic.factor();
        long brokers = brokers();
        String minIsr = topic.prefix() + "min.isr";
        boolean lowersMinIsr = asking.stream().anyMatch(node -> node.number(minIsr).orElse(0L) > brokers);
        add(effect, asking, "no " + topic.users() + " can work, because "
            + topic.name() + " needs " + asking.get(0).number(key).orElseThrow() + " brokers and " + brokersWords(),
            "Set " + key + "=" + brokers + (lowersMinIsr ? " and " + minIsr + "=" + brokers : "")
                + ", unless you add more brokers.");
    }

    /** The controller applies its own default to a topic that is created without a replication factor. */
    private void newTopics() {
        String key = "default.replication.factor";
        long brokers = brokers();
        add(Effect.AT_RISK, where(settings.controllers(), node -> brokers > 0 && node.number(key).orElse(0L) > brokers),
            "no topic can be created without a replication factor of its own, because " + key + " asks for more brokers, and "
                + brokersWords(), "Set " + key + "=" + brokers
                + ", unless you add more brokers.");
    }

    /** Later releases lower the minimum to the number of a partition's replicas. */
    private void minIsr(String key) {
        long brokers = brokers();
        List<NodeSettings> asking = where(settings.brokers(),
            node -> node.given().has(key) && node.number(key).orElse(0L) > brokers);
        boolean refuses = asking.stream().anyMatch(node -> !node.releases().possibly(Behaviour.CAPS_MIN_ISR));
        add(refuses ? Effect.AT_RISK : Effect.NOTE, asking, "the value of " + key + " asks for more brokers, and "
            + brokersWords() + "; before Kafka " + Behaviour.CAPS_MIN_ISR.first() + ", writes with acks=all then fail",
            "Set " + key + "=" + brokers + ", unless you add more brokers.");
    }

    /** The timeout is the controller's, and the interval is the broker's. */
    private void heartbeats() {
        String interval = "broker.heartbeat.interval.ms";
        String timeout = "broker.session.timeout.ms";
        settings.controllers().stream().flatMap(node -> node.number(timeout).stream()).min(Long::compare).ifPresent(shortest -> {
            List<NodeSettings> slow = where(settings.brokers(), node -> node.number(interval).orElse(-1L) >= shortest);
            add(Effect.BROKEN, slow, "the controller fences " + Names.nodes("broker", ids(slow)) + " between two heartbeats, "
                + "because " + interval + " is not below the controller's " + timeout + " of " + shortest,
                "Set " + interval + " to at most half of " + shortest + ".");
        });
    }

    /** Settings that stand only on nodes whose role does not read them. An image may add them, so that is then only a note. */
    private void onWrongRole(Pattern keys, List<NodeSettings> readers, String role) {
        List<NodeSettings> others = where(List.copyOf(settings.byId().values()), node -> !readers.contains(node));
        List<String> misplaced = others.stream().flatMap(node -> node.given().values().keySet().stream()
            .filter(key -> keys.matcher(key).matches() && !readers.isEmpty() && node.text(key).isPresent())
            .filter(key -> readers.get(0).text(key).filter(node.text(key).get()::equalsIgnoreCase).isEmpty())).distinct()
            .filter(key -> readers.stream().map(NodeSettings::given)
                .allMatch(reader -> reader.leavesAtDefault(key) || reader.launch().isPresent() && !reader.has(key)))
            .sorted().toList();
        if (misplaced.isEmpty()) {
            return;
        }
        List<Integer> having = ids(where(others, node -> misplaced.stream().anyMatch(node.given()::has)));
        String effect = keys == TOPIC_DEFAULTS ? "a topic that a client creates without its own values gets the controller's"
            : "it is the " + role + "'s value that counts";
        boolean costsReplicas = misplaced.contains("default.replication.factor")
            && readers.stream().allMatch(reader -> reader.given().leavesAtDefault("default.replication.factor"));
        String what = "in these files, only " + Names.nodes("node", having) + Names.verb(having.size(), "sets", "set") + " "
            + English.and(misplaced) + ", but " + effect;
        String fix = "Set the same on the " + role + "s.";
        List<String> unreplicated = costsReplicas ? unreplicatedTopics() : List.of();
        if (unreplicated.isEmpty()) {
            add(costsReplicas && analysis.last().offset() < 0 ? Effect.AT_RISK : Effect.NOTE, readers, what, fix);
            return;
        }
        String topics = (unreplicated.size() == 1 ? "topic " : "topics ") + Names.some(unreplicated.stream());
        Action set = Action.of(Type.CHANGE_SETTING, ids(readers), "Set " + English.and(misplaced) + " as on the brokers.");
        Action reassign = Action.of(Type.ADMINISTER,
            "Unless that was intended, add replicas to " + topics + " with kafka-reassign-partitions.sh.");
        found.add(Problem.ofNodes(RULE, Effect.AT_RISK, ids(readers), topics + Names.verb(unreplicated.size(), "has", "have")
            + " only one replica; " + what, set).assessed(one -> one.needs(reassign)));
    }

    private List<String> unreplicatedTopics() {
        return analysis.end().stream().flatMap(end -> end.entities(Kind.PARTITION, one -> end.certain(one).replicaCount() == 1))
            .map(partition -> partition.topic().name()).filter(name -> !name.startsWith("__")).distinct().toList();
    }

    /** The controllers store ACLs and validate topics, and the brokers apply both. */
    private void onBothRoles() {
        List<NodeSettings> all = List.copyOf(settings.byId().values());
        List<NodeSettings> without = where(all, node -> node.text(AUTHORIZER).filter(String::isEmpty).isPresent()
            && (node.given().isBroker() || node.given().isController()));
        List<NodeSettings> with = where(all, node -> node.text(AUTHORIZER).filter(name -> name.endsWith(".StandardAuthorizer"))
            .isPresent());
        if (!with.isEmpty()) {
            String effect = without.stream().anyMatch(node -> node.given().isBroker()) ? "so ACLs are not enforced everywhere"
                : "so ACLs cannot be created or deleted";
            add(Effect.AT_RISK, without, Names.nodes("node", ids(without)) + Names.verb(without.size(), "has", "have")
                + " no authorizer, unlike " + Names.nodes("node", ids(with)) + ", " + effect, "Set " + AUTHORIZER
                + " and super.users as on node " + with.get(0).id() + ".");
        }
        if (settings.brokers().stream().anyMatch(node -> node.flag(TIERING).orElse(false))) {
            List<NodeSettings> off = where(settings.controllers(), node -> node.flag(TIERING).equals(Optional.of(false)));
            add(Effect.AT_RISK, off, "no topic can use tiered storage, because " + TIERING + " is on for brokers but off for "
                + Names.nodes("controller", ids(off)), "Set " + TIERING + "=true.");
        }
    }
}
