package kraftaudit.history;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.Agenda.MINUTE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.production.Agenda;
import kraftaudit.production.Mishap;
import kraftaudit.production.Production;
import kraftaudit.production.Replication;
import kraftaudit.production.Week;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Incident;

/** A small week of routine with seeded incidents among it. The worst that was planted has to come first. */
final class PlantedWeek {
    private PlantedWeek() {
    }

    /** @param planted whether there is more than routine */
    static void judge(int seed, boolean planted, Path parent) throws Exception {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Mishap worst = Mishap.values()[seed % Mishap.values().length];
        // After the two rolling restarts, in any order, but what lasts comes last.
        List<Mishap> mishaps = new ArrayList<>(Stream.of(Mishap.values()).filter(one -> planted
            && (one == worst || one.compareTo(worst) > 0 && random.nextBoolean())).toList());
        Collections.shuffle(mishaps, random);
        mishaps.sort(Comparator.comparing(one -> one.compareTo(Mishap.NEVER_IN_SYNC) >= 0));
        long first = Agenda.START + 3 * DAY + random.nextLong(DAY);
        Path folder = parent.resolve("week");
        Production.write(folder, Production.settings("small", "seed=" + seed, "elr=" + random.nextInt(2)), week -> {
            mishaps.forEach(one -> one.plant(week, first + mishaps.indexOf(one) * 5 * HOUR));
            week.agenda.at(Agenda.START + DAY + 5 * HOUR, () -> grow(week));
        });
        try (KraftAudit capture = KraftAudit.read(random.nextBoolean() ? folder : folder.resolve("controller-1"))) {
            List<Incident> found = capture.incidents(capture.clusters().get(0)).stream().filter(one -> !one.planned()).toList();
            boolean lagged = found.stream().anyMatch(PlantedWeek::isLagDuringRestart);
            found = found.stream().filter(one -> !isLagDuringRestart(one)).toList();
            assertEquals(mishaps.stream().sorted().map(one -> one.kind + " in slot " + mishaps.indexOf(one)).toList(),
                found.stream().map(one -> one.type() + " in slot " + (one.from().timestamp() - first) / (5 * HOUR)).toList(),
                "seed " + seed);
            String headline = capture.answers().headline();
            // Until a follower that lags is dropped from the ISR, writes with acks=all wait for it.
            boolean isQuiet = headline.startsWith("No") || headline.startsWith("The audit needs files from")
                || headline.matches("Between [^,]*, broker [0-9]+ froze or could not replicate with .*");
            assertEquals(planted || lagged, !isQuiet, headline);
        }
    }

    /** A follower lags for up to 22 seconds now and then. If a restart meets that, partitions are truly below min ISR. */
    static boolean isLagDuringRestart(Incident incident) {
        return incident.type() == Incident.Type.BELOW_MIN_ISR && incident.milliseconds() <= 22_000
            && incident.episodes().get(0).trigger().type() == Cause.Type.CONTROLLED_SHUTDOWN;
    }

    /** More routine: a broker joins, and partitions move to it. */
    private static void grow(Week week) {
        week.nodes.addBroker();
        int added = week.nodes.brokers.get(week.nodes.brokers.size() - 1);
        List<Replication.Partition> moved = Mishap.partitions(week, "__consumer_offsets").subList(0, 10);
        moved.forEach(partition -> week.replication.reassign(partition, week.replication.state(partition).replicas[0], added));
        week.agenda.after(40 * MINUTE, () -> week.replication.joinIsr(added, moved));
    }
}
