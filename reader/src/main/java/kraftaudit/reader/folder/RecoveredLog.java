// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The log of a partition folder as Kafka's recovery after a crash leaves it.
 *
 * @param verifiedFrom     checksums were verified from this offset on. It equals the end where no recovery is due
 * @param lastEpoch        of the last batch that is kept; -1 if none was verified
 * @param kept             the verified offsets that stay
 * @param behindHole       the sound batches that Kafka discards, because damage lies before them
 * @param gaps             offsets that are missing between the end of one segment and the beginning of the next
 * @param torn             those gaps that compaction cannot have left: they follow a broken batch, or the time index has them
 * @param hole             where Kafka cuts the log, if sound batches follow
 * @param openTransactions the first verified offset of each transaction that has no marker
 */
public record RecoveredLog(long verifiedFrom, long end, int lastEpoch, List<Run> kept, List<Run> behindHole, List<Run> gaps,
    List<Run> torn, Optional<Hole> hole, List<Long> openTransactions) {
    public RecoveredLog {
        kept = List.copyOf(kept);
        behindHole = List.copyOf(behindHole);
        gaps = List.copyOf(gaps);
        torn = List.copyOf(torn);
        openTransactions = List.copyOf(openTransactions);
    }

    /** The offsets {@code [from, to)}, with the epoch of their batches or -1. */
    public record Run(int epoch, long from, long to) {
    }

    /** A position in the segment with a base offset. */
    public record Hole(long segment, long position) {
    }

    /** A log that Kafka loads without a recovery. */
    public static RecoveredLog endingAt(long end, int lastEpoch) {
        return new RecoveredLog(end, end, lastEpoch, List.of(), List.of(), List.of(), List.of(), Optional.empty(), List.of());
    }

    /** As the rest of a line in the listing of {@code collect}: three numbers, and then one word for each further fact. */
    public String words() {
        List<String> words = new ArrayList<>(List.of(verifiedFrom + " " + end + " " + lastEpoch));
        kept.forEach(run -> words.add(word("kept", run)));
        behindHole.forEach(run -> words.add(word("behind", run)));
        gaps.forEach(run -> words.add(word("gap", run)));
        torn.forEach(run -> words.add(word("torn", run)));
        hole.ifPresent(found -> words.add("hole:" + found.segment() + ":" + found.position()));
        openTransactions.forEach(offset -> words.add("open:" + offset));
        return String.join(" ", words);
    }

    private static String word(String name, Run run) {
        return name + ":" + run.epoch() + ":" + run.from() + ":" + run.to();
    }

    /**
     * @throws IllegalArgumentException  if a number is malformed
     * @throws IndexOutOfBoundsException if one is missing
     */
    static RecoveredLog of(String line) {
        String[] words = line.split(" ");
        return new RecoveredLog(Long.parseLong(words[0]), Long.parseLong(words[1]), Integer.parseInt(words[2]),
            runs(words, "kept"), runs(words, "behind"), runs(words, "gap"), runs(words, "torn"),
            numbers(words, "hole").map(parts -> new Hole(parts[0], parts[1])).findFirst(),
            numbers(words, "open").map(parts -> parts[0]).toList());
    }

    private static List<Run> runs(String[] words, String name) {
        return numbers(words, name).map(parts -> new Run((int) parts[0], parts[1], parts[2])).toList();
    }

    private static Stream<long[]> numbers(String[] words, String name) {
        return Stream.of(words).filter(word -> word.startsWith(name + ":"))
            .map(word -> Stream.of(word.split(":")).skip(1).mapToLong(Long::parseLong).toArray());
    }
}
