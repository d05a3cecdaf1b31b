package kraftaudit.audit.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Rule;
import kraftaudit.audit.Severity;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.replay.nodes.CauseKind;

/** How the findings of a rule are treated where they bring no assessment of their own. */
final class RuleDefaults {
    private static final Set<String> UNCERTAIN_NOTES = Set.of("F14", "R08");
    private static final Map<String, Type> ACTIONS = Map.of(
        "F01", Type.CHECK,
        "F02", Type.CHECK,
        "F03", Type.HOLD,
        "F04", Type.HOLD,
        "F13", Type.HOLD,
        "F14", Type.HOLD,
        "C02", Type.REPAIR_FILES,
        "C06", Type.SAVE);
    private static final Map<String, CauseKind> CAUSES = Map.of(
        "I11", CauseKind.DISK_REPLACED,
        "N02", CauseKind.SETTING,
        "N09", CauseKind.SETTING,
        "N13", CauseKind.SETTING,
        "N16", CauseKind.SETTING,
        "D01", CauseKind.DISK_FULL);
    /** For findings whose own messages are about bytes and fields. Each takes the name of the node. */
    private static final Map<String, String> HEADLINES = Map.ofEntries(
        Map.entry("F02", "A file of %s changed while the audit was reading it."),
        Map.entry("F03", "The metadata log of %s is damaged: a batch fails its checksum."),
        Map.entry("F04", "The metadata log of %s is damaged: a batch has an invalid header."),
        Map.entry("F05", "The metadata log of %s is damaged: a segment ends in the middle of a batch."),
        Map.entry("F06", "The metadata log of %s is damaged: a segment ends in zeros."),
        Map.entry("F07", "A metadata record of %s cannot be decoded."),
        Map.entry("F09", "The metadata of %s contains a batch that KRaft would not have written."),
        Map.entry("F10", "The name of a metadata segment of %s does not match its first offset."),
        Map.entry("F13", "A metadata segment of %s is empty, although it should contain records."),
        Map.entry("O01", "The metadata log of %s skips or repeats some offsets."),
        Map.entry("C01", "The beginning of the metadata log of %s is gone, and no checkpoint replaces it."),
        Map.entry("C02", "A metadata checkpoint of %s is incomplete or damaged."),
        Map.entry("C06", "A checkpoint of %s goes beyond the end of its metadata log."),
        Map.entry("C09", "A metadata checkpoint of %s ends in the middle of a batch."),
        Map.entry("I02", "The quorum-state file of %s is damaged."),
        Map.entry("I03", "The leader-epoch-checkpoint file in the metadata log of %s is damaged."),
        Map.entry("I05", "The files of %s do not include meta.properties."),
        Map.entry("I06", "The files of %s do not include quorum-state."));
    private static final Set<String> SETTLED_BY_RECOVERY = Set.of("H07", "H08", "N02", "N03");

    private RuleDefaults() {
    }

    /** Empty if the finding is no diagnosis, as most notes are not. */
    static Optional<Urgency> urgency(Finding finding) {
        if (finding.severity() != Severity.NOTE) {
            return Optional.of(Urgency.AT_RISK);
        }
        return UNCERTAIN_NOTES.contains(finding.ruleId()) ? Optional.of(Urgency.UNCERTAIN) : Optional.empty();
    }

    /** @param evidence sentences on what shows it */
    record Headline(String summary, List<String> evidence) {
    }

    /** Empty if the message of the finding is short enough to serve as one. */
    static Optional<Headline> headline(Scene scene) {
        Finding finding = scene.finding();
        List<String> seeThere = finding.where().place().isPresent() ? List.of(scene.evidence()) : List.of();
        return switch (finding.ruleId()) {
            case "F01" -> Optional.of(new Headline("The audit may be incomplete, because it could not rely on "
                + finding.subject() + ".", List.of(FindingWords.found(finding))));
            case "F14" -> Optional.of(new Headline("Part of the metadata log of " + scene.nodeName()
                + (finding.severity() == Severity.NOTE ? " may be" : " is")
                + " missing from the files that you copied.", List.of(FindingWords.found(finding))));
            default -> Optional.ofNullable(HEADLINES.get(finding.ruleId()))
                .map(words -> new Headline(words.formatted(scene.nodeName()), seeThere));
        };
    }

    /** The kind of step that the advice on the rule's page becomes. */
    static Type action(Rule rule) {
        return ACTIONS.getOrDefault(rule.id(), Type.FOLLOW_UP);
    }

    /** The kind of cause that all findings of the rule have. */
    static CauseKind cause(Rule rule) {
        return CAUSES.getOrDefault(rule.id(), CauseKind.NOT_SHOWN);
    }

    /** Whether a recovery of the quorum removes the cause, although the rule is not about the metadata log. */
    static boolean isSettledByRecovery(Rule rule) {
        return SETTLED_BY_RECOVERY.contains(rule.id());
    }
}
