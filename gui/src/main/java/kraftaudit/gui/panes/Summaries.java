package kraftaudit.gui.panes;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.words.CauseWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.verdict.diagnosis.Sources;
import kraftaudit.audit.views.loglines.MaskedLine;
import kraftaudit.audit.views.logs.LogRow;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.gui.explore.AnswerFields;
import kraftaudit.gui.explore.ChangeEntry;
import kraftaudit.gui.explore.Excerpt;
import kraftaudit.gui.explore.ItemFacts;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.PartitionEntry;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.ColumnWidths;
import kraftaudit.gui.widgets.Digits;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.LineTable;
import kraftaudit.gui.widgets.Links;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.replay.account.nodes.Meaning;
import kraftaudit.replay.textlog.LogEvent;

/** Writes the content of the details pane for whatever has the focus. */
public record Summaries(Exploration exploration, Answers answers, ClusterAnswers cluster, StorySummary stories, Links links) {
    Paragraphs write() {
        Paragraphs out = new Paragraphs();
        Focus focus = exploration.focus().get();
        Story story = exploration.story().get();
        boolean told = story.isTold();
        switch (focus) {
            case Focus.OfMark mark -> {
                mark(out, mark.item());
                if (told) {
                    out.heading("Part of");
                    stories.write(out, story, false);
                }
            }
            case Focus.Selection _ when told -> stories.write(out, story, story.equals(exploration.subject().get()));
            case Focus.Selection _ when exploration.excerpt().get().scope().isAll() -> overview(out);
            case Focus.Selection _ -> scope(out, exploration.excerpt().get());
            case Focus.OfFinding _, Focus.OfPartition _, Focus.OfChange _, Focus.OfLog _, Focus.OfLine _, Focus.OfText _ -> {
                back(out, story);
                row(out, focus);
            }
        }
        return out;
    }

    private void back(Paragraphs out, Story story) {
        Scope scope = exploration.scope().get();
        Optional<String> target = story.diagnosis().map(any -> "the diagnosis")
            .or(() -> Optional.of("the incident").filter(_ -> story.isTold()))
            .or(() -> Optional.of(scope).filter(its -> !its.isAll()).map(Scope::words));
        target.ifPresent(words -> out.link("← Back to " + words, () -> exploration.inspect(new Focus.Selection())));
    }

    private void row(Paragraphs out, Focus focus) {
        switch (focus) {
            case Focus.OfFinding found -> {
                out.text("Note", "title");
                stories.finding(out, found.finding());
                recordLink(out, Locator.of(found.finding().where()));
            }
            case Focus.OfPartition row -> partition(out, row.partition());
            case Focus.OfChange changed -> change(out, changed.change());
            case Focus.OfLog logged -> logged(out, logged.entry());
            case Focus.OfLine logged -> line(out, logged.line());
            case Focus.OfText text -> {
                out.text(text.title(), "title");
                out.list(text.sentences(), Paragraphs::text);
            }
            case Focus.OfMark _, Focus.Selection _ -> {
                // These are not rows of a table.
            }
        }
    }

    private void recordLink(Paragraphs out, Locator place) {
        if (!place.isEmpty()) {
            out.link("Show the record " + place.text(), () -> links.record(place));
        }
    }

    // ---- the capture and a scope ----

    private void overview(Paragraphs out) {
        out.text("Cluster " + Names.clusterId(cluster.clusterId()), "title");
        Overview.period(cluster.overview().coverage()).ifPresent(period -> out.fact("Period", period));
        Sources.rows(answers.triage().examined().stream().filter(one -> one.clusterId().equals(cluster.clusterId())).toList())
            .forEach(row -> out.fact(row.get(0), row.get(1)));
        out.heading("Quorum");
        cluster.overview().brief().forEach(answer -> out.fact(answer.question(),
            answer.answer() + (answer.reason().isEmpty() ? "" : " (" + answer.reason() + ")")));
        if (!answers.triage().plan().isEmpty()) {
            stories.plan(out);
        }
    }

    private void scope(Paragraphs out, Excerpt excerpt) {
        Scope scope = excerpt.scope();
        out.text(EntryWords.capital(scope.words()), "title");
        if (scope.principal().isEmpty()) {
            new ImpactSummary(exploration, cluster.overview().coverage()).write(out, excerpt);
        }
        List<String> replicas = scope.type() == Scope.Type.PARTITION ? exploration.explorer().replicas(scope.name()) : List.of();
        if (!replicas.isEmpty()) {
            out.heading("Replicas");
            replicas.forEach(out::text);
        }
        out.heading("More");
        out.link(excerpt.changes().map(all -> Names.count(all.size(), "change")).orElse("Changes"),
            () -> links.open(Drawer.Section.CHANGES));
        if (!exploration.explorer().logs().isEmpty()) {
            out.link(Names.count(excerpt.logs().size(), "event") + " in the text logs", () -> links.open(Drawer.Section.LOGS));
        }
        if (scope.broker().isEmpty()) {
            out.link("Access at the cursor", () -> links.open(Drawer.Section.ACCESS));
        }
        out.link("Show the whole cluster again", () -> exploration.choose(Scope.ALL));
    }

    // ---- marks and rows ----

    private void figure(Paragraphs out, Figure figure) {
        out.text(figure.title(), "title");
        figure.fields().forEach(field -> out.fact(field.name(), field.value()));
        if (figure instanceof ChangeFigure mark) {
            out.heading("Evidence for the outcome");
            stories.links(out, exploration.landmarks().linesOf(mark));
            out.text(mark.evidence());
        } else {
            figure.line().ifPresent(line -> out.link("Open " + line.withoutFolders(), () -> links.line(line)));
        }
        if (figure instanceof BreakFigure && !exploration.explorer().analysis().lineage().earlier().isEmpty()) {
            out.link(Action.EARLIER_LOGS.title(), () -> links.run(Action.EARLIER_LOGS));
        }
        if (figure instanceof StateFigure bar && bar.state().outage().isEmpty() && figure.symbol() != Symbol.LEADER) {
            out.text("This is its role in the metadata log. It does not prove that the process was running.", "small");
        }
    }

    private void answer(Paragraphs out) {
        MomentAnswer found = exploration.answer().get();
        out.text("At " + Digits.moment(found.moment(), exploration.model().whole()), "title");
        AnswerFields.of(found).forEach(field -> out.fact(field.name(), field.value()));
        found.answers().stream().limit(1).flatMap(first -> AnswerWords.assumptions(first).stream())
            .forEach(sentence -> out.text(sentence, "small"));
    }

    private void mark(Paragraphs out, Item item) {
        Optional<Figure> figure = exploration.explorer().quorumMarks().figure(item)
            .or(() -> exploration.model().lane(item).flatMap(lane -> lane.figure(item)));
        if (figure.isPresent()) {
            figure(out, figure.get());
            recordLink(out, item.locator());
            return;
        }
        Optional<LogEntry> line = exploration.landmarks().lineOf(item);
        Optional<Finding> finding = exploration.landmarks().findingOf(item);
        if (line.isPresent()) {
            logged(out, line.get());
            return;
        }
        Optional<ItemFacts> facts = exploration.model().lane(item)
            .map(lane -> new ItemFacts(exploration.model().whole(), lane, item));
        if (finding.isPresent()) {
            stories.finding(out, finding.get());
        } else if (facts.filter(ItemFacts::isOfAnswer).isPresent()) {
            answer(out);
            exploration.explorer().quorumMarks().effectOf(item).ifPresent(field -> out.fact(field.name(), field.value()));
            out.heading("The selected bar");
        } else {
            out.text(facts.map(its -> its.lane().row() + ": " + its.title()).orElse(item.text()), "strong");
        }
        facts.ifPresent(its -> its.fields().forEach(field -> out.fact(field.name(), field.value())));
        recordLink(out, item.locator());
    }

    private void partition(Paragraphs out, PartitionEntry partition) {
        out.text("Partition " + partition.name(), "title");
        long filesEnd = Accounts.of(exploration.explorer().analysis()).filesEnd();
        out.fact("No writes", PartitionEntry.words(partition.spells(), filesEnd));
        out.fact("Messages", partition.messages());
        List<String> replicas = exploration.explorer().replicas(partition.name());
        if (replicas.isEmpty()) {
            out.fact("Replicas", partition.replicas());
            out.text("Its folders were not examined.", "small");
        }
        replicas.forEach(out::text);
        out.list(partition.episodes(), (list, episode) -> {
            list.link(Times.second(episode.from().timestamp()) + ": " + PartitionEntry.words(episode.type()),
                () -> links.record(Locator.offset("", episode.from().offset())));
            list.text(IncidentWords.sentence(CauseWords.of(episode.began())) + episode.ended()
                .filter(end -> end.at().offset() > episode.from().offset())
                .map(end -> " It ended after " + Times.lasted(episode.milliseconds(partition.end())) + ": "
                    + CauseWords.of(end) + ".").orElse(episode.lasts() ? " It is ongoing when the log ends." : ""));
        });
        out.link("Show the history of this partition", () -> exploration.choose(Scope.partition(partition.name())));
        out.link("Show the history of topic " + partition.topic(), () -> exploration.choose(Scope.topic(partition.topic())));
    }

    private void change(Paragraphs out, ChangeEntry change) {
        out.add(Paragraphs.whole(change.words(), "strong"));
        out.fact("Time", Times.second(change.at().timestamp()));
        out.fact("Commit status", EntryWords.status(change, exploration.explorer().present()));
        if (change.at().checkpoint()) {
            out.text("Only a checkpoint shows this change. No copy holds its record.", "small");
        } else {
            recordLink(out, change.locator());
        }
        if (change.parts().size() > 1) {
            out.heading(Names.count(change.parts().size(), "single change"));
            out.list(change.parts(), (list, part) ->
                list.link(part.words(), () -> links.record(Locator.offset(change.copy(), part.offset()))));
        }
    }

    private static void line(Paragraphs out, MaskedLine line) {
        out.add(Paragraphs.whole(EntryWords.capital(line.writer()) + ", " + line.level(), "strong"));
        out.add(Paragraphs.whole(LineTable.fullTime(line) + "  " + ColumnWidths.shown(line.line().toString()), "small"));
        out.verbatim(Stream.concat(Stream.of(line.text()), line.more().stream()).collect(Collectors.joining("\n")),
            "Copy the line");
        out.add(Paragraphs.whole(line.logger(), "small"));
        out.add(Paragraphs.whole(line.line().file(), "small"));
    }

    private void logged(Paragraphs out, LogEntry entry) {
        LogRow row = entry.row();
        out.text(EntryWords.capital(entry.nodeName()) + ": " + row.summary(), "strong");
        out.fact("Time", entry.time() + (row.count() > 1 ? ", " + row.count() + " times until " + entry.lastTime() : ""));
        out.fact("Level", row.level().name());
        out.link("Open " + row.line(), () -> exploration.inspect(new Focus.OfLog(entry)));
        exploration.explorer().references().named(row.line().toString()).stream().filter(other -> other.row() != row)
            .forEach(other -> out.fact("Also", other.row().summary()));
        row.event().flatMap(LogEvent::known).ifPresent(known -> {
            out.fact(Meaning.of(row.event().get()).is(Meaning.Trait.USUAL) ? "Usual reason" : "Means", known.means());
            out.fact("Advice", known.advice());
        });
        if (row.first().utc().isEmpty()) {
            out.text("The time zone of this log is unknown, so it is not shown on the timeline. Set it with --log-zone.",
                "small");
        }
    }
}
