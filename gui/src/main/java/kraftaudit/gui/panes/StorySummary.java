package kraftaudit.gui.panes;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.layout.HBox;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.CourseWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.gui.explore.LogEntry;
import kraftaudit.gui.explore.QuorumMarks;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.selection.Focus;
import kraftaudit.gui.widgets.Action;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.Drawer;
import kraftaudit.gui.widgets.Entry;
import kraftaudit.gui.widgets.EntryWords;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Links;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Entity;

/**
 * Writes the details of a diagnosis or an incident: what happened, why, what to do, its course and its evidence.
 *
 * @param paths the audited PATHs, as the plan's commands need them
 */
public record StorySummary(Exploration exploration, Triage triage, List<NodeFact> facts, String paths, Links links) {
    /** @param inBanner whether the banner above shows its summary, which is then not repeated */
    void write(Paragraphs out, Story story, boolean inBanner) {
        Optional<Diagnosis> diagnosis = story.diagnosis();
        if (diagnosis.isPresent()) {
            diagnosis(out, diagnosis.get(), inBanner);
        } else if (story.account().isPresent()) {
            out.text(PostMortem.headline(story.account().get(), exploration.explorer().analysis()), "strong");
            partitionsLink(out, partitions(story).size(), "");
        } else {
            story.incident().ifPresent(incident -> incident(out, incident));
        }
        if (story.account().isPresent()) {
            account(out, story.account().get());
        } else {
            recorded(out, story);
        }
        topics(out, partitions(story));
        diagnosis.ifPresent(its -> evidence(out, its));
    }

    /** The page of the post-mortem. Its chronology is a table of its own. */
    private void account(Paragraphs out, IncidentAccount account) {
        PostMortem page = exploration.explorer().postMortem(account);
        out.heading("Incident");
        page.fields().forEach(field -> {
            out.text(field.name(), "small");
            field.lines().forEach(line -> out.text(line));
        });
        page.losses().stream().skip(1).forEach(row -> out.text(row.get(0) + ", offsets " + row.get(1) + ": " + row.getLast()));
        if (!page.questions().isEmpty()) {
            out.text("Not known", "small");
            page.questions().forEach(out::text);
        }
    }

    private void recorded(Paragraphs out, Story story) {
        Optional<Diagnosis> diagnosis = story.diagnosis();
        Optional<Incident> incident = story.incident().filter(exploration.explorer().analysis().incidents()::contains);
        List<CourseWords.Step> steps = incident.map(CourseWords::of).orElse(List.of());
        if (steps.isEmpty()) {
            diagnosis.ifPresent(its -> loggedCourse(out, its));
        } else {
            course(out, steps);
        }
        incident.ifPresent(its -> extent(out, its));
    }

    private void diagnosis(Paragraphs out, Diagnosis diagnosis, boolean inBanner) {
        if (!inBanner) {
            HBox head = Controls.row(8, Paragraphs.badge(diagnosis, exploration.explorer().analysis()),
                FactGrid.text(EntryWords.of(new Entry.Diagnosed(diagnosis)).when(), "small"));
            out.add(head);
            out.text(diagnosis.summary(), "strong");
        }
        if (!triage.plan().isEmpty() && !isPast()) {
            out.link(Action.PLAN.title(), links::plan);
        }
        if (exploration.explorer().diagnoses().contains(diagnosis)) {
            partitionsLink(out, diagnosis.partitions().size(), " of this diagnosis");
        } else {
            out.text("This is about another cluster of the capture. Choose it above to see its timeline.", "small");
        }
        // An incident's details lack the sentence that its cause is unknown.
        boolean isUnexplained = diagnosis.incident().isPresent() && diagnosis.causeKind() == CauseKind.NOT_SHOWN;
        List<String> why = new ArrayList<>(diagnosis.why());
        if (isUnexplained && diagnosis.shortWhy().stream().noneMatch(String.join(" ", why)::contains)) {
            why.addAll(0, diagnosis.shortWhy());
        }
        plan(out);
        if (!why.isEmpty()) {
            out.heading("Why");
            why.forEach(sentence -> cited(out, sentence));
        }
        nodeFacts(out, diagnosis);
    }

    /** The first diagnosis has all facts, as on the first screen. A later one that is ongoing has those of its own nodes. */
    private void nodeFacts(Paragraphs out, Diagnosis diagnosis) {
        boolean leads = triage.certain().indexOf(diagnosis) == 0;
        List<NodeFact> own = facts.stream().filter(fact -> leads || diagnosis.urgency().isPressing()
            && fact.clusterId().equals(diagnosis.clusterId()) && !Collections.disjoint(fact.nodes(), diagnosis.nodes())).toList();
        if (!own.isEmpty()) {
            out.heading(NodeFact.HEADING);
            out.list(own, (list, fact) -> {
                list.text(fact.sentence());
                links(list, String.join(" ", fact.evidence()));
            });
        }
    }

    private void incident(Paragraphs out, Incident incident) {
        EntryWords words = EntryWords.of(Entry.Happened.of(incident, exploration.explorer().analysis()));
        out.text((incident.planned() ? "Routine, " : "Incident, ") + words.when(), "small");
        out.text(words.what(), "strong");
        partitionsLink(out, partitions(Story.of(incident)).size(), "");
        if (!incident.planned()) {
            plan(out);
        }
    }

    /** @param which a diagnosis can have fewer than its incident, because it only names what Kafka has recorded */
    private void partitionsLink(Paragraphs out, int count, String which) {
        if (count > 0) {
            out.link(count == 1 ? "Show the partition" : "List all " + Names.count(count, "partition") + which, () -> {
                exploration.narrow(Scope.ALL);
                exploration.tell(exploration.story().get());
                links.open(Drawer.Section.PARTITIONS);
            });
        }
    }

    /** The audit has one plan for all diagnoses, since the order of its steps matters. */
    void plan(Paragraphs out) {
        out.heading("What to do");
        steps(out);
    }

    /** Whether a restore, a wipe or a split has ended the log that the window shows. */
    private boolean isPast() {
        return Generations.of(exploration.explorer().analysis()).endedBy().isPresent();
    }

    public void steps(Paragraphs out) {
        if (isPast()) {
            out.text("This is an earlier log of the cluster. For any steps, choose its present log above.");
            return;
        }
        if (triage.plan().isEmpty()) {
            out.text("No action is needed.");
        } else if (triage.diagnoses().size() > 1) {
            out.text("This plan covers every diagnosis.", "small");
        }
        for (PlanStep step : triage.plan()) {
            Paragraphs item = out.item(step.number() + ".");
            item.text(step.text());
            step.commands().forEach(command -> item.command(NextCommand.filled(command, paths)));
        }
    }

    private void course(Paragraphs out, List<CourseWords.Step> steps) {
        out.heading("Timeline");
        out.list(steps, (list, step) -> {
            list.link(Times.second(step.at().timestamp()), () -> exploration.goTo(step.at().offset()));
            list.text(IncidentWords.sentence(step.words()));
        });
    }

    private void extent(Paragraphs out, Incident incident) {
        changes(out, "Lost changes", incident.lost(), true);
        changes(out, "Changed before", incident.before(), false);
        out.heading("Impact");
        exploration.explorer().sheets().of(incident).forEach(fact -> out.fact(fact.get(0), fact.get(1)));
    }

    private void changes(Paragraphs out, String title, List<Change> changes, boolean lost) {
        if (!changes.isEmpty()) {
            out.text(title + (lost ? ". The table of changes has all of them." : ", which does not prove a cause"), "small");
            out.list(changes, (list, change) -> list.link(
                Times.second(change.at().timestamp()) + "  " + ChangeSentences.of(change),
                () -> links.record(Locator.offset(holder(change), change.at().offset()))));
        }
    }

    /** A copy that holds the record of a change. */
    private String holder(Change change) {
        return exploration.explorer().report().cluster().copies().stream()
            .filter(copy -> copy.held().epochAt(change.at().offset()).equals(OptionalInt.of(change.at().epoch())))
            .map(copy -> copy.id().name()).findFirst().orElse("");
    }

    /** The starts, stops and errors of the nodes from the first line of the evidence on. */
    private void loggedCourse(Paragraphs out, Diagnosis diagnosis) {
        List<LogEntry> lines = exploration.landmarks().linesOf(diagnosis);
        List<LogEntry> course = exploration.explorer().logs().stream().dropWhile(entry -> !lines.contains(entry))
            .filter(entry -> lines.contains(entry) || entry.mark().isPresent()
                && lines.stream().anyMatch(line -> line.node() == entry.node())).toList();
        if (!course.isEmpty()) {
            out.heading("Timeline");
            out.list(course, (list, entry) -> {
                list.link(entry.time() + ", " + entry.nodeName(), () -> exploration.inspect(new Focus.OfLog(entry)));
                list.text(IncidentWords.sentence(entry.row().summary()));
            });
        }
    }

    private static List<String> partitions(Story story) {
        Stream<Entity> affected = story.account()
            .map(account -> account.impact().stream().flatMap(topic -> topic.partitions().stream()))
            .orElseGet(() -> story.incident().stream().flatMap(incident -> incident.episodes().stream())
                .flatMap(episode -> episode.partition().stream()));
        return story.diagnosis().map(Diagnosis::partitions).filter(named -> !named.isEmpty() || story.account().isEmpty())
            .orElseGet(() -> affected.map(Entity::name).distinct().toList());
    }

    private void topics(Paragraphs out, List<String> partitions) {
        Map<String, Long> counts = partitions.stream().flatMap(name -> Scope.partition(name).topic().stream())
            .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()));
        if (!counts.isEmpty()) {
            out.heading("Topics");
            out.list(counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).toList(),
                (list, topic) -> list.link(topic.getKey() + " (" + Names.count(topic.getValue(), "partition") + ")",
                    () -> exploration.choose(Scope.topic(topic.getKey()))));
        }
    }

    private void evidence(Paragraphs out, Diagnosis diagnosis) {
        if (diagnosis.evidence().isEmpty() && diagnosis.findings().isEmpty()) {
            return;
        }
        out.heading("Evidence");
        changeOf(diagnosis).ifPresent(change -> links(out, exploration.explorer().references().showing(change)));
        List<LogEntry> lines = exploration.landmarks().linesOf(diagnosis);
        out.list(diagnosis.evidence(), (list, place) -> {
            Optional<Runnable> open = Locator.parse(place).filter(locator -> !locator.isEmpty())
                .<Runnable>map(locator -> () -> links.record(locator))
                .or(() -> lines.stream().filter(entry -> entry.row().line().toString().equals(place)).findFirst()
                    .or(() -> exploration.explorer().references().citedIn(place).stream().findFirst())
                    .map(entry -> () -> exploration.inspect(new Focus.OfLog(entry))));
            open.ifPresentOrElse(action -> list.link(place, action), () -> list.text(place));
            if (isReplacement(place, diagnosis)) {
                list.text("This is the record that replaced the lost one. No copy holds that any more.", "small");
            }
        });
        out.list(diagnosis.findings(), this::finding);
    }

    private Optional<QuorumChange> changeOf(Diagnosis diagnosis) {
        QuorumMarks marks = exploration.explorer().quorumMarks();
        return marks.changeOf(diagnosis).flatMap(marks::change);
    }

    /** Whether a place has the offset of a lost change that only text logs show. */
    private boolean isReplacement(String place, Diagnosis diagnosis) {
        return changeOf(diagnosis).filter(QuorumChange::isLost)
            .filter(change -> change.source() != QuorumChange.Source.METADATA_LOG)
            .flatMap(change -> Locator.parse(place).filter(locator -> change.offset().equals(OptionalLong.of(locator.offset()))))
            .isPresent();
    }

    /** A text, followed by a link for each line of a text log that it cites. */
    void cited(Paragraphs out, String text) {
        out.text(text);
        links(out, text);
    }

    void links(Paragraphs out, String text) {
        links(out, exploration.explorer().references().citedIn(text));
    }

    void links(Paragraphs out, List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            String line = entry.row().line().toString();
            out.link("Open " + line.substring(line.lastIndexOf('/') + 1) + " of " + entry.nodeName(),
                () -> exploration.inspect(new Focus.OfLog(entry)));
        }
    }

    void finding(Paragraphs out, Finding finding) {
        cited(out, EntryWords.capital(finding.message()) + ".");
        out.link("Rule " + finding.ruleId() + " expects: " + finding.rule().title(), () -> links.rule(finding.rule()));
    }
}
