package kraftaudit.audit.output.recover;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.remedy.fix.Content;
import kraftaudit.audit.remedy.repair.AsCopied;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.rules.start.OffsetTable;
import kraftaudit.audit.verdict.diagnosis.Obstacles;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.state.Kind;

/**
 * What the steps of a recovery depend on, beyond the log and its voters.
 *
 * @param topicNames   by topic id, of all topics that any copy has
 * @param addresses    host and port of the former controllers, as far as they are known
 * @param notExamined  the brokers whose partition folders were not copied
 * @param isNeeded     false if the copies show nothing that keeps the old quorum from electing a leader
 * @param isUntried    whether the log has records or a level that kraft-audit does not know
 * @param cluster      what the gate applies the plan to
 * @param repair       the part of the corrections that lets only complete replicas lead
 * @param offsets      those that the plan saves, and the committed ones that are on no disk
 * @param segments     those that the new voters had when they were copied, by node
 * @param hasCollected whether a collected folder is all that there is of some node
 * @param brokerStop   empty if running brokers can go on until it is their turn
 */
record Preparation(Obstacles obstacles, Corrections corrections, SortedMap<String, String> topicNames,
    SortedMap<Integer, String> addresses, List<Integer> notExamined, boolean isNeeded, boolean isUntried,
    ClusterAtEnd cluster, RepairBatch repair, List<OffsetTable.Row> offsets, Map<Integer, List<Content>> segments,
    boolean hasCollected, Optional<BrokerStop> brokerStop, Optional<OtherCluster> givenUp) {

    /** The nodes that have to be emptied, because they were formatted for another cluster. */
    List<Integer> emptied() {
        return givenUp.map(OtherCluster::nodes).orElse(List.of());
    }

    /** Audits the cluster as it will be when the new quorum starts. */
    static Obstacles obstacles(CaptureInput whole, Analysis after) {
        CaptureInput recovered = new CaptureInput(whole.capture(), List.of(after.cluster()), whole.profile(), whole.schemas(),
            whole.files(), List.of(after), whole.textLogs());
        AuditReport report = Audit.audit(Rules.ALL.stream().filter(Obstacles::outlastsRecovery).toList(), recovered);
        for (RuleOutcome result : report.clusters().get(0).outcomes()) {
            if (result.outcome() instanceof Outcome.Undecided undecided && undecided.defect()) {
                throw new IllegalStateException("no plan was made, because " + undecided.why());
            }
        }
        return Obstacles.of(report, report.clusters().get(0));
    }

    static Map<Integer, List<Content>> segments(List<NewVoter> voters, List<CopyHistory> copies) {
        Map<Integer, List<Content>> segments = new HashMap<>();
        voters.forEach(voter -> segments.put(voter.voter().id(), copies.stream()
            .filter(copy -> voter.copy().equals(Optional.of(copy.id().name()))).flatMap(copy -> AsCopied.log(copy).stream())
            .filter(file -> file.isSegment() && file.length() > 0).toList()));
        return segments;
    }

    static SortedMap<String, String> topicNames(List<Analysis> analyses) {
        SortedMap<String, String> names = new TreeMap<>();
        analyses.stream().flatMap(analysis -> analysis.end().stream()).flatMap(state -> state.entities(Kind.TOPIC))
            .filter(topic -> topic.isNamed() && topic.name().matches("[\\w.-]+"))
            .forEach(topic -> topic.id().ifPresent(id -> names.put(id.toString(), topic.name())));
        return names;
    }

    /** Before 3.7, controllers do not register, and only the settings have their addresses. */
    static SortedMap<Integer, String> addresses(Known known, Collection<ServerSettings> settings) {
        SortedMap<Integer, String> addresses = new TreeMap<>();
        settings.stream().flatMap(file -> file.list("controller.quorum.voters").stream())
            .filter(voter -> voter.matches("[0-9]{1,9}@.+:[0-9]+")).map(voter -> voter.split("@", 2))
            .forEach(voter -> addresses.put(Integer.valueOf(voter[0]), voter[1]));
        known.controllers().forEach((id, endpoints) -> address(endpoints).ifPresent(address -> addresses.put(id, address)));
        known.voters().forEach(voter -> address(voter.endpoints()).ifPresent(address -> addresses.put(voter.id(), address)));
        return addresses;
    }

    /** Host and port of the first listener, unquoted. */
    static Optional<String> address(List<Endpoint> endpoints) {
        return endpoints.stream().findFirst().map(endpoint -> endpoint.toString().substring((endpoint.name() + "://").length()));
    }
}
