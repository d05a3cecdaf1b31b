package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.settings.Logins;
import kraftaudit.audit.facts.settings.NodeSettings;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** N16: nodes that cannot connect or log in to each other, or that are not allowed to. */
final class ConnectionChecks {
    static final RuleId RULE = RuleId.N16;
    private static final String BROKER_MECHANISM = "sasl.mechanism.inter.broker.protocol";
    private static final Pattern OF_CONNECTIONS = Pattern.compile("listener|sasl|security");
    private static final String MAPPING_RULES = "ssl.principal.mapping.rules";
    /** The codes of an ACL record for the resource type CLUSTER, and for the operations ALL and CLUSTER_ACTION. */
    private static final int CLUSTER = 4;
    private static final Set<Integer> CLUSTER_ACTION = Set.of(2, 9);
    /** The api key of UserScramCredentialRecord. */
    private static final int SCRAM_RECORD = 11;
    /** The level of metadata.version 3.5-IV2. */
    private static final int FIRST_WITH_SCRAM = 11;

    private final Analysis analysis;
    private final ClusterSettings settings;
    private final QuorumAtEnd quorum;
    private final Map<String, Peers> peers = new HashMap<>();
    private final Map<NodeSettings, Long> mismatches = new HashMap<>();
    private final List<Problem> found = new ArrayList<>();

    private ConnectionChecks(Analysis analysis) {
        this.analysis = analysis;
        settings = ClusterSettings.of(analysis);
        quorum = QuorumSigns.atEnd(analysis);
    }

    static List<Problem> of(Analysis analysis) {
        ConnectionChecks checks = new ConnectionChecks(analysis);
        for (NodeSettings node : checks.settings.byId().values()) {
            if (node.acceptance().refusals().isEmpty()) {
                checks.toControllers(node);
                checks.toBrokers(node);
                checks.forClients(node);
                checks.authorizer(node);
                checks.emptyPrincipal(node);
            }
        }
        return checks.found;
    }

    /** A broker that gets no answer from a controller never finishes its start, and exits when its registration times out. */
    private static Effect withoutController(NodeSettings node) {
        return node.given().isBroker() ? Effect.REFUSES : Effect.BROKEN;
    }

    /** What still works on a running node is left from the settings with which it was started. */
    private void add(Effect atStart, NodeSettings node, Clause what, String fix) {
        boolean runs = SettingsChecks.seemsToRun(analysis, node.id());
        found.add(problem(runs ? Effect.AT_RISK : atStart, node, what, fix));
    }

    private Problem problem(Effect effect, NodeSettings node, Clause what, String fix) {
        Action change = Action.of(Type.CHANGE_SETTING, List.of(node.id()), fix);
        return analysis.replicas().node(node.id()).map(copy -> Problem.of(RULE, effect, copy, what, change))
            .orElse(Problem.ofNodes(RULE, effect, List.of(node.id()), what.naming("node " + node.id()), change));
    }

    /** A quorum that has a leader can go on with such settings. Each controller gets the same sentence, which is shown once. */
    private void addOfQuorum(NodeSettings node, String what, String fix) {
        boolean leaderless = quorum.hasNoLeader() || analysis.last().offset() < 0;
        found.add(problem(leaderless ? withoutController(node) : Effect.AT_RISK, node, Clause.ofCluster(what), fix)
            .assessed(one -> one.saying(IncidentWords.sentence(what)).about(quorum.voters())));
    }

    private static boolean usesSasl(Optional<String> protocol) {
        return protocol.filter(name -> name.startsWith("SASL_")).isPresent();
    }

    private static Optional<String> controllerProtocol(NodeSettings node) {
        return new Logins(node).protocol();
    }

    private void toControllers(NodeSettings node) {
        Optional<String> protocol = controllerProtocol(node);
        Optional<String> mechanism = new Logins(node).mechanism();
        if (node.given().isController() && quorum.voters().size() > 1 && new Logins(node).usesScram()) {
            addOfQuorum(node, "the controllers cannot elect a leader, because they log in to each other with " + mechanism.get()
                + ". They cannot read SCRAM credentials until they have a leader", "Use PLAIN, GSSAPI or TLS certificates on the "
                + "controller listener of all nodes (" + Logins.MECHANISM + ").");
            return;
        }
        // Among several controllers, another one may answer.
        Effect alone = quorum.voters().size() == 1 ? withoutController(node) : Effect.BROKEN;
        for (NodeSettings controller : settings.controllers()) {
            List<String> listeners = controller.controllerListeners();
            List<String> offered = listeners.stream().flatMap(name -> controller.protocol(name).stream()).toList();
            if (protocol.isEmpty() || offered.isEmpty() || offered.size() < listeners.size() || isFaultOf(controller, node)) {
                continue;
            }
            if (!offered.contains(protocol.get())) {
                add(alone, node, Clause.it("connects to the controllers with " + protocol.get() + ", but controller "
                    + controller.id() + " listens with " + English.and(offered)), "Give the controller listener the same "
                    + "protocol on all nodes in "
                    + "listener.security.protocol.map.");
                return;
            }
            if (mechanism.isPresent() && listeners.stream().allMatch(name -> lacks(controller, name, mechanism.get()))) {
                add(alone, node, Clause.it("logs in to the controllers with " + mechanism.get() + ", which controller "
                    + controller.id() + " has not enabled"), "Set " + Logins.MECHANISM + " to one of the controllers' "
                    + "sasl.enabled.mechanisms.");
                return;
            }
        }
    }

    /** If most nodes agree with this one, the other is told to change. */
    private boolean isFaultOf(NodeSettings controller, NodeSettings node) {
        if (controllerProtocol(controller).equals(controllerProtocol(node))) {
            return false;
        }
        long alike = settings.controllers().stream().filter(other -> controllerProtocol(other).equals(controllerProtocol(node)))
            .count();
        return alike * 2 > settings.controllers().size();
    }

    private static boolean lacks(NodeSettings node, String listener, String mechanism) {
        return node.mechanisms(listener).filter(enabled -> !enabled.contains(mechanism)).isPresent();
    }

    /** The pod that uses such a ConfigMap usually puts its own address in place of the one there. */
    private static boolean isTemplate(NodeSettings node) {
        return node.given().launch().filter(launch -> !launch.whole() && !launch.isContainer()).isPresent();
    }

    /** A broker looks for its own inter-broker listener among those that the other has registered. */
    private void toBrokers(NodeSettings node) {
        Optional<String> listener = node.brokerListener().filter(any -> node.given().isBroker());
        if (listener.isEmpty()) {
            return;
        }
        String name = listener.get();
        Optional<String> mechanism = node.text(BROKER_MECHANISM).filter(any -> usesSasl(node.protocol(name)));
        for (NodeSettings other : peers.computeIfAbsent(name, any -> Peers.of(settings.brokers(), name))
            .suspects(node, some -> mismatch(node, some).isPresent())) {
            Optional<Mismatch> mismatch = mismatch(node, other);
            if (mismatch.isEmpty() || !other.acceptance().refusals().isEmpty()) {
                continue;
            }
            if (Comparator.comparing(this::wasEdited).thenComparing(this::mismatches).compare(node, other) >= 0) {
                add(Effect.BROKEN, node, mismatch.get().what(), mismatch.get().fix());
                return;
            }
            if (mismatch(other, node).isEmpty()) {
                add(Effect.BROKEN, other, Clause.ofCluster(mismatch.get().what().naming("broker " + node.id())), mismatch.get()
                        .fix());
            }
        }
        mechanism.filter(used -> admitsNobody(node, used)).ifPresent(used -> found.add(withoutUsers(node, Effect.BROKEN,
            List.of(used), "brokers cannot log in to each other, because they use " + used + " and no user has credentials "
                + "for it", "the inter-broker user")));
    }

    private record Mismatch(Clause what, String fix) {
    }

    /** Why one broker cannot call another. */
    private Optional<Mismatch> mismatch(NodeSettings node, NodeSettings other) {
        if (other == node || node.brokerListener().isEmpty()) {
            return Optional.empty();
        }
        String name = node.brokerListener().get();
        String peer = "broker " + other.id();
        String same = "Give all brokers the same inter-broker listener, protocol and SASL mechanism.";
        if (other.advertisedNames().filter(names -> !names.contains(name)).isPresent()) {
            return Optional.of(new Mismatch(Clause.it("talks to other brokers on the listener " + name + ", which " + peer
                + " does not advertise"), same));
        }
        Optional<Endpoint> address = node.address(name).filter(own -> !own.host().isEmpty() && !isTemplate(node))
            .filter(own -> analysis.last().offset() >= 0 || !AdvertisedAddresses.covers(node, own));
        if (address.isPresent() && other.address(name).equals(address)) {
            return Optional.of(new Mismatch(Clause.it("advertises " + address.get() + " to other brokers, and so does " + peer),
                AddressChecks.OWN_ADDRESS));
        }
        Optional<String> protocol = node.protocol(name);
        if (protocol.isPresent() && other.protocol(name).isPresent() && !other.protocol(name).equals(protocol)) {
            return Optional.of(new Mismatch(Clause.its("listener " + name + " uses " + protocol.get() + ", but that of " + peer
                + " uses " + other.protocol(name).orElseThrow()), same));
        }
        return node.text(BROKER_MECHANISM).filter(used -> usesSasl(protocol) && lacks(other, name, used)).map(used ->
            new Mismatch(Clause.it("logs in to other brokers with " + used + ", which " + peer + " has not enabled"), same));
    }

    /** If only one of two brokers was edited since they worked together, the other is left alone. */
    private boolean wasEdited(NodeSettings node) {
        return NodeFacts.changedKeys(analysis, node.id()).stream().anyMatch(OF_CONNECTIONS.asPredicate());
    }

    /** Otherwise the one that fits more brokers is. */
    private long mismatches(NodeSettings node) {
        return mismatches.computeIfAbsent(node, any -> settings.brokers().stream()
            .filter(other -> mismatch(node, other).or(() -> mismatch(other, node)).isPresent())
            .count());
    }

    /** Delegation tokens log in with SCRAM too, and need no user. */
    private void forClients(NodeSettings node) {
        if (!node.given().isBroker() || analysis.end().filter(end -> end.count(Kind.TOKEN) > 0).isPresent()) {
            return;
        }
        for (String listener : node.advertisedNames().orElse(List.of())) {
            List<String> enabled = node.mechanisms(listener).filter(any -> usesSasl(node.protocol(listener))).orElse(List.of());
            boolean ofBrokers = node.brokerListener().equals(Optional.of(listener));
            if (!ofBrokers && !enabled.isEmpty() && enabled.stream().allMatch(mechanism -> admitsNobody(node, mechanism))) {
                found.add(withoutUsers(node, Effect.AT_RISK, enabled, "nobody can log in on the listener " + listener
                    + ", because it only accepts " + English.and(enabled) + " and no user has such credentials", "a user"));
            }
        }
    }

    private boolean admitsNobody(NodeSettings node, String mechanism) {
        return mechanism.startsWith("SCRAM") && hasNoUser(mechanism)
            && node.given().values().keySet().stream().noneMatch(key -> key.endsWith("callback.handler.class"));
    }

    /** Cites the record that removed the last credential, if the log has one. */
    private Problem withoutUsers(NodeSettings node, Effect effect, List<String> mechanisms, String what, String whom) {
        Optional<Change> removal = analysis.journal().changes().stream().filter(change -> change.entity().kind() == Kind.USER)
            .filter(change -> !change.at().checkpoint() && mechanisms.stream().anyMatch(change::has))
            .reduce((earlier, later) -> later);
        Optional<String> removed = removal.map(change -> "the credential of the user named " + change.entity().name()
            + " was removed at " + Times.second(change.at().timestamp()) + " (metadata offset " + change.at().offset() + ")");
        String create = "Create " + whom + ", through a listener that needs no SCRAM login. If there is none, add one "
            + "temporarily." + (removal.isEmpty() ? " A new cluster gets its first user from the format option --add-scram."
                : "");
        List<KafkaCommand> commands = new ArrayList<>(List.of(KafkaCommand.of("kafka-configs.sh")
            .with("--bootstrap-server", KafkaCommand.Variable.BROKER).then("--alter --entity-type users")
            .with("--entity-name", KafkaCommand.Variable.PRINCIPAL)
            .then("--add-config " + Quote.shell(mechanisms.get(0)) + "\"=[password=$PASSWORD]\"",
            KafkaCommand.Variable.PASSWORD)));
        if (Releases.levels(analysis).getOrDefault(LogState.METADATA_VERSION, FIRST_WITH_SCRAM) < FIRST_WITH_SCRAM) {
            create = "Raise metadata.version to 3.5-IV2 or above, because lower ones cannot store SCRAM credentials. " + create;
            commands.add(0, KafkaCommand.of("kafka-features.sh").with("--bootstrap-server", KafkaCommand.Variable.BROKER)
                .then("upgrade --metadata 3.5"));
        }
        List<String> later = removed.stream().map(IncidentWords::sentence)
            .map(sentence -> sentence + " Connections that were already open keep working until they are closed.").toList();
        return Problem.ofNodes(RULE, effect, List.of(node.id()), what + removed.map(clause -> "; " + clause).orElse(""),
            Action.of(Type.ADMINISTER, create).run(commands))
            .assessed(one -> one.saying(IncidentWords.sentence(what))
                .blaming(new Blame(CauseKind.CREDENTIAL, List.of())).because(later)
                .at(removal.map(change -> change.at().timestamp()).orElse(-1L)));
    }

    private Optional<ClusterState> wholeState() {
        return analysis.end().filter(end -> !end.isPartial() && analysis.last().offset() >= 0 && !analysis.precedesImport());
    }

    /** Before the first start, the users are those that the controllers were formatted with. */
    private boolean hasNoUser(String mechanism) {
        if (analysis.last().offset() >= 0) {
            return wholeState().filter(end -> end.entities(Kind.USER).noneMatch(user -> user.value(mechanism).isGiven()))
                .isPresent();
        }
        return !quorum.voters().isEmpty() && quorum.voters().stream().allMatch(voter -> {
            List<Scan> bootstraps = analysis.replicas().node(voter).flatMap(copy -> copy.node().disks().get(0).scan())
                .map(DirectoryScan::bootstraps).orElse(List.of());
            return !bootstraps.isEmpty() && bootstraps.stream().flatMap(bootstrap -> bootstrap.events().stream())
                .noneMatch(event -> event instanceof Event.FirstOfType first && first.apiKey() == SCRAM_RECORD);
        });
    }

    /** Whether a majority of the voters is here with other settings, and so can elect a leader among themselves. */
    private boolean othersElect() {
        return quorum.worksWithout(quorum.voters().stream()
            .filter(id -> !settings.byId().containsKey(id) || new Logins(settings.byId().get(id)).lacksNodes()).toList());
    }

    private void authorizer(NodeSettings node) {
        Logins logins = new Logins(node);
        List<String> joined = logins.superUsers().stream().flatMap(Set::stream).filter(Logins::joinsTwo).toList();
        String separate = "Separate the principals in super.users with semicolons.";
        if (!joined.isEmpty()) {
            found.add(problem(Effect.AT_RISK, node, Clause.onNode("super.users has a comma between two principals, so Kafka "
                + "takes them for one name and neither is a super user"), separate));
        }
        if (!node.given().isController() || !logins.lacksNodes()) {
            return;
        }
        boolean anonymous = logins.isAnonymous();
        String who = anonymous ? "the nodes' principal " + Logins.ANONYMOUS + " is" : "the nodes' principals are";
        String fix = anonymous ? "Add " + Logins.ANONYMOUS
                + " to super.users, because every node has that principal on a PLAINTEXT "
            + "listener. This gives full access to anyone who can reach the listener. As soon as you can, switch to TLS or SASL "
            + "and list the nodes' own principals instead."
            : "Add the principals of all controllers and brokers to super.users.";
        if (anonymous && joined.stream().anyMatch(names -> names.contains(Logins.ANONYMOUS))) {
            fix = separate;
        }
        if (quorum.voters().size() > 1 && othersElect()) {
            found.add(problem(Effect.AT_RISK, node, Clause.it("cannot vote once all controllers have stopped, because " + who
                + " not in its super.users"), fix));
        } else if (quorum.voters().size() > 1) {
            addOfQuorum(node, "the controllers cannot elect a leader after a full shutdown, because " + who
                + " not in super.users. Until a controller has read the ACLs, it accepts only super users", fix);
        } else if (isDenied(node, anonymous)) {
            add(withoutController(node), node, Clause.ofCluster("no broker can register, because " + who + " not in "
                + "super.users, and no ACL allows ClusterAction"), fix);
        }
    }

    /** Mapping rules can reduce the subject of a certificate to nothing. They are not kept, but the log shows the result. */
    private void emptyPrincipal(NodeSettings node) {
        if (!controllerProtocol(node).equals(Optional.of("SSL"))) {
            return;
        }
        for (NodeLog log : analysis.textLogs().ofNode(node.id())) {
            log.current().filter(ConnectionChecks::endedUnauthorized).flatMap(process -> log.events().stream()
                .filter(event -> deniesEmptyPrincipal(event) && event.last().compareTo(process.first()) >= 0).findFirst())
                .ifPresent(denial -> add(withoutController(node), node, Clause.onNode("a certificate was mapped to an empty name "
                    + "at the last start, so the authorizer denied the principal \"User:\" (" + denial.line() + ")"),
                    "Correct " + MAPPING_RULES + ", so that each node's certificate gets a name that is in super.users."));
        }
    }

    private static boolean endedUnauthorized(KafkaProcess process) {
        return process.ending().flatMap(Ending::cause).filter(cause -> cause.is("NOT_AUTHORIZED")).isPresent();
    }

    private static boolean deniesEmptyPrincipal(LogEvent event) {
        return event.is("DENIED") && !event.mayBeForged() && event.field(Field.PRINCIPAL).equals(Optional.of("User:"))
            && event.field(Field.NAME).equals(Optional.of("CLUSTER_ACTION"));
    }

    private boolean isDenied(NodeSettings node, boolean anonymous) {
        if (analysis.last().offset() >= 0 && wholeState().isEmpty()) {
            return false;
        }
        List<Acl> ofCluster = analysis.acls().at(Long.MAX_VALUE).stream().filter(acl -> acl.binding().resourceType() == CLUSTER)
            .toList();
        String open = "allow.everyone.if.no.acl.found";
        boolean closed = node.given().leavesAtDefault(open) || node.given().value(open).filter("false"::equalsIgnoreCase)
            .isPresent();
        return (closed || !ofCluster.isEmpty()) && ofCluster.stream().noneMatch(acl -> acl.allows()
            && CLUSTER_ACTION.contains(acl.binding().operation())
            && (!anonymous || List.of(Logins.ANONYMOUS, Acl.EVERYBODY).contains(acl.binding().principal())));
    }
}
