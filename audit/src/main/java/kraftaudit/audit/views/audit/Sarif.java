package kraftaudit.audit.views.audit;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileState;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.copy.CopyHistory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code audit} as SARIF 2.1.0 (OASIS): one run with every rule, a result for each finding, every file with its SHA-256, and what
 * could not be decided as notifications. Regions are bytes. SARIF has no null, so what does not apply is left out.
 */
public final class Sarif {
    private static final String SCHEMA = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
        + "sarif-schema-2.1.0.json";
    private static final String BASE = "CAPTURE";
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final AuditReport report;
    private final Map<String, Integer> ruleIndexes = new HashMap<>();
    private final Map<String, Integer> artifactIndexes = new HashMap<>();

    private Sarif(AuditReport report) {
        this.report = report;
    }

    /** @param options with which the capture was read, for the commands of the plan */
    public static String render(AuditReport report, List<String> options) {
        return Json.write(new Sarif(report).log(options));
    }

    private ObjectNode log(List<String> options) {
        ObjectNode log = object().put("$schema", SCHEMA).put("version", "2.1.0");
        ObjectNode run = log.putArray("runs").addObject();
        run.putObject("tool").set("driver", driver());
        run.putArray("invocations").add(invocation());
        run.putObject("originalUriBaseIds").putObject(BASE)
            .set("description", text("the PATH that was audited; with several, the folder above them all"));
        run.set("artifacts", artifacts());
        run.put("columnKind", "unicodeCodePoints");
        run.set("results", results());
        Triage triage = Answers.of(report).readWith(options).triage();
        run.putObject("properties").put("verdict", Words.verdict(report, triage)).put("profile", report.profile().name())
            .put("profileProvisional", report.profile().provisional()).putPOJO("diagnoses", TriageTables.entries(triage))
            .putPOJO("plan", triage.plan());
        return log;
    }

    private static ObjectNode object() {
        return NODES.objectNode();
    }

    private static ObjectNode text(String text) {
        return object().put("text", text);
    }

    // ---- rules ----

    private ObjectNode driver() {
        ObjectNode driver = object().put("name", Product.THIS.name()).put("version", Product.THIS.version())
            .put("semanticVersion", Product.THIS.version());
        ArrayNode rules = driver.putArray("rules");
        for (Rule rule : Stream.concat(Rules.ALL.stream(), report.outcomes().stream().map(RuleOutcome::rule)).distinct()
            .toList()) {
            ruleIndexes.put(rule.id(), rules.size());
            rules.add(rule(rule));
        }
        return driver;
    }

    private static ObjectNode rule(Rule rule) {
        ObjectNode node = object().put("id", rule.id());
        node.set("shortDescription", text(rule.title()));
        String page = RulesReport.page(rule).orElse(rule.title());
        node.set("help", text(page).put("markdown", page));
        node.putObject("defaultConfiguration").put("level", level(rule.severity()));
        node.putObject("properties").put("severity", rule.severity().name()).putArray("tags").add(rule.family().title());
        return node;
    }

    /** SARIF's word for a severity. */
    private static String level(Severity severity) {
        return switch (severity) {
            case VIOLATION -> "error";
            case IRREGULAR -> "warning";
            case NOTE -> "note";
        };
    }

    // ---- what could not be decided ----

    private ObjectNode invocation() {
        ObjectNode invocation = object().put("executionSuccessful", !report.hasDefect());
        ArrayNode notifications = NODES.arrayNode();
        RedactedCopy.notice(report.capture())
            .ifPresent(notice -> notifications.addObject().put("level", "warning").set("message", text(notice)));
        for (RuleOutcome outcome : report.outcomes()) {
            if (!outcome.undecided().isEmpty()) {
                ObjectNode notification = notifications.addObject();
                notification.putObject("associatedRule").put("id", outcome.rule().id())
                    .put("index", ruleIndexes.get(outcome.rule().id()));
                notification.set("message", text("undecided: " + outcome.undecided()));
                notification.put("level", "note");
            }
        }
        if (!notifications.isEmpty()) {
            invocation.set("toolExecutionNotifications", notifications);
        }
        return invocation;
    }

    // ---- files ----

    private ArrayNode artifacts() {
        ArrayNode artifacts = NODES.arrayNode();
        List<CapturedFile> files = report.files().files();
        for (int i = 0; i < files.size(); i++) {
            FileState state = report.files().before().get(i);
            CapturedFile file = files.get(i);
            if (!state.problem().isEmpty()) {
                continue;
            }
            artifactIndexes.put(file.name(), artifacts.size());
            ObjectNode artifact = artifacts.addObject();
            artifact.putObject("location").put("uri", uri(file.name())).put("uriBaseId", BASE);
            artifact.put("length", state.length()).put("mimeType", "application/octet-stream");
            if (file.kind().used()) {
                artifact.putArray("roles").add("analysisTarget");
            }
            state.sha256().ifPresent(hash -> artifact.putObject("hashes").put("sha-256", hash));
            artifact.putObject("properties").put("kind", file.kind().name()).put("used", file.kind().used());
        }
        return artifacts;
    }

    /** A relative URI (RFC 3986), in which every reserved byte of the name is escaped. */
    static String uri(String name) {
        StringBuilder uri = new StringBuilder();
        for (byte b : name.getBytes(StandardCharsets.UTF_8)) {
            char c = (char) (b & 0xff);
            boolean plain = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || "-._~/".indexOf(c) >= 0;
            uri.append(plain ? String.valueOf(c) : String.format(Locale.ROOT, "%%%02X", (int) c));
        }
        return uri.toString();
    }

    // ---- findings ----

    private ArrayNode results() {
        ArrayNode results = NODES.arrayNode();
        for (ClusterReport cluster : report.clusters()) {
            cluster.findings().forEach(finding -> results.add(result(finding, cluster.clusterId())));
        }
        report.sharedFindings().forEach(finding -> results.add(result(finding, report.sharedClusterId())));
        return results;
    }

    private ObjectNode result(Finding finding, String clusterId) {
        ObjectNode result = object().put("ruleId", finding.ruleId()).put("ruleIndex", ruleIndexes.get(finding.ruleId()))
            .put("kind", "fail")
            .put("level", level(finding.severity()));
        result.set("message", text(finding.message()));
        location(finding).ifPresent(location -> result.putArray("locations").add(location));
        result.set("properties", properties(finding, clusterId));
        return result;
    }

    private Optional<ObjectNode> location(Finding finding) {
        ObjectNode location = object();
        Where where = finding.where();
        where.place().filter(place -> !place.file().isEmpty()).or(() -> nearest(where))
            .ifPresent(place -> location.set("physicalLocation", physical(place)));
        Words.locator(finding).ifPresent(locator -> location.putArray("logicalLocations").addObject()
            .put("fullyQualifiedName", locator));
        return location.isEmpty() ? Optional.empty() : Optional.of(location);
    }

    /** Some consumers refuse a result without a file. It gets the segment with its offset, or another file of its copy. */
    private Optional<Place> nearest(Where where) {
        List<CapturedFile> files = report.clusters().stream().map(ClusterReport::cluster).flatMap(cluster -> Stream.concat(
            cluster.copy(where.copy()).stream().map(CopyHistory::scan),
            cluster.others().stream().filter(other -> other.id().name().equals(where.copy())).map(other -> other.scan())))
            .map(scan -> scan.directory().files()).filter(own -> !own.isEmpty()).findFirst().orElse(report.files().files());
        return files.stream().filter(file -> file.kind() == FileKind.SEGMENT)
            .filter(file -> file.offset().orElse(0) <= where.offset().orElse(Long.MAX_VALUE))
            .max(Comparator.comparingLong(file -> file.offset().orElse(0)))
            .or(() -> files.stream().max(Comparator.comparing(file -> file.kind().used())))
            .map(file -> new Place(file.name(), 0, 0));
    }

    private ObjectNode physical(Place place) {
        ObjectNode physical = object();
        ObjectNode file = physical.putObject("artifactLocation").put("uri", uri(place.file())).put("uriBaseId", BASE);
        Optional.ofNullable(artifactIndexes.get(place.file())).ifPresent(index -> file.put("index", index));
        if (place.position() > 0 || place.length() > 0) {
            physical.putObject("region").put("byteOffset", place.position()).put("byteLength", place.length());
        }
        return physical;
    }

    private static ObjectNode properties(Finding finding, String clusterId) {
        Where where = finding.where();
        ObjectNode properties = object();
        text(properties, "clusterId", clusterId);
        text(properties, "severity", finding.severity().name());
        text(properties, "copy", where.copy());
        where.offset().ifPresent(offset -> properties.put("offset", offset));
        where.epoch().ifPresent(epoch -> properties.put("epoch", epoch));
        Times.iso(where.timestamp()).ifPresent(time -> properties.put("timestamp", time));
        text(properties, "subject", finding.subject());
        text(properties, "expected", finding.expected());
        text(properties, "found", finding.found());
        return properties;
    }

    private static void text(ObjectNode properties, String name, String value) {
        if (!value.isEmpty()) {
            properties.put(name, value);
        }
    }
}
