package kraftaudit.audit.output.casefile;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/** One incident on a time axis of its own, as SVG: partitions in trouble, nodes that were down, and what changed before. */
final class IncidentChart {
    private static final int WIDTH = 1000;
    private static final int LEFT = 170;
    private static final int RIGHT = WIDTH - 50;
    private static final int AREA = 46;
    private static final int ROW = 20;
    private static final int MOST_ROWS = 8;
    private static final int MOST_TICKS = 7;
    private static final long[] TICK_SECONDS = {1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 43_200, 86_400};
    private static final String RED = "#a4132a";
    private static final String ORANGE = "#d9822b";
    private static final String GREY = "#57606a";

    private final Incident incident;
    private final long logEnd;
    private final long from;
    private final long to;
    private final StringBuilder body = new StringBuilder();
    private int y = 4;

    IncidentChart(Incident incident, Origin logEnd) {
        this.incident = incident;
        this.logEnd = logEnd.timestamp();
        long begin = incident.began();
        long length = Math.max(10_000, incident.lasted());
        // A change long before would squeeze the incident itself.
        long first = incident.before().stream().limit(1).mapToLong(change -> change.at().timestamp())
            .filter(time -> begin - time <= 2 * length).reduce(begin, Math::min);
        this.from = first - length / 15;
        this.to = begin + length + length / 15;
    }

    String svg() {
        changes();
        bars();
        List<Health.Count> course = incident.course();
        area("offline", course, Health.Count::offline, RED);
        area("below min ISR", course, Health.Count::belowMinIsr, ORANGE);
        axis();
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" viewBox=\"0 0 " + WIDTH + " " + y
            + "\" font-size=\"13\" aria-label=\""
            + HtmlPage.escaped(IncidentWords.summary(incident)) + "\">\n" + body + "</svg>\n";
    }

    private long x(long time) {
        return LEFT + Math.round((RIGHT - LEFT) * Math.clamp((time - from) / (double) (to - from), 0, 1));
    }

    private void text(long x, int baseline, String anchor, String words) {
        body.append("<text x=\"").append(x).append("\" y=\"").append(baseline).append("\" text-anchor=\"").append(anchor)
            .append("\">")
            .append(HtmlPage.escaped(words)).append("</text>\n");
    }

    private void path(CharSequence steps, String fill, String stroke) {
        body.append("<path d=\"").append(steps).append("\" fill=\"").append(fill).append("\" stroke=\"").append(stroke)
            .append("\"/>\n");
    }

    private void changes() {
        long[] places = incident.before().stream().mapToLong(change -> change.at().timestamp()).filter(time -> time >= from)
            .map(this::x).distinct().toArray();
        if (places.length > 0) {
            text(LEFT - 10, y + 13, "end", "changes before");
            for (long x : places) {
                path("M" + x + " " + (y + 2) + "l6 7l-6 7l-6 -7z", "#0b4f8a", "none");
            }
            y += ROW;
        }
    }

    private void bars() {
        record Noticed(int node, Origin at) {
        }

        // A node is away some time before the metadata log records that.
        Map<Noticed, Long> onsets = new HashMap<>();
        incident.absences().forEach(away -> onsets.putIfAbsent(new Noticed(away.node(), away.notice().at()), away.from()));
        Map<String, Set<String>> rows = new LinkedHashMap<>();
        for (Episode episode : incident.episodes()) {
            if (!episode.isOutage() && episode.type() != Episode.Type.LAST_LEADER_RETURNED) {
                String name = rows.size() < MOST_ROWS || rows.containsKey(name(episode)) ? name(episode) : "others";
                long left = x(onsets.getOrDefault(new Noticed(episode.node(), episode.from()), episode.began().time()));
                long width = Math.max(3, x(episode.until(incident.until()).timestamp()) - left);
                rows.computeIfAbsent(name, key -> new LinkedHashSet<>()).add("m" + left + " 3h" + width + "v12h-" + width + "z");
            }
        }
        rows.forEach((name, bars) -> {
            text(LEFT - 10, y + 13, "end", name);
            path(bars.stream().map(bar -> "M0 " + y + bar).collect(Collectors.joining()), GREY, "none");
            y += ROW;
        });
    }

    private static String name(Episode episode) {
        return switch (episode.type()) {
            case BROKER_DOWN -> "broker " + episode.node() + " down";
            case DIRECTORY_FAILED -> "directory of " + episode.node();
            case OUT_OF_SYNC -> episode.node() + " out of sync";
            case VOTER_DOWN, VOTER_ENDS_EARLY -> "not on voter " + episode.node();
            default -> episode.type().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    private void area(String name, List<Health.Count> course, ToIntFunction<Health.Count> count, String colour) {
        int most = course.stream().mapToInt(count).max().orElse(0);
        if (most == 0) {
            return;
        }
        y += AREA + 6;
        StringBuilder steps = new StringBuilder("M" + LEFT + " " + y);
        for (Health.Count now : course) {
            steps.append('H').append(x(now.from().timestamp())).append('V')
                .append(y - (int) Math.ceil((double) AREA * count.applyAsInt(now) / most));
        }
        path(steps.append('H').append(x(incident.until().timestamp())).append('V').append(y).append('z'), colour, colour);
        text(LEFT - 10, y - 24, "end", name);
        text(LEFT - 10, y - 8, "end", "at most " + Names.number(most));
    }

    private void axis() {
        y += 6;
        long days = (to - from) / 86_400_000 / MOST_TICKS + 1;
        long step = 1000 * LongStream.of(TICK_SECONDS).filter(seconds -> (to - from) / 1000 / seconds < MOST_TICKS).findFirst()
            .orElse(days * 86_400);
        path("M" + LEFT + " " + y + "H" + RIGHT, "none", GREY);
        String day = "";
        for (long tick = (from / step + 1) * step; tick <= to; tick += step) {
            String[] time = Times.second(tick).split(" ");
            path("M" + x(tick) + " " + y + "v5", "none", GREY);
            text(x(tick), y + 18, "middle", time[1]);
            if (!time[0].equals(day)) {
                day = time[0];
                text(x(tick), y + 33, "middle", day);
            }
        }
        if (incident.lasts()) {
            path("M" + x(logEnd) + " 0V" + y, "none", "#1a1a1a");
            text(x(logEnd) + 4, 16, "start", "log ends");
        }
        y += 38;
    }
}
