package kraftaudit.gui.explore;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.Judgement;

/**
 * The moments of a period for which one control has neither a witness nor a statement.
 *
 * @param names by their ids for {@code --accept}, in the order of time
 */
public record OpenMoments(Control control, SequencedMap<String, String> names) {
    /** One entry for each control that has any. */
    public static List<OpenMoments> of(PeriodVerdict verdict) {
        Set<String> ids = Set.copyOf(verdict.ids());
        return verdict.decision().controls().entrySet().stream().filter(judged -> judged.getValue().preventsPass())
            .map(judged -> of(judged, ids)).filter(open -> !open.names().isEmpty()).toList();
    }

    /** The evidence of a control lists each after its id. After a restore, two moments can share an id. */
    private static OpenMoments of(Map.Entry<Control, Judgement> judged, Set<String> ids) {
        SequencedMap<String, String> names = new LinkedHashMap<>();
        for (String evidence : judged.getValue().evidence()) {
            String[] idAndName = evidence.split(": ", 2);
            if (idAndName.length == 2 && ids.contains(idAndName[0])) {
                names.merge(idAndName[0], idAndName[1], (first, second) -> first + ", and " + second);
            }
        }
        return new OpenMoments(judged.getKey(), names);
    }

    /** What a statement about them says. */
    public String claim() {
        return control == Control.ONE_HISTORY ? "nothing was restored" : "no voter change was lost";
    }
}
