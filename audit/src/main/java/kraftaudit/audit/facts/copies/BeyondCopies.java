package kraftaudit.audit.facts.copies;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.quorum.watermark.LaterRecords;
import kraftaudit.replay.quorum.watermark.Leader;

/** Signs that the log went on after the end of every copy. Then no answer about its end is the last word. */
public final class BeyondCopies {
    private BeyondCopies() {
    }

    /** The same without the signs that a copy is cut short: only those of a leader whose records no copy has. */
    public static Optional<String> laterEpoch(CaptureHistory history, Recovery recovery) {
        return epoch(history).or(() -> led(history, recovery, ids -> Names.nodes("node", ids)));
    }

    /** @param names says what to call some nodes */
    public static Optional<String> of(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names) {
        return epoch(history).or(() -> records(history, recovery)).or(() -> led(history, recovery, names));
    }

    private static Optional<String> led(CaptureHistory history, Recovery recovery, Function<List<Integer>, String> names) {
        return leader(history, recovery).map(leader -> names.apply(List.of(leader.id())) + " led epoch " + leader.epoch()
            + ", but the files contain no record of that epoch");
    }

    /** The last leader, if only quorum-state remembers it and it may have committed records. */
    public static Optional<Leader> leader(CaptureHistory history, Recovery recovery) {
        return LaterRecords.leader(history, recovery.lastProven().flatMap(VoterSpan::voters));
    }

    /** Nodes that entered an epoch of which no copy has a record: the committed log may leave these copies there. */
    private static Optional<String> epoch(CaptureHistory history) {
        return LaterRecords.enteredEpochs(history).entrySet().stream().findFirst().map(entry -> "leader-epoch-checkpoint in "
            + English.and(entry.getValue()) + " shows that epoch " + entry.getKey().epoch() + " began at offset "
            + entry.getKey().startOffset() + ", but the files contain no record of that epoch");
    }

    private static Optional<String> records(CaptureHistory history, Recovery recovery) {
        return LaterRecords.cutCopy(history, recovery.best().map(Recovery.Ranked::endOffset).orElse(0L))
            .map(copy -> "the copy of " + copy.id().name() + " is cut short, and its disk may hold more");
    }
}
