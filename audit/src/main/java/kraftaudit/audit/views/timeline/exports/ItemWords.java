package kraftaudit.audit.views.timeline.exports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.replay.Status;

/** An item of the timeline as a sentence. Its label is made for a bar, beside the name of its lane. */
final class ItemWords {
    private ItemWords() {
    }

    static String sentence(Lane lane, Item item) {
        if (item.fact() instanceof Fact.Found found) {
            String place = item.locator().isEmpty() ? "" : " at " + item.locator().text();
            return capital(item.kind().words()) + ": " + found.message() + ". [" + found.rule() + place + "]";
        } else if (item.kind().isFinding()) {
            String place = item.locator().isEmpty() ? "" : " [at " + item.locator().text() + "]";
            return capital(item.kind().words()) + ": " + item.label() + "." + place;
        } else if (item.kind() == Kind.UNPROVEN && item.status().equals(Optional.of(Status.PROVEN))) {
            return capital(item.label()) + ".";
        } else if (item.kind() == Kind.UNPROVEN) {
            return item.offsetTo() - item.offsetFrom() == 1 ? "The record at offset " + item.offsetFrom()
                    + " is written, but not known to be final."
                : "The records at offsets " + item.offsetFrom() + " to " + (item.offsetTo() - 1)
                        + " are written, but not known to be final.";
        }
        List<String> remarks = new ArrayList<>();
        item.status().map(Names::status).ifPresent(remarks::add);
        lane.subject().onlyOn().ifPresent(copies -> remarks.add("only on " + English.and(copies)));
        String statement = statement(lane, item);
        if (remarks.isEmpty()) {
            return statement + ".";
        }
        String open = statement.endsWith(")") ? statement.substring(0, statement.length() - 1) + "; " : statement + " (";
        return open + String.join("; ", remarks) + ").";
    }

    private static String statement(Lane lane, Item item) {
        return switch (item.fact()) {
            case Fact.Epoch epoch -> epoch.leader().isPresent()
                ? "Controller " + epoch.leader().getAsInt() + " leads epoch " + epoch.epoch()
                : "Epoch " + epoch.epoch() + " has a leader that no copy names";
            case Fact.Voters voters -> voters(lane, item, voters);
            case Fact.None _, Fact.Changing _, Fact.Member _, Fact.Phase _, Fact.Partitions _, Fact.Found _, Fact.Proven _,
                Fact.Undone _ -> byKind(lane, item);
        };
    }

    private static String voters(Lane lane, Item item, Fact.Voters voters) {
        String source = voters.fromZeroCheckpoint() ? " as formatted" : item.status().isEmpty() ? " as configured" : "";
        int index = lane.items().indexOf(item);
        boolean staySame = index > 0 && lane.items().get(index - 1).fact() instanceof Fact.Voters before
            && before.number() == voters.number() && before.fromZeroCheckpoint() == voters.fromZeroCheckpoint();
        return (staySame ? "The voters stay " : "Voters" + source + ": ")
            + String.join(", ", voters.ids().stream().map(String::valueOf).toList());
    }

    private static String byKind(Lane lane, Item item) {
        return switch (item.kind()) {
            case LEVEL, LEADER, CONTROLLER_STATE, INCIDENT, BREAK, CHECK_NOT_APPLICABLE, ONLINE, FENCED,
                STARTING_OR_STOPPING -> capital(lane.row()) + " is " + item.label();
            case DEAD_BRANCH -> "From here on, " + lane.copy() + " diverges from the main branch";
            case SILENCE, FAULT -> capital(item.label());
            default -> capital(lane.subject().is(Subject.Type.CLUSTER) ? item.label()
                : (lane.copy().isEmpty() ? lane.row() : lane.copy()) + ": " + item.label());
        };
    }

    /** Names such as {@code node1} and {@code kraft.version} stay as they are. */
    private static String capital(String words) {
        return words.matches("(?s)[a-z]+( .*)?") ? English.sentences(List.of(words)) : words;
    }
}
