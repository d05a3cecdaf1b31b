package kraftaudit.audit.verdict.diagnosis;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.Simulated;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.screen.AuditedFixtures;
import kraftaudit.audit.screen.Screen;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What has to be true of the diagnoses and the plan of every capture. */
class OnePlanTest {
    private static final Pattern UNTIL = Pattern.compile("until step (\\d+)");
    private static final Set<String> OF_VOTERS_AT_THE_END = Set.of("E13", "H08");
    private static final Set<String> OF_FAULTS = Set.of("H01", "H03", "H07", "H09");
    private static final Set<String> CAN_GO_ON = Set.of("KILLED", "FROZEN", "CUT_OFF", "SLOW_NETWORK");

    static Stream<Arguments> captures() throws IOException {
        return Sweep.share(Stream.concat(Samples.names().stream(), Captures.names().stream()))
            .filter(Sweep.quarter(OnePlanTest.class))
            .flatMap(name -> Stream.of(Arguments.of(name, false), Arguments.of(name, true)));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void theOutputsAgreeAndTheStepsDoNotContradictEachOther(String name, boolean stopped) throws Exception {
        JsonNode report = new ObjectMapper().readTree(run(name, stopped, "audit", "--format", "json").out());
        assertStepsCanBeFollowed(report.path("plan"));

        String audit = run(name, stopped, "audit").flat();
        if (!report.path("diagnoses").isEmpty()) {
            Path capture = Captures.folder(name);
            Optional<Screen> screen = stopped ? Screen.of(List.of(capture), List.of("--stopped")) : AuditedFixtures.of(capture);
            Triage triage = screen.orElseThrow().answers().triage();
            assertEquals(summaries(triage.diagnoses()), report.path("diagnoses").findValuesAsString("summary"));
            assertInOrder(triage.diagnoses(), screen.get().report());
            assertLeads(triage, audit);
        }
        if (!report.path("plan").isEmpty()) {
            String partitions = run(name, stopped, "partitions").flat();
            for (JsonNode step : report.path("plan")) {
                String line = step.path("number").asInt() + ". " + step.path("text").asString();
                assertEquals(audit.contains(line), partitions.contains(line), line + " in: " + partitions);
            }
        }
    }

    /** By urgency, but a doubt about messages, a node or a fault that may go on comes before what is over, and no other does. */
    private static void assertInOrder(List<Diagnosis> all, AuditReport report) {
        // What is worth a look can stand before what is over, but never before what is pressing.
        assertTrue(all.stream().dropWhile(one -> !one.isLook()).noneMatch(one -> one.urgency().isPressing()), all::toString);
        // An ongoing stall is only a doubt. But it leads, unless the diagnosis that it has caused does.
        List<OptionalLong> stalls = report.clusters().stream()
            .flatMap(one -> ChangeVerdicts.ongoingStall(one.analysis().quorum()).stream())
            .map(stall -> OptionalLong.of(stall.record().timestamp())).toList();
        Predicate<Diagnosis> isStall = one -> one.findings().isEmpty() && stalls.contains(one.time());
        List<Diagnosis> diagnoses = all.stream().filter(isStall.negate().and(one -> !one.isLook())).toList();
        Comparator<Diagnosis> order = Comparator.comparing((Diagnosis one) -> !one.urgency().isPressing() && !mayBeWrongNow(one))
            .thenComparing(Diagnosis::urgency);
        assertEquals(summaries(diagnoses.stream().sorted(order).toList()), summaries(diagnoses));
        assertTrue(all.stream().noneMatch(isStall) || all.get(0).urgency() != Urgency.OVER, all::toString);
    }

    private static boolean mayBeWrongNow(Diagnosis doubt) {
        // The writes that a replaced leader may have discarded stand behind the outage that caused that (see diagnoses.md).
        if (doubt.urgency() != Urgency.UNCERTAIN || doubt.rootCause().isUnseenLoss()) {
            return false;
        }
        boolean ofMessages = !doubt.partitions().isEmpty() && doubt.incident().stream().allMatch(Incident::mayLoseData);
        boolean ofNode = RuleId.names(doubt.rules()).stream().limit(1).anyMatch(OF_VOTERS_AT_THE_END::contains)
            || doubt.incident().stream().flatMap(incident -> incident.absences().stream()).anyMatch(Absence::lasts);
        boolean ofFault = CAN_GO_ON.contains(doubt.causeKind().name()) && RuleId.names(doubt.rules()).stream().limit(1)
                .anyMatch(OF_FAULTS::contains);
        return ofMessages || ofNode || ofFault;
    }

    /** The question whether the cluster has crashed is asked beside the first diagnosis that holds either way. */
    private static void assertLeads(Triage triage, String audit) {
        String question = triage.question().map(asked -> "If the cluster has crashed, do not start it yet: that can destroy "
            + "acknowledged messages in " + Names.count(asked.partitions().size(), "partition") + ". If it is running: ")
            .orElse("");
        if (triage.certain().isEmpty()) {
            assertHas(audit, "if the cluster is running. If it has crashed, do not start it yet");
            return;
        }
        Diagnosis first = triage.certain().get(0);
        String headline = Pattern.quote(question + first.urgency().label()) + " (Cluster \\S+: )?"
            + Pattern.quote(first.summary());
        assertTrue(Pattern.compile(headline).matcher(audit).lookingAt(), () -> headline + " in: " + audit);
    }

    private static List<String> summaries(List<Diagnosis> diagnoses) {
        return diagnoses.stream().map(Diagnosis::summary).toList();
    }

    @Slow
    @Test
    void soItIsInSimulatedHistories() {
        Simulated.each(Simulated.FIRST_SEED, Math.max(1, Simulated.HISTORIES / 10), (truth, capture) -> {
            AuditReport report = Rules.check(capture);
            Triage triage = Answers.of(report).triage();
            JsonNode json = assertDoesNotThrow(() -> new ObjectMapper().readTree(Json.write(Documents.audit(report, List.of()))));
            assertStepsCanBeFollowed(json.path("plan"));
            assertEquals(summaries(triage.diagnoses()), json.path("diagnoses").findValuesAsString("summary"), truth::toString);
            assertInOrder(triage.diagnoses(), report);
            assertEquals(triage.diagnoses().size() + 1, TriageTables.diagnosesCsv(triage, CsvForm.of(true)).split("\r\n").length);
            assertEveryIncidentHasItsRule(report);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"night-of-trouble", "split-quorum", "lost-voter-change", "unclean-2-elected", "elections", "isr-flap",
        "jbod-removed", "three-days-offline", "short-tail-after", "stalled-vm"})
    void everyIncidentBreaksItsRuleAndHasASentence(String name) throws Exception {
        assertEveryIncidentHasItsRule(AuditedFixtures.of(Captures.folder(name)).orElseThrow().report());
    }

    private static void assertEveryIncidentHasItsRule(AuditReport report) {
        for (ClusterReport cluster : report.clusters()) {
            List<String> broken = cluster.findings().stream().map(Finding::ruleId).toList();
            for (Incident incident : cluster.analysis().incidents()) {
                Set<String> rules = rulesOf(incident.type());
                assertEquals(incident.planned(), rules.isEmpty());
                assertTrue(rules.isEmpty() || !Collections.disjoint(rules, broken), incident.type() + " among " + broken);
                assertFalse(IncidentWords.summary(incident).isBlank());
            }
        }
    }

    /** A new kind of incident does not compile until it has a rule here, or is declared routine. */
    private static Set<String> rulesOf(Incident.Type type) {
        return switch (type) {
            case SPLIT -> Set.of("R01");
            case UNCLEAN_ELECTION -> Set.of("H02");
            case LOG_DIRECTORY_FAILED -> Set.of("H04");
            case BROKER_FLAPPING, BROKERS_DOWN -> Set.of("H03");
            case PARTITIONS_OFFLINE, BELOW_MIN_ISR -> Set.of("H01");
            case LOST_CHANGES -> Set.of("R02");
            case NO_QUORUM_LEADER -> Set.of("H07");
            case ELECTION_STORM -> Set.of("E10");
            case REPLICAS_OUT_OF_SYNC -> Set.of("H05");
            case STUCK_REASSIGNMENT -> Set.of("H06");
            case VOTERS_BEHIND -> Set.of("H08");
            case UNEXPLAINED_RESTART -> Set.of("H09");
            case ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED,
                CATCH_UP -> Set.of();
        };
    }

    private static void assertStepsCanBeFollowed(JsonNode plan) {
        Set<String> held = new HashSet<>();
        Set<String> started = new HashSet<>();
        for (JsonNode step : plan) {
            String action = step.path("action").asString();
            for (JsonNode id : step.path("nodes")) {
                String node = step.path("clusterId").asString() + " " + id;
                switch (action) {
                    case "STOP", "HOLD" -> held.add(node);
                    case "START", "START_LAST" -> assertTrue(!held.contains(node) && started.add(node), plan.toString());
                    default -> { }
                }
                boolean needsItDown = Set.of("STOP", "HOLD", "KEEP_DOWN", "REPAIR_FILES", "BLOCK_CONTROLLERS", "REPAIR_METADATA")
                    .contains(action);
                assertFalse(needsItDown && started.contains(node), plan.toString());
            }
            Matcher until = UNTIL.matcher(step.path("text").asString());
            assertTrue(!until.find() || Integer.parseInt(until.group(1)) > step.path("number").asInt(), plan.toString());
        }
    }

    private static Ran run(String capture, boolean stopped, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add(Captures.folder(capture).toString());
        if (stopped) {
            arguments.add("--stopped");
        }
        return Ran.onLoaded(arguments.toArray(String[]::new));
    }
}
