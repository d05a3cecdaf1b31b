package kraftaudit.audit.facts.words;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.quorum.timing.LateSpell;

/** Turns a {@link LateSpell} into words. Every view takes them from here. */
public final class LateWords {
    private LateWords() {
    }

    /** A sentence on the spell as an outage. */
    public static String outage(LateSpell spell) {
        long from = spell.time().from();
        if (spell.isOngoing()) {
            return "The quorum cannot commit: its leader has waited for " + awaited(spell) + " for at least "
                + Times.lasted(spell.longest()) + ", since " + Times.second(from) + ".";
        }
        return "The quorum committed late from " + Times.second(from) + " to " + Times.second(spell.time().until(), from)
            + ": a write waited for up to " + Times.lasted(spell.longest()) + ".";
    }

    /** Sentences on whom the leader waited for, and on what the files show about them. */
    public static List<String> why(LateSpell spell) {
        List<String> clauses = new ArrayList<>(List.of("controller " + spell.leader() + (spell.isOngoing()
            ? " still leads and writes, but each commit needs " : " kept leading and writing, but each commit needed ")
            + awaited(spell)));
        spell.stuck().forEach((node, sign) -> clauses.add(switch (sign) {
            case TIMED_OUT -> "the fetches of controller " + node + " timed out";
            case FAILED_TO_APPEND -> "controller " + node + " could not append what it fetched";
        }));
        if (!spell.stopped().isEmpty()) {
            clauses.add(Names.nodes("controller", spell.stopped()) + Names.verb(spell.stopped().size(), "is", "are")
                    + " stopped");
        } else if (spell.hadBurst()) {
            clauses.add("the followers were behind after a burst of writes");
        }
        return clauses.stream().map(IncidentWords::sentence).toList();
    }

    /** A clause on what shows it. */
    public static String evidence(LateSpell spell) {
        if (!spell.isOngoing()) {
            return "the leader logged how long each write waited";
        }
        return spell.stuck().isEmpty() && spell.stopped().isEmpty() ? "the leader logged that it completed no event"
            : "too many voters lack the records from offset " + Names.number(spell.offset()) + " on";
    }

    private static String awaited(LateSpell spell) {
        if (spell.followers().isEmpty()) {
            return "its followers";
        }
        return (spell.needed() < spell.followers().size() ? spell.needed() + " of " : "")
            + Names.nodes("controller", spell.followers());
    }
}
