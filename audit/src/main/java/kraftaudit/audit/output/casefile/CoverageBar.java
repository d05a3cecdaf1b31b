package kraftaudit.audit.output.casefile;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;

/** The whole period of a report as one bar. The timeline can only show the part that was copied. */
final class CoverageBar {

    private static final int WIDTH = 1000;
    /** So that neither a short gap nor a short capture disappears. */
    private static final long NARROWEST = 2;

    private CoverageBar() {
    }

    /** Empty if everything is covered, or if the times are unknown. */
    static Optional<String> svg(HistoryCoverage coverage) {
        if (coverage.isComplete() || coverage.from() < 0 || coverage.until() <= coverage.from()) {
            return Optional.empty();
        }
        StringBuilder svg = new StringBuilder("<svg class=\"coverage\" role=\"img\" viewBox=\"0 0 1000 34\" font-size=\"13\">");
        List<QuorumRow> backToFront = coverage.rows().stream().filter(row -> row.from() >= 0 && row.until() >= row.from())
            .sorted(Comparator.comparing((QuorumRow row) -> row.facts().isEmpty() && width(row, coverage) == NARROWEST)
                .thenComparing(row -> row.facts().isPresent())).toList();
        for (QuorumRow row : backToFront) {
            svg.append("<rect x=\"" + Math.min(WIDTH - NARROWEST, place(row.from(), coverage)) + "\" width=\""
                + width(row, coverage) + "\" height=\"14\" fill=\"" + (row.facts().isPresent() ? "#1f4e79" : "#f3d08a") + "\"/>");
        }
        return Optional.of(svg + label(0, "start", Times.second(coverage.from()))
            + label(WIDTH / 2, "middle", "The period: dark where it is covered, and light where it is not")
            + label(WIDTH, "end", Times.second(coverage.inclusive(coverage.until()))) + "</svg>");
    }

    private static long place(long time, HistoryCoverage coverage) {
        return Math.round((double) WIDTH * (time - coverage.from()) / (coverage.until() - coverage.from()));
    }

    private static long width(QuorumRow row, HistoryCoverage coverage) {
        return Math.max(NARROWEST, place(row.until(), coverage) - place(row.from(), coverage));
    }

    private static String label(int x, String anchor, String text) {
        return "<text x=\"" + x + "\" y=\"29\" text-anchor=\"" + anchor + "\">" + text + "</text>";
    }
}
