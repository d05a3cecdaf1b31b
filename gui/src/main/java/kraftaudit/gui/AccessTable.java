package kraftaudit.gui;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.control.TextField;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.access.ClusterAccess;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.ResourceType;

/** The page that shows what {@code access} answers at the cursor, for a topic or a principal. */
final class AccessTable {
    private AccessTable() {
    }

    static RowTable<AccessRow> of(Exploration exploration, WindowServices services) {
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
            long cursor = exploration.model().cursor().get();
            table.show(() -> rows(exploration.explorer().analysis(), name, principal, cursor));
        };
        exploration.scope().addListener((of, old, now) -> {
            topic.setText(now.topic().orElse(""));
            ask.run();
        });
        topic.textProperty().addListener((of, old, now) -> ask.run());
        exploration.model().cursor().addListener((of, old, now) -> ask.run());
        ask.run();
        return table;
    }

    private static RowTable.Rows<AccessRow> rows(Analysis analysis, String topic, Optional<String> principal, long cursor)
        throws IOException {
        List<Resource> resources = topic.isEmpty() ? List.of() : List.of(Resource.named(ResourceType.TOPIC, topic));
        boolean atEnd = cursor == ClusterViewModel.NONE || cursor > analysis.last().offset();
        ClusterAccess access = ClusterAccess.at(analysis, new AccessQuery(resources, principal, Optional.empty(), Set.of()),
            Authorizer.UNKNOWN, atEnd ? Moment.END : new Moment.Offset(cursor));
        String note = (topic.isEmpty() ? "" : "for topic " + topic + " ") + principal.map(name -> "for " + name + " ").orElse("")
            + (atEnd ? "at the end of the log. " : "at high watermark " + Names.number(cursor) + ". ")
            + String.join(" ", access.unknownNames());
        return new RowTable.Rows<>(access.spans().stream().map(span -> AccessRow.of("", span, access.isCommitted().test(span)))
                .toList(), note.strip());
    }
}
