package kraftaudit.audit.screen;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.state.Origin;

/** Rule 7: "up to" is an upper bound and "at least" a lower bound, and the time beside "restarted" is that of a start. */
record StatedTimes(Diagnosis diagnosis, Analysis analysis) {
    private static final Pattern BOUND = Pattern.compile("(offline|below min ISR) for (up to|at least)((?: \\d+ "
        + "(?:ms|s|min|h|d)\\b)+)");
    private static final Pattern RESTART = Pattern.compile("^At (\\S+) (\\S+Z), \\w+ (\\d+) restarted");
    private static final Map<String, Long> UNITS = Map.of("ms", 1L, "s", 1_000L, "min", 60_000L, "h", 3_600_000L, "d",
        86_400_000L);
    /** A new leader fences the brokers that it does not hear within this time. */
    private static final long SESSION_MS = 10_000;
    private static final long ROUNDING_MS = 1_000;

    boolean hasWrongBound() {
        Matcher bound = BOUND.matcher(diagnosis.summary());
        Optional<Incident> incident = diagnosis.findings().stream().flatMap(finding -> finding.assessments().stream())
            .filter(part -> !part.summary().isEmpty() && diagnosis.summary().startsWith(part.summary()))
            .flatMap(part -> part.incident().stream()).findFirst();
        if (!bound.find() || incident.isEmpty()) {
            return false;
        }
        String[] words = bound.group(3).strip().split(" ");
        long stated = IntStream.range(0, words.length / 2).mapToLong(i -> Long.parseLong(words[2 * i]) * UNITS.get(words[2 * i
            + 1])).sum();
        long rounding = Math.max(ROUNDING_MS, UNITS.get(words[1]) / 24);
        List<Episode> outages = incident.get().of(bound.group(1).equals("offline") ? Episode.Type.OFFLINE
            : Episode.Type.BELOW_MIN_ISR);
        if (bound.group(2).equals("at least")) {
            return outages.stream().allMatch(outage -> outage.milliseconds(incident.get().until()) + rounding < stated);
        }
        return outages.stream().anyMatch(outage -> outage.lasts() || longestPossible(outage, incident.get()) > stated + rounding);
    }

    /** An outage that a new leader records can have begun when the last one fell silent. */
    private static long longestPossible(Episode outage, Incident incident) {
        long recorded = outage.began().time();
        long began = incident.of(Episode.Type.NO_QUORUM_LEADER).stream()
            .filter(silence -> recorded - silence.until(incident.until()).timestamp() < SESSION_MS)
            .mapToLong(silence -> silence.began().time()).reduce(recorded, Math::min);
        return recorded - began + outage.milliseconds(incident.until());
    }

    boolean hasWrongRestart() {
        Matcher restart = RESTART.matcher(diagnosis.summary());
        if (!restart.find()) {
            return false;
        }
        long stated = Instant.parse(restart.group(1) + "T" + restart.group(2)).toEpochMilli();
        int node = Integer.parseInt(restart.group(3));
        LongStream registered = Registrations.of(analysis.quorum()).all().stream().filter(one -> one.node() == node)
            .map(one -> new Origin(one.at().offset(), one.at().epoch(), one.at().timestamp(), false))
            .mapToLong(at -> CommonClock.at(analysis, at.timestamp()).of(at));
        LongStream logged = analysis.textLogs().ofNode(node).stream().flatMap(log -> log.processes().stream())
            .flatMapToLong(process -> process.first().utc().stream());
        return LongStream.concat(registered, logged).noneMatch(start -> Math.abs(start - stated) <= ROUNDING_MS);
    }
}
