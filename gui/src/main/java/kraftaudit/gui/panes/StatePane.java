package kraftaudit.gui.panes;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.lanes.LevelLanes;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.CanvasPen;
import kraftaudit.gui.widgets.Controls;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.gui.widgets.Sheets;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.quorum.QuorumAnswer;

/** A short summary of the state at the cursor. */
public final class StatePane extends ScrollPane {
    private static final int MOST_TOPICS = 2;
    private final Exploration exploration;
    private final LongConsumer list;
    private final FlowPane facts = new FlowPane(36, 10);

    /** @param list lists the partitions that are in trouble after an offset */
    public StatePane(Exploration exploration, LongConsumer list) {
        this.exploration = exploration;
        this.list = list;
        setId("state");
        setAccessibleText("State at the cursor");
        getStyleClass().add("state-pane");
        facts.getStyleClass().add("facts");
        setContent(facts);
        Sheets.readable(this);
        exploration.answer().addListener((of, old, now) -> fill());
        visibleProperty().addListener((of, old, now) -> fill());
    }

    private void fill() {
        facts.getChildren().clear();
        MomentAnswer found = exploration.answer().get();
        if (!isVisible()) {
            return;
        }
        for (QuorumAnswer answer : found.answers()) {
            String whose = found.whose(answer);
            fact("Committed voters" + whose, AnswerWords.voters(answer), AnswerWords.reasonWithRecord(answer));
            answer.change().ifPresent(change -> fact("Written voters" + whose, English.list(change.to()),
                change.state().name().toLowerCase(Locale.ROOT).replace('_', ' ')));
            answer.leader().ifPresent(leader -> fact("Quorum leader" + whose,
                leader.id().isPresent() ? Integer.toString(leader.id().getAsInt()) : "unknown", "epoch " + leader.epoch()));
        }
        found.on(found.generation().cluster().main()).ifPresentOrElse(answer -> {
            fact("High watermark" + found.whose(answer), AnswerWords.range(answer.highWatermark()), "");
            cluster(found.generation(), answer.highWatermark().atMost() - 1);
            levels(answer.branch().orElseThrow().state(), answer.highWatermark().atMost() - 1,
                found.generation().profile().levels());
        }, () -> facts.getChildren().add(FactGrid.text(found.answers().isEmpty() ? found.otherwise() : "", "small")));
    }

    private void levels(LogState state, long offset, LevelNames names) {
        String level = Optional.ofNullable(state.features().get("metadata.version")).map(steps -> steps.at(offset))
            .filter(step -> !step.known() || step.value().isPresent())
            .map(step -> step.value().map(names::shown).orElse("unknown")).orElse("none");
        fact("metadata.version", level, "kraft.version " + LevelLanes.kraftVersion(state.kraftVersion().at(offset)));
    }

    /** Brokers that are gone, and partitions without a leader or with too few copies in sync. */
    private void cluster(Analysis generation, long offset) {
        Health health = generation.health();
        Map<Integer, Broker.Phase> phases = new TreeMap<>();
        health.brokers().stream().takeWhile(phase -> phase.from().offset() <= offset).forEach(phase -> phases.put(phase.broker(),
            phase.phase()));
        phases.values().retainAll(List.of(Broker.Phase.SHUT_DOWN, Broker.Phase.FENCED));
        Map<Broker.Phase, List<Integer>> gone = phases.keySet().stream().collect(Collectors.groupingBy(phases::get, TreeMap::new,
            Collectors.toList()));
        if (!gone.isEmpty()) {
            fact("Not serving", Names.nodes("broker", List.copyOf(phases.keySet())), gone.entrySet().stream()
                .map(how -> (gone.size() == 1 ? "" : English.and(how.getValue()) + " ") + (how.getKey() == Broker.Phase.FENCED
                ? "fenced" : "shut down"))
                .collect(Collectors.joining(", ")));
        }
        List<Episode> now = health.episodes().stream().takeWhile(episode -> episode.from().offset() <= offset)
            .filter(episode -> episode.ended().filter(end -> end.at().offset() <= offset).isEmpty()).toList();
        partitions("Without a leader", Episode.only(Episode.Type.OFFLINE, now), offset);
        partitions("Below min.insync.replicas", Episode.only(Episode.Type.BELOW_MIN_ISR, now), offset);
    }

    private void partitions(String trouble, List<Episode> episodes, long offset) {
        if (!episodes.isEmpty()) {
            VBox fact = fact(trouble, English.count(episodes.size(), "partition"), CanvasPen.printable(topics(episodes.stream()
                .collect(Collectors.groupingBy(episode -> episode.partition().orElseThrow().topic().name(),
                Collectors.counting())))));
            if (exploration.answer().get().generation() == exploration.explorer().analysis()) {
                fact.getChildren().add(Controls.link("List them", () -> list.accept(offset), "small"));
            }
        }
    }

    /** Such as {@code orders, payments and 3 more topics}: those with most partitions first, and Kafka's own last. */
    private static String topics(Map<String, Long> partitions) {
        List<String> names = partitions.entrySet().stream()
            .sorted(Comparator.comparing((Map.Entry<String, Long> topic) -> topic.getKey().startsWith("__"))
            .thenComparing(Map.Entry.<String, Long>comparingByValue().reversed()).thenComparing(Map.Entry.comparingByKey()))
            .map(Map.Entry::getKey).toList();
        int rest = names.size() - MOST_TOPICS;
        return rest <= 1 ? English.and(names)
            : String.join(", ", names.subList(0, MOST_TOPICS)) + " and " + rest + " more topics";
    }

    private VBox fact(String question, String answer, String reason) {
        VBox fact = new VBox(1, FactGrid.text(question, "small"), FactGrid.text(answer, "figure"),
            FactGrid.text(reason, "small"));
        fact.getChildren().forEach(label -> ((Label) label).setWrapText(false));
        facts.getChildren().add(fact);
        return fact;
    }
}
