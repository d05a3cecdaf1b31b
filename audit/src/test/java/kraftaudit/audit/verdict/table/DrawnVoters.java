package kraftaudit.audit.verdict.table;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A bar in the lane of the committed voters, as a reader of the SVG finds it: by its place below the time axis.
 *
 * @param from  in milliseconds since 1970. One pixel is left out at each end
 * @param title its tooltip, which begins with the voters
 */
record DrawnVoters(long from, long until, List<Integer> ids, boolean isDotted, String title) {
    private static final Pattern RANGE = Pattern.compile("<desc[^>]*>(\\S+) (\\S+) to (\\S+) (\\S+),");
    private static final Pattern BASE_LINE = Pattern.compile("<line x1=\"([0-9.]+)\" y1=\"[0-9.]+\" x2=\"([0-9.]+)\"");
    private static final Pattern BAR = Pattern.compile(
        "<rect x=\"([0-9.]+)\" y=\"[0-9.]+\" width=\"([0-9.]+)\"[^>]* fill=\"([^\"]+)\"[^>]*><title>(\\{([0-9, ]+)}[^<]*)");
    /** A shorter bar is drawn wider than it is. */
    private static final double LEAST_WIDTH = 3;

    static List<DrawnVoters> in(String svg) {
        MatchResult range = RANGE.matcher(svg).results().findFirst().orElseThrow();
        long begins = Instant.parse(range.group(1) + "T" + range.group(2)).toEpochMilli();
        long ends = Instant.parse(range.group(3) + "T" + range.group(4)).toEpochMilli();
        int start = svg.indexOf("aria-label=\"voters\"");
        String lane = svg.substring(start, svg.indexOf("</g>", start));
        MatchResult axis = BASE_LINE.matcher(lane).results().findFirst().orElseThrow();
        double left = Double.parseDouble(axis.group(1));
        double perPixel = (ends - begins) / (Double.parseDouble(axis.group(2)) - left);

        List<DrawnVoters> bars = new ArrayList<>();
        for (MatchResult bar : BAR.matcher(lane).results().toList()) {
            double x = Double.parseDouble(bar.group(1)) - left;
            double width = Double.parseDouble(bar.group(2));
            if (width > LEAST_WIDTH) {
                bars.add(new DrawnVoters(begins + (long) ((x + 1) * perPixel), begins + (long) ((x + width - 1) * perPixel),
                    Stream.of(bar.group(5).split(", ")).map(Integer::valueOf).toList(), bar.group(3).startsWith("url("),
                    bar.group(4)));
            }
        }
        return bars;
    }

    boolean covers(Instant time) {
        return from <= time.toEpochMilli() && time.toEpochMilli() < until;
    }
}
