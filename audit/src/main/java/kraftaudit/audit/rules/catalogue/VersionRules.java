package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.List;
import java.util.Set;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.copy.Step;

/** M: metadata versions. {@link ClusterIdRules} has the rules for KIP-1262. */
final class VersionRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.M01, "Every metadata.version is a level that a release knows", VIOLATION, Set.of(Need.LOG),
            VersionRules::known),
        rule(RuleId.M02, "metadata.version never goes down", IRREGULAR, Set.of(Need.LOG), VersionRules::rises));

    private VersionRules() {
    }

    private static void known(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            for (Step<Integer> step : own.branch().state().metadataVersion().steps()) {
                if (step.value().isEmpty() || !own.has(step.offset())) {
                    continue;
                }
                verdict.examined();
                int level = step.value().get();
                if (level < 1) {
                    verdict.broken(Where.cause(step.record()), "metadata.version " + level, "a level of 1 or above",
                        "no such level");
                } else if (!input.profile().levels().isKnown(level)) {
                    verdict.broken(NOTE, Where.cause(step.record()), "metadata.version " + level, "",
                        "unknown level, the highest known is " + MetadataVersions.shown(MetadataVersions.highestKnown()));
                }
            }
        }
    }

    private static void rises(ClusterInput input, Verdict verdict) {
        for (ClusterInput.Own own : input.lineages()) {
            Step<Integer> last = null;
            for (Step<Integer> step : own.branch().state().metadataVersion().steps()) {
                boolean here = step.known() && step.value().isPresent();
                if (here && last != null && own.has(step.offset())) {
                    verdict.examined();
                    falls(verdict, step, last.value().orElseThrow(), step.value().get(), input.profile());
                }
                last = here ? step : null;
            }
        }
    }

    private static void falls(Verdict verdict, Step<Integer> step, int from, int to, Profile profile) {
        if (to >= from) {
            return;
        }
        List<Integer> changes = MetadataVersions.formatChanges(to, Math.min(from, profile.firstLevel()));
        // A build that writes ClusterIdRecord at a level of a released Kafka has its own meanings for the levels above.
        boolean foreign = changes.size() < MetadataVersions.formatChanges(to, from).size();
        String across = changes.isEmpty()
            ? foreign ? "; what these levels change in this build is not known" : "; no level between changes the format"
            : "; the format changes at " + String.join(", ", changes.stream().map(MetadataVersions::shown).toList());
        verdict.broken(changes.isEmpty() ? NOTE : IRREGULAR, Where.cause(step.record()), "metadata.version " + to,
            profile.levels().shown(from) + " or above", "down from " + from + across);
    }
}
