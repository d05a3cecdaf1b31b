package kraftaudit.audit.rules.original;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Rule;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A diagnosis of the original that its redacted copy cannot show. The copy stores it, so that it is never more reassuring. Only
 * the summary is stored, because the details can have lengths and checksums of the original.
 */
public record OriginalResult(String clusterId, Urgency urgency, String summary, List<BrokenRule> rules, List<Integer> nodes,
                             List<String> partitions, String causeKind, List<Integer> causeNodes) {
    private static final Where STORED = Where.place("", new Place(RedactionMarks.ORIGINAL, 0, 0));
    private static final Action AUDIT_ORIGINAL = Action.of(Action.Type.CHECK, "This copy lacks evidence, so this plan may lack "
        + "steps. Before you start or change anything, run the audit on the original.");

    public OriginalResult {
        rules = List.copyOf(rules);
        nodes = List.copyOf(nodes);
        partitions = List.copyOf(partitions);
        causeNodes = List.copyOf(causeNodes);
    }

    /** @param id {@code settings} or {@code logs} if there is no log directory, so that no rules are applied */
    public record BrokenRule(String id, Severity severity) {
    }

    /**
     * The content of {@link RedactionMarks#ORIGINAL}.
     *
     * @param severities by the name of a command, those that its {@code --fail-on} sees in the whole original
     */
    public record Stored(int schemaVersion, List<OriginalResult> results, Map<String, List<Severity>> severities) {
        public static final Stored NOTHING = new Stored(1, List.of(), Map.of());

        public Stored {
            results = List.copyOf(results);
            severities = Collections.unmodifiableMap(new TreeMap<>(severities));
        }

        /** For a command that was not recorded, every result counts. */
        public List<Severity> severitiesOf(String command) {
            return severities.getOrDefault(command, results.stream().flatMap(result -> result.severity().stream()).toList());
        }
    }

    /** A result that is not a diagnosis. */
    public static OriginalResult of(String summary, BrokenRule rule) {
        return new OriginalResult("", rule.severity() == Severity.NOTE ? Urgency.UNCERTAIN : Urgency.AT_RISK, summary,
            List.of(rule), List.of(), List.of(), CauseKind.NOT_SHOWN.name(), List.of());
    }

    /** Empty unless the files are a redacted copy. */
    public static List<OriginalResult> in(Capture capture) {
        return storedIn(capture).results();
    }

    /** A damaged file is a result of its own. */
    public static Stored storedIn(Capture capture) {
        Optional<Path> file = RedactedCopy.summary(capture).map(summary -> summary.resolveSibling(RedactionMarks.ORIGINAL))
            .filter(Files::exists);
        try {
            return file.isEmpty() ? Stored.NOTHING : JsonMapper.builderWithJackson2Defaults()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build()
                .readValue(file.get().toFile(), Stored.class);
        } catch (JacksonException damaged) {
            return new Stored(1, List.of(of("The original has a problem, but " + RedactionMarks.ORIGINAL + ", which names it, is "
                + "damaged.", new BrokenRule("F01", Severity.IRREGULAR))), Map.of());
        }
    }

    /** Whether the two differ at most in their wording. */
    public boolean isLike(OriginalResult other) {
        return List.of(clusterId, urgency, rules, nodes, partitions, causeKind).equals(
            List.of(other.clusterId, other.urgency, other.rules, other.nodes, other.partitions, other.causeKind));
    }

    public Optional<Severity> severity() {
        return rules.stream().map(BrokenRule::severity).min(Comparator.naturalOrder());
    }

    /** For commands that print no diagnoses. */
    public String sentence() {
        return "Only the original shows this (" + urgency.label() + "): " + summary;
    }

    /** One for each of its rules that is among the given ones. */
    public List<Finding> findings(List<Rule> known) {
        List<Finding> findings = new ArrayList<>();
        for (BrokenRule broken : rules) {
            known.stream().filter(rule -> rule.id().equals(broken.id())).forEach(rule -> findings.add(new Finding(rule,
                broken.severity(), STORED, "in the original of this redacted copy", "", summary.replaceFirst("\\.$", ""), 1,
                List.of(assessment()), nodes)));
        }
        return findings;
    }

    /** Whether it is one of the {@link #findings}. */
    public static boolean isRecorded(Finding finding) {
        return finding.where() == STORED;
    }

    public Assessment assessment() {
        CauseKind cause = Stream.of(CauseKind.values()).filter(kind -> kind.name().equals(causeKind)).findFirst()
            .orElse(CauseKind.NOT_SHOWN);
        return Assessment.of(urgency, RootCause.own(OriginalResult.class, this), summary).about(nodes).affecting(partitions)
            .blaming(new Blame(cause, causeNodes)).shownBy(List.of(RedactionMarks.ORIGINAL))
            .because("The audit of the original found this. The redacted copy lacks the evidence.").needs(AUDIT_ORIGINAL);
    }
}
