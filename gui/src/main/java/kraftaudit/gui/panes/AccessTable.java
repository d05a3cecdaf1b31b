package kraftaudit.gui.panes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.TextField;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.access.ClusterAccess;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Column;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.RowTable;
import kraftaudit.gui.widgets.WindowServices;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;

/** The page that shows what {@code access} answers at the cursor, for a topic or a principal. */
public final class AccessTable {
    private AccessTable() {
    }

    public static RowTable<AccessRow> of(Exploration exploration, WindowServices services) {
        RowTable<AccessRow> table = new RowTable<>("access", "answer", List.of(
            Column.text("Principal", AccessRow::principal),
            Column.text("Host", AccessRow::host),
            Column.text("Resource", row -> row.resourceType() + " " + row.resource()
                + (row.patternType() == Resource.Match.PREFIXED ? "*" : "")),
            Column.text("Operation", row -> row.operation().name()),
            Column.text("Decision", row -> row.decision().name()),
            Column.text("Because", AccessRow::because)), services.background(), services);
        Consumer<AccessRow> describe = row -> exploration.inspect(new Focus.OfText(
            row.decision() + ": " + row.operation() + " on " + row.resourceType() + " " + row.resource(),
            List.of("For " + row.principal() + " from host " + row.host() + ".", EntryWords.capital(row.because()) + ".")));
        table.onRow(describe, describe, row -> false);
        TextField topic = RowTable.field(new TextField(), "access-topic", "Topic");
        table.add(topic);
        Runnable ask = () -> {
            String name = topic.getText().strip();
            Optional<String> principal = exploration.scope().get().principal();
            MomentAnswer answer = exploration.answer().get();
            String when = Digits.moment(answer.moment(), exploration.model().whole());
            table.show(() -> rows(answer, when, name, principal));
        };
        exploration.scope().addListener((of, old, now) -> {
            topic.setText(now.topic().orElse(""));
            ask.run();
        });
        topic.textProperty().addListener((of, old, now) -> ask.run());
        exploration.answer().addListener((of, old, now) -> ask.run());
        ask.run();
        return table;
    }

    private static RowTable.Rows<AccessRow> rows(MomentAnswer answer, String when, String topic, Optional<String> principal)
        throws IOException {
        List<Resource> resources = topic.isEmpty() ? List.of() : List.of(Resource.named(ResourceType.TOPIC, topic));
        ClusterAccess access = ClusterAccess.at(answer.generation(),
            new AccessQuery(resources, principal, Optional.empty(), Set.of()), Authorizer.UNKNOWN, answer.moment().asOption());
        String note = (topic.isEmpty() ? "" : "for topic " + topic + " ") + principal.map(name -> "for " + name + " ").orElse("")
            + "at " + when + ". " + String.join(" ", access.unknownNames());
        return new RowTable.Rows<>(access.spans().stream().map(span -> AccessRow.of("", span, access.isCommitted().test(span)))
                .toList(), note.strip());
    }
}
