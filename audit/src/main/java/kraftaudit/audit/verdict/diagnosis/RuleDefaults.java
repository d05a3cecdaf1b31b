package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Meaning.Trait;
import kraftaudit.audit.rules.RuleId;

/** How the findings of a rule are treated where they bring no assessment of their own. */
final class RuleDefaults {
    /** For findings whose own messages are about bytes and fields. Each takes the name of the node. */
    private static final Map<RuleId, String> HEADLINES = Map.ofEntries(
        Map.entry(RuleId.F02, "A file of %s changed while the audit was reading it."),
        Map.entry(RuleId.F03, "The metadata log of %s is damaged: a batch fails its checksum."),
        Map.entry(RuleId.F04, "The metadata log of %s is damaged: a batch has an invalid header."),
        Map.entry(RuleId.F05, "The metadata log of %s is damaged: a segment ends in the middle of a batch."),
        Map.entry(RuleId.F06, "The metadata log of %s is damaged: a segment ends in zeros."),
        Map.entry(RuleId.F07, "A metadata record of %s cannot be decoded."),
        Map.entry(RuleId.F09, "The metadata of %s contains a batch that KRaft would not have written."),
        Map.entry(RuleId.F10, "The name of a metadata segment of %s does not match its first offset."),
        Map.entry(RuleId.F13, "A metadata segment of %s is empty, although it should contain records."),
        Map.entry(RuleId.O01, "The metadata log of %s skips or repeats some offsets."),
        Map.entry(RuleId.C01, "The beginning of the metadata log of %s is gone, and no checkpoint replaces it."),
        Map.entry(RuleId.C02, "A metadata checkpoint of %s is incomplete or damaged."),
        Map.entry(RuleId.C06, "A checkpoint of %s goes beyond the end of its metadata log."),
        Map.entry(RuleId.C09, "A metadata checkpoint of %s ends in the middle of a batch."),
        Map.entry(RuleId.I02, "The quorum-state file of %s is damaged."),
        Map.entry(RuleId.I03, "The leader-epoch-checkpoint file in the metadata log of %s is damaged."),
        Map.entry(RuleId.I05, "The files of %s do not include meta.properties."),
        Map.entry(RuleId.I06, "The files of %s do not include quorum-state."));

    private RuleDefaults() {
    }

    /** Empty if the finding is no diagnosis, as most notes are not. */
    static Optional<Urgency> urgency(Finding finding) {
        if (finding.severity() != Severity.NOTE) {
            return Optional.of(Urgency.AT_RISK);
        }
        return Trait.DOUBT_AS_NOTE.isOf(finding.key()) ? Optional.of(Urgency.UNCERTAIN) : Optional.empty();
    }

    /** @param evidence sentences on what shows it */
    record Headline(String summary, List<String> evidence) {
    }

    /** Empty if the message of the finding is short enough to serve as one. */
    static Optional<Headline> headline(Scene scene) {
        Finding finding = scene.finding();
        List<String> seeThere = finding.where().place().isPresent() ? List.of(scene.evidence()) : List.of();
        return switch (finding.key()) {
            case F01 -> Optional.of(new Headline("The audit may be incomplete, because it could not rely on "
                + finding.subject() + ".", List.of(FindingWords.found(finding))));
            case F14 -> Optional.of(new Headline("Part of the metadata log of " + scene.nodeName()
                + (finding.severity() == Severity.NOTE ? " may be" : " is")
                + " missing from the files that you copied.", List.of(FindingWords.found(finding))));
            default -> Optional.ofNullable(HEADLINES.get(scene.rule()))
                .map(words -> new Headline(words.formatted(scene.nodeName()), seeThere));
        };
    }

    /** The kind of step that the advice on the rule's page becomes. */
    static Type action(RuleId rule) {
        return switch (rule) {
            case F01, F02 -> Type.CHECK;
            case F03, F04, F13, F14 -> Type.HOLD;
            case C02, I03 -> Type.REPAIR_FILES;
            case C06 -> Type.SAVE;
            default -> Type.FOLLOW_UP;
        };
    }
}
