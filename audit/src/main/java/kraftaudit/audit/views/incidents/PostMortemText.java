package kraftaudit.audit.views.incidents;

import java.util.List;
import kraftaudit.audit.facts.account.Chronology;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;

/** The page of an incident, for a terminal. */
final class PostMortemText {
    private static final int NAME_COLUMN = 16;
    private static final int INDENT = 3;

    private PostMortemText() {
    }

    /** @param label its number in the list, or what stands in the place of that */
    static void writeTop(Page page, String label, PostMortem report, List<PostMortem.Field> further, boolean withLosses) {
        page.blank().line(0, INDENT, label + "  " + report.headline());
        report.fields().forEach(field -> field(page, field));
        page.table(INDENT + 2, withLosses ? report.losses() : List.of());
        further.forEach(field -> field(page, field));
    }

    /** The chronology and the open questions. */
    static void writeCourse(Page page, PostMortem report) {
        page.blank();
        long first = report.chronology().stream().mapToLong(Chronology.Entry::time).findFirst().orElse(0);
        for (Chronology.Entry entry : report.chronology()) {
            String time = Times.second(entry.time(), first);
            page.line(INDENT, INDENT + time.length() + 2,
                time + "  " + entry.sentence() + "  [" + entry.basis() + ": " + entry.source() + "]");
        }
        if (!report.questions().isEmpty()) {
            field(page.blank(), new PostMortem.Field("Not known", report.questions()));
        }
    }

    private static void field(Page page, PostMortem.Field field) {
        for (int i = 0; i < field.lines().size(); i++) {
            String name = i == 0 ? field.name() : "";
            page.line(name.isEmpty() ? INDENT + NAME_COLUMN : INDENT, INDENT + NAME_COLUMN + 2,
                (name.isEmpty() ? "" : name + " ".repeat(NAME_COLUMN - name.length())) + field.lines().get(i));
        }
    }
}
