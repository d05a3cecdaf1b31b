package kraftaudit.audit.answers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.English;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;

/**
 * What became of the last change of the voters on any branch.
 *
 * @param answer what it changes, such as {@code adds 4}
 * @param change the change; empty if no record changed the voters
 */
public record LastChange(String answer, Optional<Transition> change, String reason) implements Answer {
    public static LastChange of(CaptureHistory history) {
        Optional<Transition> last = Transitions.of(history).stream().filter(LastChange::changesVoters)
            .max(Comparator.comparingInt((Transition t) -> t.appended().epoch()).thenComparingLong(Transition::offset));
        return last.map(change -> new LastChange(what(change), last, reason(change)))
            .orElseGet(() -> ofSettings(history));
    }

    private static boolean changesVoters(Transition transition) {
        return transition.change() instanceof Transition.Voters voters
            && (!voters.fixed().isEmpty() || voters.difference().filter(difference -> !difference.isEmpty()).isPresent());
    }

    /** The voters of a static quorum change without a record of their own. */
    private static LastChange ofSettings(CaptureHistory history) {
        List<VoterSpan> spans = history.main().stream().flatMap(main -> main.spans().stream())
            .filter(span -> span.source() == VoterSource.STATIC && span.voters().isPresent()).toList();
        for (int i = spans.size() - 1; i > 0; i--) {
            VoterDifference difference = VoterDifference.between(spans.get(i - 1).voters().orElseThrow(),
                spans.get(i).voters().orElseThrow());
            if (!difference.isEmpty()) {
                return new LastChange(difference.text(), Optional.empty(),
                    "controller.quorum.voters was changed before offset " + (spans.get(i).from() - 1));
            }
        }
        return new LastChange("none", Optional.empty(), "these copies show no voter change");
    }

    private static String reason(Transition change) {
        String at = (change.appended().kind() == Cause.Kind.CHECKPOINT ? "at or before offset " : "at offset ")
            + change.offset() + When.text(", ", change.appended().timestamp());
        return switch (change.status()) {
            case PROVEN -> "committed; written " + at;
            case LOST -> "LOST at offset " + change.offset() + "; still on " + English.and(change.holders())
                + ", until a restart truncates it";
            case UNPROVEN -> "UNPROVEN " + at + "; nothing here shows that it was committed";
        };
    }

    /** What a change of the voters does, in a few words; empty for a record that changes nothing, and for kraft.version. */
    static String what(Transition transition) {
        return what(transition, "updates ", English::and);
    }

    /**
     * @param updates the words before the voters that stay but change
     * @param names   says what to call some voters
     */
    static String what(Transition transition, String updates, Function<List<Integer>, String> names) {
        if (!(transition.change() instanceof Transition.Voters voters)) {
            return "";
        }
        if (!voters.fixed().isEmpty()) {
            return "static to dynamic";
        }
        return voters.difference().filter(difference -> !voters.formatted() || !difference.isEmpty())
            .map(difference -> what(difference, updates, names)).orElse("");
    }

    private static String what(VoterDifference difference, String updates, Function<List<Integer>, String> names) {
        List<String> parts = new ArrayList<>();
        part(parts, names, "adds ", difference.added());
        part(parts, names, "removes ", difference.removed());
        part(parts, names, "replaces the disk of ", difference.replaced().stream().map(VoterDifference.Change::after).toList());
        List<Voter> updated = new ArrayList<>(difference.endpoints().stream().map(VoterDifference.Change::after).toList());
        difference.ranges().stream().map(VoterDifference.Change::after).filter(voter -> !updated.contains(voter))
            .forEach(updated::add);
        part(parts, names, updates, updated);
        return String.join(", ", parts);
    }

    private static void part(List<String> parts, Function<List<Integer>, String> names, String what, List<Voter> voters) {
        if (!voters.isEmpty()) {
            parts.add(what + names.apply(voters.stream().map(Voter::id).toList()));
        }
    }

    /** A whole sentence about a change that was lost. */
    public static String lost(CaptureHistory history, Transition change) {
        return VoterChangeWords.lost(history, change);
    }

    /** The same sentence with a given reason, which is a clause. */
    public static String lostBecause(Transition change, String reason) {
        return VoterChangeWords.subject(change) + " was lost: " + reason + ".";
    }

    /** Whether it is known that the change was committed or lost. */
    public boolean isDecided() {
        return change.map(c -> c.status() != Status.UNPROVEN).orElse(true);
    }

    @Override
    public String question() {
        return "Last change";
    }
}
