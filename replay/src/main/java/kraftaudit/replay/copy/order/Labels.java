package kraftaudit.replay.copy.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads from the folder names of copies which capture they belong to. */
public final class Labels {
    private static final Pattern STAMP = Pattern.compile("(?<!\\d)(20\\d\\d)[-_./]?(0[1-9]|1[0-2])[-_./]?([0-2]\\d|3[01])"
        + "(?:[-T_ ]?([01]\\d|2[0-3])(?:[-:_]?([0-5]\\d)(?:[-:_]?([0-5]\\d))?))?(?!\\d)");
    private static final int DATE_LENGTH = "2026-10-01".length();

    private Labels() {
    }

    /** The last date in a label, with its time if it has one: {@code 2026-10-01T0200}. These sort by time. */
    public static Optional<String> stamp(String label) {
        return STAMP.matcher(label).results().reduce((first, last) -> last).map(found -> found.group(1) + "-" + found.group(2)
            + "-" + found.group(3) + (found.group(4) == null ? ""
                : "T" + found.group(4) + found.group(5) + Objects.toString(found.group(6), "")));
    }

    public static Optional<String> date(String label) {
        return stamp(label).map(stamp -> stamp.substring(0, DATE_LENGTH));
    }

    /** The folders that a label lies in, outermost first, each with its closing slash. */
    static List<String> folders(String label) {
        return IntStream.range(0, label.length()).filter(i -> label.charAt(i) == '/').mapToObj(i -> label.substring(0, i + 1))
            .toList();
    }

    /**
     * Whether two directories of one node were filed in different captures: under different dates, or in different folders of
     * which one also holds other nodes.
     *
     * @param ofOtherNodes the labels of the directories of all other nodes
     */
    public static boolean areOfTwoCaptures(String one, String other, List<String> ofOtherNodes) {
        boolean haveOtherDates = stamp(one).isPresent() && stamp(other).isPresent() && !stamp(one).equals(stamp(other));
        return haveOtherDates || holdsOthers(one, other, ofOtherNodes) || holdsOthers(other, one, ofOtherNodes);
    }

    private static boolean holdsOthers(String label, String apartFrom, List<String> ofOtherNodes) {
        return folders(label).stream().filter(folder -> !apartFrom.startsWith(folder))
            .anyMatch(folder -> ofOtherNodes.stream().anyMatch(node -> node.startsWith(folder)));
    }

    /** For each of several labels, a short text that tells it from the others: its date, or one of its folders. */
    public static List<String> shortened(List<String> labels) {
        List<Function<String, Optional<String>>> forms = new ArrayList<>(List.of(Labels::date, Labels::stamp));
        IntStream.rangeClosed(0, folders(labels.get(0)).size())
            .forEach(depth -> forms.add(label -> Stream.of(label.split("/")).skip(depth).findFirst()));
        return forms.stream().map(form -> labels.stream().flatMap(label -> form.apply(label).stream()).distinct().toList())
            .filter(tags -> tags.size() == labels.size()).findFirst().orElse(labels);
    }
}
