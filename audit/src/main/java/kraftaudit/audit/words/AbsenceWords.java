package kraftaudit.audit.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.CauseKind;

/** Why nodes were away. Clauses have no full stop. */
final class AbsenceWords {
    private AbsenceWords() {
    }

    /** Whether there is more to say about it than the records of the metadata log do. */
    static boolean isExplained(Absence absence) {
        return predicate(absence).isPresent();
    }

    /** A clause for each cause, in the order in which they first occur. */
    static List<String> clauses(List<Absence> absences) {
        Map<String, List<Absence>> alike = new LinkedHashMap<>();
        absences.forEach(absence -> predicate(absence)
            .ifPresent(words -> alike.computeIfAbsent(words, key -> new ArrayList<>()).add(absence)));
        return alike.entrySet().stream().map(same -> clause(same.getValue(), same.getKey())).toList();
    }

    private static String clause(List<Absence> same, String predicate) {
        List<Integer> ids = same.stream().map(Absence::node).distinct().sorted().toList();
        String verb = ids.size() == 1 ? predicate : predicate.replace("was ", "were ").replace("while it led", "while they led");
        return Names.nodes("node", ids) + " " + verb;
    }

    private static Optional<String> predicate(Absence absence) {
        if (absence.cause() == CauseKind.KILLED) {
            return Optional.of("was killed");
        }
        if (absence.ending().filter(Ending::isFailure).isPresent()) {
            return Optional.of("halted");
        }
        if (!absence.isStall()) {
            return Optional.empty();
        }
        String led = absence.lostTerm().isPresent() ? " while it led the quorum" : "";
        OptionalLong frozen = absence.frozenFor();
        String length = frozen.isPresent() ? " for " + TimeWords.lasted(frozen.getAsLong()) : "";
        return switch (absence.cause()) {
            case FROZEN -> Optional.of("froze" + length + led);
            case CUT_OFF -> Optional.of("was cut off from the controllers");
            case OUT_OF_MEMORY -> Optional.of("ran out of memory and stalled" + led);
            default -> Optional.of("froze or was cut off" + led).filter(any -> !led.isEmpty());
        };
    }
}
