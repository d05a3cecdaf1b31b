package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Glance;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;

/**
 * What the top of the window says about a story: a headline, and the fields that answer the first questions.
 *
 * @param fields only those that the files give
 */
public record Brief(String headline, List<Glance.Field> fields) {
    /** As in the headline of the command, the question whether the cluster has crashed comes after what is certain. */
    public static Stream<Diagnosis> leading(Triage triage) {
        return Stream.concat(triage.certain().stream(), triage.question().stream());
    }

    /** Empty unless it is a diagnosis, or an incident of the account. */
    public static Optional<Brief> of(Story story, Explorer explorer) {
        Analysis analysis = explorer.analysis();
        Optional<Figure> broken = explorer.quorumMarks().breakOf(story).flatMap(explorer.quorumMarks()::figure);
        if (story.account().isPresent()) {
            IncidentAccount account = story.account().get();
            // A diagnosis that is not over says how things stand now.
            return Optional.of(new Brief(story.diagnosis().filter(its -> its.urgency() != Urgency.OVER
                || !Accounts.didHarm(account))
                .map(Diagnosis::summary).orElseGet(() -> PostMortem.headline(account, analysis)),
                new Glance(account, analysis).fields()));
        }
        return story.diagnosis().map(diagnosis -> new Brief(diagnosis.summary(), fields(diagnosis, broken, explorer)));
    }

    private static List<Glance.Field> fields(Diagnosis diagnosis, Optional<Figure> broken, Explorer explorer) {
        QuorumMarks marks = explorer.quorumMarks();
        return switch (broken.or(() -> marks.splitOf(diagnosis)).or(() -> marks.changeOf(diagnosis).flatMap(marks::figure))
            .orElse(null)) {
            case BreakFigure mark -> ofBreak(mark, diagnosis, Accounts.of(explorer.analysis()).filesEnd());
            case ChangeFigure mark -> mark.fields().stream().filter(field -> !field.name().equals("Offset"))
                .map(field -> field(field.name(), field.value())).toList();
            case LeaderFigure _, StateFigure _, CheckFigure _, IncidentFigure _, SpanFigure _ -> ofDiagnosis(diagnosis, explorer);
            case null -> ofDiagnosis(diagnosis, explorer);
        };
    }

    private static Glance.Field field(String name, String value) {
        return new Glance.Field(name, "", English.sentences(List.of(value)).replaceFirst("\\.+$", ""));
    }

    private static List<Glance.Field> ofBreak(BreakFigure mark, Diagnosis diagnosis, long filesEnd) {
        Break event = mark.event();
        List<Glance.Field> fields = new ArrayList<>();
        // The headline already says that the quorum has split, and the last of its reasons says how that began.
        fields.add(field("Cause", diagnosis.shortWhy().reversed().stream().findFirst().filter(_ -> !mark.undidTime())
            .orElseGet(() -> BreakWords.label(event) + ": " + BreakWords.change(event))));
        long began = diagnosis.time().orElse(event.time());
        fields.add(field(mark.undidTime() ? "When" : "Began", Times.second(began)));
        length(mark.undidTime() ? event.undoneTime() : event.during().with(Interval.at(began)), filesEnd)
            .ifPresent(length -> fields.add(field(mark.undidTime() ? "Time undone" : "Lasted", length)));
        fields.add(field("Affected", "the metadata of the cluster"));
        mark.undone().stream().findFirst().or(() -> BreakWords.loss(event)).ifPresent(lost -> fields.add(field("Lost", lost)));
        return fields;
    }

    private static Optional<String> length(Interval time, long filesEnd) {
        if (time.hasEnd()) {
            return Optional.of(Times.lasted(time.last() - time.first())).filter(_ -> Times.isTime(time.first()));
        }
        long shown = Times.isTime(time.first()) ? filesEnd - time.first() : 0;
        return Optional.of((shown > 0 ? "at least " + Times.lasted(shown) + ", " : "") + "until the files end");
    }

    private static List<Glance.Field> ofDiagnosis(Diagnosis diagnosis, Explorer explorer) {
        Analysis analysis = explorer.analysis();
        List<Glance.Field> fields = new ArrayList<>();
        diagnosis.shortWhy().stream().findFirst().ifPresent(why -> fields.add(field("Why", why)));
        diagnosis.time().ifPresent(time -> fields.add(field("Began", Times.second(time))));
        if (!diagnosis.partitions().isEmpty()) {
            fields.add(field("Affected", Names.count(diagnosis.partitions().size(), "partition")));
        } else if (!diagnosis.nodes().isEmpty()) {
            fields.add(field("Affected", Nodes.of(analysis).brief(diagnosis.nodes())));
        }
        // A warning about a node that still has the other log ranks above the restore or the split that is the reason for it.
        analysis.lineage().breaks().reversed().stream()
            .filter(event -> diagnosis.urgency() == Urgency.ACT_NOW && !Collections.disjoint(event.holders(), diagnosis.nodes()))
            .filter(event -> event.isUnfinished() || event.kind() == Break.Kind.SPLIT).findFirst().ifPresent(event -> {
                boolean undid = event.kind().isSuccession();
                fields.add(field("Before that", BreakWords.label(event) + ": " + BreakWords.change(event)));
                length(undid ? event.undoneTime() : event.during(), Accounts.of(analysis).filesEnd())
                    .filter(_ -> !undid || Times.isTime(event.undoneTime().last()))
                    .ifPresent(length -> fields.add(field(undid ? "Time undone" : "Lasted", length)));
            });
        return fields;
    }
}
