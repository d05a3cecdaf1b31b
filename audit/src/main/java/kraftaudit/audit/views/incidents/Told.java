package kraftaudit.audit.views.incidents;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.IncidentFactSheet;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.Stall;

/** Which entries of the metadata log's own list an incident of the account tells, and what only they can add to its page. */
public record Told(IncidentAccount account) {
    private static final String CHANGED_BEFORE = "Changed before";
    /** The rows of an {@link IncidentFactSheet} that the account has no fact for. */
    private static final Set<String> FURTHER = Set.of("Unclean leader", "Messages", "Out of sync", "Moving", "Re-elected",
        "Discarded", "Clocks", CHANGED_BEFORE, "Text log");

    boolean tells(Incident incident) {
        return new Tells(account).recorded(incident);
    }

    boolean tells(Unrecorded fault) {
        return fault.nodes().isEmpty() ? account.heldUp().stream().anyMatch(spell -> spell.span().lasts())
            : new Tells(account).fault(fault.blame(), fault.nodes(), fault.during(), fault.lasts());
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

    /** The errors that its nodes logged, what people had changed, and the details of elections and voter changes. */
    public List<PostMortem.Field> further(ChosenIncidents chosen, int most) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        BiConsumer<String, String> add = (name, line) -> fields.computeIfAbsent(name, _ -> new ArrayList<>()).add(line);
        for (Incident incident : chosen.incidents().stream().filter(this::tells).toList()) {
            String name = "";
            // The changes before a later entry are those of the first one again.
            boolean hasChanges = fields.containsKey(CHANGED_BEFORE);
            for (List<String> row : Stream.concat(IncidentFactSheet.of(incident, chosen.analysis(), most).stream(),
                StatedCause.facts(incident, most).stream()).toList()) {
                name = row.getFirst().isEmpty() ? name : row.getFirst();
                if (FURTHER.contains(name) && !(hasChanges && name.equals(CHANGED_BEFORE))) {
                    add.accept(name, row.get(1));
                }
            }
            chosen.lostMajorities().getOrDefault(incident, List.of()).forEach(sentence -> add.accept("The quorum", sentence));
        }
        chosen.stallsByThemselves().stream().filter(this::tells).forEach(stall -> {
            add.accept("The quorum", StallWords.why(stall));
            add.accept("Evidence", StallWords.evidence(stall));
        });
        chosen.late().stream().filter(this::tells).forEach(spell -> {
            add.accept("The quorum", LateWords.outage(spell));
            add.accept("Evidence", LateWords.evidence(spell));
        });
        return fields.entrySet().stream()
            .map(field -> new PostMortem.Field(field.getKey(), field.getValue().stream().distinct().limit(most + 1L).toList()))
            .toList();
    }
}
