package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import kraftaudit.audit.facts.copies.BeyondCopies;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.watermark.Leader;

/**
 * What these copies do not decide, and what would.
 *
 * @param things such as {@code record 69}; empty if everything is decided
 * @param rules  ids of the rules that could not be decided; if there are any, the last of the things names them
 */
public record Undecided(List<String> things, String reason, List<String> rules) implements Answer {
    public Undecided {
        things = List.copyOf(things);
        rules = List.copyOf(rules);
    }

    static Undecided of(CaptureHistory history, LastChange last, Recovery recovery, Optional<StoppedAnswer> stopped,
        Function<List<Integer>, String> names) {
        List<String> things = new ArrayList<>();
        Optional<Branch> main = history.main().filter(branch -> branch.provenEnd() < branch.held().endOffset());
        main.ifPresent(branch -> {
            long from = branch.provenEnd();
            long to = branch.held().endOffset() - 1;
            things.add(from == to ? "record " + from : "records " + from + " to " + to);
        });
        boolean told = main.isPresent() && last.change().filter(change -> change.offset() >= main.get().provenEnd()).isPresent();
        if (!last.isDecided() && !told) {
            things.add(0, "the last change");
        }
        Optional<Leader> later = BeyondCopies.leader(history, recovery);
        if (things.isEmpty() && later.isPresent()) {
            return new Undecided(List.of("epoch " + later.get().epoch()),
                "a new copy of " + names.apply(List.of(later.get().id())) + " may show what it wrote as the leader", List.of());
        }
        Optional<String> loose = history.main().filter(branch -> !branch.undecidedBeforeGaps().isEmpty())
            .map(QuorumWords::beforeGaps);
        if (things.isEmpty() && loose.isPresent()) {
            return new Undecided(List.of(loose.get()), "a copy that holds the records after them may show what was committed",
                    List.of());
        }
        loose.ifPresent(things::add);
        return new Undecided(things, unused(history).map(why -> "--high-watermark " + why).orElseGet(() ->
            things.isEmpty() ? everything(history)
                : (main.isPresent() ? "nothing proves that the last metadata records were committed; " : "")
                    + wouldDecide(history, recovery, stopped, names)), List.of());
    }

    /** The given high watermark and why it decided nothing; empty if none was given, or it was used. */
    public static Optional<String> unused(CaptureHistory history) {
        boolean used = history.branches().stream().flatMap(branch -> branch.proofs().stream())
            .anyMatch(proof -> proof.kind() == ProofKind.OPERATOR);
        return history.options().highWatermark().filter(given -> !used).map(given -> {
            long last = given.highWatermark() - 1;
            Set<Integer> epochs = new TreeSet<>();
            history.branches().forEach(branch -> branch.held().epochAt(last).ifPresent(epochs::add));
            String why = epochs.isEmpty() ? "no copy holds record " + last
                : given.epoch().isPresent() && !epochs.contains(given.epoch().getAsInt()) ? "record " + last + " is of epoch "
                + English.and(List.copyOf(epochs))
                : given.epoch().isEmpty() && epochs.size() > 1 ? "the copies hold different records " + last + "; add @EPOCH"
                : "it contradicts what is final";
            return given.highWatermark() + (given.epoch().isPresent() ? "@" + given.epoch().getAsInt() : "") + " was not used: "
                + why;
        });
    }

    private static String everything(CaptureHistory history) {
        return history.main().map(branch -> "everything below offset " + branch.provenEnd() + " is final")
            .orElse("there is no log");
    }

    /** Names only what can help: a voter whose copy is here has nothing more to tell. */
    private static String wouldDecide(CaptureHistory history, Recovery recovery, Optional<StoppedAnswer> stopped,
        Function<List<Integer>, String> names) {
        if (stopped.isPresent()) {
            return "if the nodes were stopped when you copied them, add --stopped to "
                + (stopped.get().provenEndThen() >= history.main().get().held().endOffset() ? "settle that" : "learn more");
        }
        if (!recovery.missing().isEmpty()) {
            return (recovery.missing().size() == 1 ? "a copy of " : "copies of ")
                + names.apply(recovery.missing().stream().map(Voter::id).distinct().toList()) + " may settle that";
        }
        if (BeyondCopies.of(history, recovery, ids -> Names.nodes("node", ids)).isPresent()) {
            return "complete copies may settle that";
        }
        Branch main = history.main().get();
        if (main.held().isEmpty() || main.provenEnd() < main.held().startOffset() || !main.held().gaps().isEmpty()) {
            return "part of the log is missing";
        }
        long end = main.held().endOffset();
        int epoch = main.held().lastEpoch().getAsInt();
        return history.options().highWatermark().isPresent() ? "the given high watermark does not reach that far"
            : "if kafka-metadata-quorum showed high watermark " + end + " in epoch " + epoch + ", add --high-watermark " + end
                + "@" + epoch;
    }

    /** This answer, with rules that could not be decided, and with what followed a log that is not complete here. */
    Undecided with(List<String> rules, boolean cut) {
        if (rules.isEmpty() && !cut) {
            return this;
        }
        List<String> all = new ArrayList<>(things);
        if (cut) {
            all.add("later records");
        }
        if (!rules.isEmpty()) {
            all.add(words(rules));
        }
        return new Undecided(all, things.isEmpty() ? cut ? "the copy lacks the end of the metadata log; see F14"
            : "could not be fully checked; --details says why"
            : cut ? reason + "; see F14 for the later records" : reason, rules);
    }

    private static String words(List<String> rules) {
        return (rules.size() == 1 ? "rule " : "rules ") + English.and(rules);
    }

    @Override
    public String question() {
        return "Undecided";
    }

    @Override
    public String answer() {
        return things.isEmpty() ? "nothing" : String.join(", ", things);
    }
}
