package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.IncidentFactSheet;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;

/** Which entries of the metadata log's own list an incident of the account tells, and what only they can add to its page. */
public record Told(IncidentAccount account) {
    /** Changes are no proof of a cause, so a page has room only for the most closely related. */
    private static final int CHANGES = 3;
    /** In partitions. */
    private static final int LARGE_TOPIC = 100;
    /** The rows of an {@link IncidentFactSheet} that the account has no fact for. */
    private static final Set<String> FURTHER = Set.of("Unclean leader", "Messages", "Out of sync", "Moving", "Re-elected",
        "Discarded", "Clocks");

    boolean tells(Incident incident) {
        return new Tells(account).recorded(incident);
    }

    /** The entries that it tells, the worst first. */
    List<Incident> incidents(ChosenIncidents chosen) {
        return chosen.byTime().near(account.time()).filter(this::tells).toList();
    }

    boolean tells(Unrecorded fault) {
        return fault.nodes().isEmpty() ? account.heldUp().stream().anyMatch(spell -> spell.span().lasts())
            : new Tells(account).fault(fault.nodes(), fault.during(), fault.lasts());
    }

    boolean tells(Stall stall) {
        return new Tells(account).delay(StallOutages.during(stall));
    }

    boolean tells(LateSpell spell) {
        return new Tells(account).delay(StallOutages.during(spell));
    }

    boolean tells(Discard lost) {
        return account.losses().stream()
            .anyMatch(loss -> loss.partitions().isEmpty() && loss.first().equals(OptionalLong.of(lost.offset())));
    }

    /** A new topic can use up a disk or the memory, and a large one can overload a node. A small one explains no other fault. */
    private boolean mayMatter(Change change, Analysis analysis) {
        boolean isSmallTopic = change.entity().kind() == Kind.TOPIC && change.action() == Action.CREATED
            && analysis.end().flatMap(end -> end.topic(change.entity().name()))
                .filter(topic -> topic.partitionCount() < LARGE_TOPIC).isPresent();
        return !isSmallTopic || account.triggers().isEmpty() || new Tells(account).hasStatedReason();
    }

    /** The errors that its nodes logged, what people had changed, and the details of elections and voter changes. */
    public List<PostMortem.Field> further(ChosenIncidents chosen, int most) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        BiConsumer<String, String> add = (name, line) -> fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(line);
        for (Incident incident : incidents(chosen)) {
            if (incident.type() == Incident.Type.LOST_CHANGES && account.lostChanges().isEmpty()) {
                add.accept("Lost change", IncidentWords.sentence(IncidentWords.summary(incident)));
            }
            IncidentFactSheet.fields(IncidentFactSheet.of(incident, chosen.analysis(), most)).stream()
                .filter(field -> FURTHER.contains(field.name()))
                .forEach(field -> field.lines().forEach(line -> add.accept(field.name(), line)));
        }
        IncidentFactSheet.fields(StatedCause.errors(incidents(chosen), most))
            .forEach(field -> field.lines().forEach(line -> add.accept(field.name(), line)));
        incidents(chosen).stream().flatMap(incident -> chosen.lostMajorities().getOrDefault(incident, List.of()).stream())
            .forEach(sentence -> add.accept("The quorum", sentence));
        chosen.unrecordedByTime().near(account.time()).filter(this::tells)
            .filter(fault -> fault.nodes().isEmpty() || !Tells.isOnlyState(fault.blame()) || new Tells(account).hasStatedReason())
            .forEach(fault -> add.accept(fault.nodes().isEmpty() ? "The quorum" : "Also", IncidentWords.sentence(fault.event())));
        // The changes before a later entry are those of the first one again.
        long began = SpanWords.listed(account.span().from());
        incidents(chosen).stream()
            .map(incident -> IncidentFactSheet.changedBefore(incident, change -> mayMatter(change, chosen.analysis()), began,
                chosen.analysis(), CHANGES))
            .filter(changes -> !changes.isEmpty()).findFirst().ifPresent(changes -> fields.put("Changed before", changes));
        chosen.stallsByThemselves().stream().filter(this::tells).forEach(stall -> {
            add.accept("The quorum", StallWords.why(stall));
            add.accept("Evidence", StallWords.evidence(stall));
        });
        chosen.late().stream().filter(this::tells).forEach(spell -> {
            add.accept("The quorum", LateWords.outage(spell));
            add.accept("The quorum", LateWords.why(spell).getFirst());
            add.accept("Evidence", LateWords.evidence(spell));
        });
        return fields.entrySet().stream()
            .map(field -> new PostMortem.Field(field.getKey(), field.getValue().stream().distinct().limit(most + 1L).toList()))
            .toList();
    }
}
