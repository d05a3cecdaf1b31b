package kraftaudit.audit.figures;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.stalls.StallWords;
import kraftaudit.audit.watermarks.Stall;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.cluster.LogLine;

/**
 * The time for which a voter change waited for a majority of the new voters. Times are in milliseconds since 1970.
 *
 * @param offset of its record
 * @param until  it cannot have taken effect earlier; empty if the files do not show that the wait ended
 * @param stall  empty if its own leader committed it in the end
 * @param late   the voters that completed the majority
 */
public record Delay(long offset, long written, OptionalLong until, Optional<Stall> stall, List<Late> late) {
    /** The first line of a voter about the record. */
    public record Late(int node, long time, LogLine line) {
    }

    /** Such as {@code waited 7 s}. */
    String briefly() {
        return until.isPresent() ? "waited " + TimeWords.lasted(until.getAsLong() - written) : "stalled";
    }

    /** A clause. */
    String why() {
        Optional<Stall> named = stall.filter(its -> !its.waitsFor().isEmpty());
        if (named.isPresent()) {
            return "it waited for " + StallWords.awaited(named.get());
        }
        return late.isEmpty() ? "no majority of the new voters had it"
            : "it had no majority until " + Names.nodes("controller", late.stream().map(Late::node).toList()) + " got it";
    }

    /** Sentences that cite the lines; empty if there is none. */
    public String evidence() {
        return Stream.concat(stall.map(StallWords::sentences).stream(), late.stream().map(voter -> "Controller " + voter.node()
            + " only logged the record at " + TimeWords.second(voter.time(), written) + " (" + voter.line() + ")."))
            .collect(Collectors.joining(" "));
    }
}
