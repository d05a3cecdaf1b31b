package kraftaudit.gui;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;
import kraftaudit.audit.timeline.Fact;
import kraftaudit.audit.timeline.Group;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Kind;
import kraftaudit.audit.timeline.Lane;
import kraftaudit.audit.timeline.Look;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.Subject;
import kraftaudit.audit.timeline.TimelineSvg;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.replay.health.Incident;

/** Explains the bands of the incidents, the strong colours, and the signs that have no words beside them. */
final class Legend extends FlowPane {
    private static final Set<Look> SILENT = EnumSet.of(Look.PENDING, Look.PENDING_REMOVAL, Look.LOST, Look.UNPROVEN,
        Look.OTHER_BRANCH, Look.GAP, Look.CHECKPOINT, Look.STARTING_OR_STOPPING, Look.LOST_CHANGE, Look.STARTED, Look.STOPPED,
        Look.LOGGED_ERROR, Look.VIOLATION, Look.IRREGULAR, Look.NOTE);
    /** The bars that catch the eye. Each colour stands for several kinds, which the words on the bars tell apart. */
    private static final Map<Look, String> STRONG = new EnumMap<>(Map.of(Look.FENCED, "fenced or below min ISR",
        Look.LEADERLESS, "offline or emergency"));
    /** More items of one lane show no new sign. */
    private static final int ENOUGH = 10_000;
    private static final int SETS = 6;

    private final ClusterViewModel model;
    private final Map<Lane, Set<Look>> byLane = new WeakHashMap<>();
    private Palette palette = Palette.LIGHT;
    private List<Incident> incidents = List.of();

    Legend(ClusterViewModel model) {
        super(12, 0);
        setMinHeight(USE_PREF_SIZE);
        this.model = model;
        getStyleClass().add("legend");
        setId("legend");
        model.layout().addListener(any -> fill());
        fill();
    }

    void theme(Palette next) {
        palette = next;
        fill();
    }

    /** Sets the incidents that have a band. */
    void incidents(List<Incident> shown) {
        incidents = shown;
        fill();
    }

    private static Look look(Lane lane, Item item) {
        if (item.kind() == Kind.DAMAGE && lane.group() != Group.COPIES) {
            return Look.LEADERLESS;
        }
        return item.kind() == Kind.UNDER_MIN_ISR ? Look.FENCED : Look.of(item, 0);
    }

    private Set<Look> looks(Lane lane) {
        Set<Look> looks = EnumSet.noneOf(Look.class);
        // Every log begins with two records under the voters of the zero checkpoint, too narrow to see.
        lane.items().stream().limit(ENOUGH).filter(item -> !item.fact().fromZeroCheckpoint())
            .map(item -> model.planned().test(item) ? Look.STARTING_OR_STOPPING : look(lane, item)).forEach(looks::add);
        return looks;
    }

    private void fill() {
        Set<Look> looks = EnumSet.noneOf(Look.class);
        model.layout().get().lines().stream().flatMap(line -> line.row().stream()).flatMap(row -> row.lanes().stream())
            .forEach(lane -> looks.addAll(byLane.computeIfAbsent(lane, this::looks)));
        if (model.whole().lanes().stream().filter(lane -> lane.group() == Group.QUORUM).flatMap(lane -> lane.items().stream())
            .anyMatch(item -> item.kind() == Kind.UNPROVEN)) {
            // These dots cover every lane, and one sign for what is not proven is enough.
            looks.add(Look.UNPROVEN);
            looks.remove(Look.PENDING);
        }
        getChildren().clear();
        Set<String> named = new HashSet<>();
        sets().forEach(set -> add(Icons.sign(Look.VOTERS, palette, set),
            named.add(ids(set)) ? ids(set) : ids(set) + " with another directory id"));
        incidents.stream().map(Overlay::look).distinct().sorted()
            .forEach(look -> add(Icons.band(look, palette),
                look == Look.LEADERLESS ? "incident with outage or loss" : "incident"));
        STRONG.keySet().stream().filter(looks::contains).forEach(look -> add(Icons.sign(look, palette), STRONG.get(look)));
        looks.stream().filter(SILENT::contains).forEach(look -> add(Icons.sign(look, palette), TimelineSvg.words(look)));
    }

    private static String ids(Item set) {
        List<Integer> ids = set.fact() instanceof Fact.Voters voters ? voters.ids() : List.of();
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
    }

    /** The latest sets of voters, if there are several. Their bars can be too narrow for a label. */
    private List<Item> sets() {
        Map<Integer, Item> sets = new TreeMap<>();
        model.whole().lanes().stream().filter(lane -> lane.subject().is(Subject.Type.VOTER_SETS))
            .flatMap(lane -> lane.items().stream()).filter(item -> Look.of(item, 0) == Look.VOTERS)
            .forEach(item -> sets.put(item.fact() instanceof Fact.Voters voters ? voters.number() : -1, item));
        return sets.size() < 2 ? List.of() : sets.values().stream().skip(Math.max(0, sets.size() - SETS)).toList();
    }

    private void add(Node picture, String meaning) {
        getChildren().add(Controls.row(4, picture, FactGrid.text(meaning, "small")));
    }
}
