package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a collector has put into a month, so that a reader can tell what is missing. Each line begins with its time:
 *
 * <pre>
 * TIME copy NAME REASON FIRST LAST   a copy began; it had the records between these two times
 * TIME file NAME LENGTH              this file will never be shorter
 * TIME gap NODE FIRST LAST           the node no longer had these offsets
 * TIME damage NODE FILE BYTE         Kafka's own file was damaged at this position
 * TIME sealed MONTH HASH             an earlier month was sealed
 * TIME closed                        the collector was retired in this month
 * </pre>
 *
 * @param isLast    whether no later month is expected
 * @param isDamaged whether a line could not be parsed
 */
public record Journal(List<Copy> copies, SortedMap<String, Long> lengths, List<Gap> gaps, List<Damage> damage,
    List<Seal.Link> seals, boolean isLast, boolean isDamaged) {
    static final String FILE = "kraft-audit-journal.txt";

    /** Why a copy began. */
    enum Reason {
        FIRST_RUN, NEW_MONTH, NEW_DISK,
        /** Kafka's log begins after the end of the previous copy. */
        GAP,
        /** Kafka's log does not continue the previous copy, as after a fetched snapshot, a restore or a wipe. */
        LOG_REPLACED,
        /** The previous copy was deleted or sealed. */
        NOT_CONTINUED,
        /** The collector had this copy, and then found it deleted together with its journal. */
        DELETED,
        TRUNCATED, LEADER,
        /** The copy was there already: release 0.3.0 made it, or the collector was killed before it could record it. */
        FOUND;

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** @param reason as text, because a later release may know others */
    record Copy(Instant began, String name, String reason, Instant first, Instant last) {

        boolean is(Reason wanted) {
            return reason.equals(wanted.word());
        }
    }

    /** Offsets that were never collected from a node. Both bounds are inclusive. */
    public record Gap(Instant noticed, String node, long firstOffset, long lastOffset) {
    }

    public record Damage(Instant noticed, String node, String file, long position) {
    }

    /** Empty if the month has no journal. */
    static Journal read(Path month) throws IOException {
        List<Copy> copies = new ArrayList<>();
        SortedMap<String, Long> lengths = new TreeMap<>();
        List<Gap> gaps = new ArrayList<>();
        List<Damage> damage = new ArrayList<>();
        List<Seal.Link> seals = new ArrayList<>();
        boolean isLast = false;
        String text = text(month);
        boolean isDamaged = !text.isEmpty() && !text.endsWith("\n");
        for (String line : text.lines().filter(any -> !any.isBlank()).toList()) {
            String[] words = line.split(" ");
            try {
                switch (words[1]) {
                    case "copy" -> copies.add(new Copy(time(words[0]), Seal.checked(words[2]), words[3], time(words[4]),
                        time(words[5])));
                    case "file" -> lengths.put(Seal.checked(words[2]), Long.parseLong(words[3]));
                    case "gap" -> gaps.add(new Gap(time(words[0]), words[2], Long.parseLong(words[3]), Long.parseLong(words[4])));
                    case "damage" -> damage.add(new Damage(time(words[0]), words[2], words[3], Long.parseLong(words[4])));
                    case "sealed" -> seals.add(new Seal.Link(YearMonth.parse(words[2]), words[3]));
                    case "closed" -> isLast = true;
                    // A later release may record more, but its lines also begin with a time.
                    default -> time(words[0]);
                }
            } catch (DateTimeException | ArithmeticException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
                isDamaged = true;
            }
        }
        return new Journal(copies, lengths, gaps, damage, seals, isLast, isDamaged);
    }

    private static Instant time(String word) {
        return Instant.ofEpochMilli(Instant.parse(word).toEpochMilli());
    }

    static String text(Path month) throws IOException {
        return Seal.textOf(month.resolve(FILE)).orElse("");
    }
}
