package kraftaudit.gui;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.QuorumMoment;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.copy.VoterChange;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.quorum.QuorumAnswer;

/** A short summary of the state at the cursor. */
final class StatePane extends ScrollPane {
    private static final int MOST_TOPICS = 2;
    private final ClusterViewModel model;
    private final CursorAnswers quorum;
    private final LongConsumer list;
    private final FlowPane facts = new FlowPane(36, 10);

    /** @param list lists the partitions that are in trouble after an offset */
    StatePane(ClusterViewModel model, CursorAnswers quorum, LongConsumer list) {
        this.model = model;
        this.quorum = quorum;
        this.list = list;
        setId("state");
        setAccessibleText("State at the cursor");
        getStyleClass().add("state-pane");
        facts.getStyleClass().add("facts");
        setContent(facts);
        Sheets.readable(this);
        model.cursor().addListener(any -> fill());
        model.selected().addListener(any -> fill());
        visibleProperty().addListener((of, old, now) -> fill());
    }

    private void fill() {
        facts.getChildren().clear();
        if (!isVisible()) {
            return;
        }
        long h = model.cursor().get();
        List<QuorumMoment.OnBranch> branches = h == ClusterViewModel.NONE ? List.of()
            : QuorumMoment.of(model.report().cluster(), h).branches();
        if (branches.isEmpty()) {
            facts.getChildren().add(FactGrid.text(h == ClusterViewModel.NONE
                ? "Click in the timeline to see the state at that moment." : "No copy reaches this moment.", "small"));
            return;
        }
        QuorumMoment.OnBranch main = branches.get(0);
        // A record of another branch was written under the leader of that branch.
        QuorumMoment.OnBranch at = model.selected().get().map(item -> item.locator().copy())
            .flatMap(copy -> branches.stream().filter(on -> on.branch().copies().contains(copy)).findFirst()).orElse(main);
        List<QuorumAnswer> answers = quorum.at(h);
        for (QuorumAnswer answer : answers) {
            fact("Committed voters" + whose(model, answers, answer), AnswerWords.voters(answer),
                AnswerWords.reasonWithRecord(answer), Optional.empty());
        }
        Optional<VoterSet> committed = answers.stream().findFirst().flatMap(answer -> answer.committed().source())
            .flatMap(source -> source.span().voters());
        for (QuorumMoment.OnBranch on : branches) {
            Optional<VoterChange> change = committed.flatMap(set -> on.appended().map(set::changeTo));
            String reason = word(on.appendedStatus()) + AnswerWords.origin(on.appendedAt().offset());
            if (change.filter(its -> its.steps() > 0 && its.keepsMembers()).isPresent()) {
                // The ids would be the same once more.
                fact("Last change", "updates " + English.and(change.get().updated().stream().map(Voter::id).toList()), reason,
                    on.appendedStatus());
            } else if (on.appended().isPresent() && change.map(its -> its.steps() > 0).orElse(true)) {
                fact("Appended on " + on.branch().copies().stream().sorted().collect(Collectors.joining(", ")),
                    ids(on.appended()), reason, on.appendedStatus());
            }
        }
        fact("Quorum leader", at.leader().map(leader -> Integer.toString(leader.id())).orElse("unknown"),
            at.epoch().isPresent() ? "epoch " + at.epoch().getAsInt() : "", Optional.empty());
        cluster(h - 1);
        fact("metadata.version", at.levels().getOrDefault("metadata.version", "none"),
            "kraft.version " + at.levels().get("kraft.version"), Optional.empty());
    }

    /** Names the branch of an answer, unless only the main one has any. */
    static String whose(ClusterViewModel model, List<QuorumAnswer> answers, QuorumAnswer answer) {
        Branch branch = answer.branch().orElseThrow();
        return answers.size() == 1 && branch.isMain() ? "" : " " + QuorumWords.whose(model.report().cluster(), branch);
    }

    /** Brokers that are gone, and partitions without a leader or with too few copies in sync. */
    private void cluster(long offset) {
        Health health = model.report().analysis().health();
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
                .collect(Collectors.joining(", ")), Optional.empty());
        }
        List<Episode> now = health.episodes().stream().takeWhile(episode -> episode.from().offset() <= offset)
            .filter(episode -> episode.ended().filter(end -> end.at().offset() <= offset).isEmpty()).toList();
        partitions("Without a leader", Episode.only(Episode.Type.OFFLINE, now));
        partitions("Below min.insync.replicas", Episode.only(Episode.Type.BELOW_MIN_ISR, now));
    }

    private void partitions(String trouble, List<Episode> episodes) {
        if (!episodes.isEmpty()) {
            VBox fact = fact(trouble, English.count(episodes.size(), "partition"), CanvasPen.printable(topics(episodes.stream()
                .collect(Collectors.groupingBy(episode -> episode.partition().orElseThrow().topic().name(),
                Collectors.counting())))), Optional.empty());
            fact.getChildren().add(Controls.link("List them", () -> list.accept(model.cursor().get() - 1), "small"));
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

    private static String ids(Optional<VoterSet> voters) {
        return voters.map(Words::ids).orElse("unknown");
    }

    private static String word(Optional<Status> status) {
        return status.map(EntryWords::word).orElse("");
    }

    private VBox fact(String question, String answer, String reason, Optional<Status> status) {
        boolean lost = status.equals(Optional.of(Status.LOST));
        Label because = FactGrid.text(reason, "small");
        VBox fact = new VBox(1, FactGrid.text(question, "small"), FactGrid.text(answer, "figure"), because);
        if (lost) {
            fact.getStyleClass().add("trouble");
        }
        fact.getChildren().forEach(label -> ((Label) label).setWrapText(false));
        facts.getChildren().add(fact);
        return fact;
    }
}
