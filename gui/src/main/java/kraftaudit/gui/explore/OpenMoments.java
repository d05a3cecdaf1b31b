package kraftaudit.gui.explore;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.CheckedMoment;

/**
 * The moments of a period for which one control has neither a witness nor a statement.
 *
 * @param names by their ids for {@code --accept}, in the order of time
 */
public record OpenMoments(Control control, SequencedMap<String, String> names) {
    /** One entry for each control that has any. */
    public static List<OpenMoments> of(PeriodVerdict verdict) {
        Map<Control, SequencedMap<String, String>> names = new EnumMap<>(Control.class);
        // After a restore, two moments can share an id.
        verdict.decision().moments().stream().filter(CheckedMoment::isOpen)
            .forEach(open -> names.computeIfAbsent(open.control(), _ -> new LinkedHashMap<>())
                .merge(open.moment().id(), open.name(), (first, second) -> first + ", and " + second));
        return names.entrySet().stream().map(open -> new OpenMoments(open.getKey(), open.getValue())).toList();
    }

    /** What a statement about them says. */
    public String claim() {
        return control == Control.ONE_HISTORY ? "nothing was restored" : "no voter change was lost";
    }
}
