package kraftaudit.production;

import static kraftaudit.production.Agenda.DAY;
import static kraftaudit.production.Agenda.HOUR;
import static kraftaudit.production.Agenda.MINUTE;
import static kraftaudit.production.Agenda.SECOND;
import static kraftaudit.production.SharedLog.MIB;
import static kraftaudit.production.SharedLog.record;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import tools.jackson.databind.ObjectMapper;

/**
 * Writes the metadata log directories of a {@link Week}, as they are when copied from running nodes (without index files), and
 * FOLDER.truth.json with what happened. The same arguments give the same bytes.
 *
 * <pre>Production FOLDER usual|large|small [NAME=NUMBER...]</pre>
 *
 * <p>The names are those in {@link #settings}. A week of NoOps nearly fills Kafka's 100 MiB, so a node keeps a segment of up to
 * seven days but only its newest checkpoints. {@code keepFirst=1} adds a checkpoint at the start of the log, as a control.
 * {@code wideTopic=N} adds one topic with that many partitions.
 */
public final class Production {
    private static final long FIRST_OFFSET = 34_211_907;

    private final Path folder;
    private final Path logFile;
    private final Map<String, Integer> settings;
    private final Agenda agenda;
    private final SharedLog log;
    private final DirectoryWriter writer;
    private final Week week;
    private final Map<Integer, Retention> copied = new TreeMap<>();

    private Production(Path folder, Map<String, Integer> settings) throws IOException {
        this.folder = Files.createDirectory(folder);
        this.logFile = folder.resolve("whole-log.tmp");
        this.settings = settings;
        this.agenda = new Agenda(settings.get("seed"));
        this.log = new SharedLog(agenda, FIRST_OFFSET - 2_000_000);
        this.writer = new DirectoryWriter(agenda.uuid(), log, new Replication(log, settings.get("elr") == 1));
        this.week = new Week(agenda, log, writer.replication(), settings);
    }

    public static void main(String... args) throws IOException {
        if (args.length < 2) {
            throw new IllegalArgumentException("usage: Production FOLDER usual|large|small [NAME=NUMBER...]");
        }
        write(Path.of(args[0]), settings(args[1], Arrays.copyOfRange(args, 2, args.length)), Week::planOutage);
    }

    /** @param changes each {@code NAME=NUMBER} */
    public static Map<String, Integer> settings(String size, String... changes) {
        Map<String, Integer> settings = new TreeMap<>(Map.of("seed", 1, "acls", 5_000, "users", 500, "hours", 165, "retentionMiB",
            100, "keepFirst", 0, "elr", 1, "noOpMs", 500, "wideTopic", 0));
        settings.putAll(switch (size) {
            case "usual" -> Map.of("brokers", 12, "topics", 2_000, "partitions", 20_000);
            case "large" -> Map.of("brokers", 120, "topics", 20_000, "partitions", 200_000);
            case "small" -> Map.of("brokers", 12, "topics", 40, "partitions", 160, "acls", 30, "users", 5, "retentionMiB", 0,
                "noOpMs", 60_000);
            default -> throw new IllegalArgumentException("expected usual, large or small, got " + size);
        });
        for (String change : changes) {
            String[] pair = change.split("=");
            if (pair.length != 2 || settings.replace(pair[0], Integer.valueOf(pair[1])) == null) {
                throw new IllegalArgumentException(change + " sets none of " + settings.keySet());
            }
        }
        if (settings.get("brokers") < 12 || settings.get("topics") < 20) {
            throw new IllegalArgumentException("at least 12 brokers and 20 topics are needed");
        }
        return settings;
    }

    /** @param story plans what happens besides the routine */
    public static void write(Path folder, Map<String, Integer> settings, Consumer<Week> story) throws IOException {
        Production production = new Production(folder, settings);
        production.run(story, production::planCopies);
    }

    /** Copies some nodes at each of several times, into a folder named after the day, and hands that folder over. */
    public static void writeSeries(Path folder, Map<String, Integer> settings, Consumer<Week> story, List<Integer> nodes,
        List<Long> times, Consumer<Path> taken) throws IOException {
        Production production = new Production(folder, settings);
        production.run(story, out -> {
            nodes.forEach(production::follow);
            times.forEach(time -> production.agenda.at(time, () -> {
                Path day = folder.resolve(LocalDate.ofInstant(Instant.ofEpochMilli(time), ZoneOffset.UTC).toString());
                nodes.forEach(id -> production.copy(id, day, out));
                taken.accept(day);
            }));
            production.agenda.at(Collections.max(times), production.copied::clear);
        });
    }

    /**
     * Brings one directory for each controller up to date at the given times and after each roll, and then calls a collector.
     * Looks in between would add the same bytes in smaller pieces.
     */
    static void runLive(Path folder, Map<String, Integer> settings, Consumer<Week> story, List<Long> times,
        Consumer<Instant> look) throws IOException {
        Production production = new Production(folder, settings);
        production.run(story, out -> {
            SharedLog.CONTROLLERS.forEach(production::follow);
            times.forEach(time -> production.agenda.at(time, () -> production.update(out, look)));
            production.agenda.repeat(() -> MINUTE / 2, () -> {
                if (production.copied.values().stream().anyMatch(Retention::rolledSinceUpdate)) {
                    production.update(out, look);
                }
            });
            production.agenda.at(Collections.max(times), production.copied::clear);
        });
    }

    private void update(OutputStream out, Consumer<Instant> look) {
        try (FileChannel whole = FileChannel.open(logFile)) {
            out.flush();
            for (Map.Entry<Integer, Retention> node : copied.entrySet()) {
                node.getValue().update(node.getKey(), folder, whole, writer);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        look.accept(Instant.ofEpochMilli(agenda.now()));
    }

    private void run(Consumer<Week> story, Consumer<OutputStream> copies) throws IOException {
        week.buildPast();
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(logFile), 1 << 20)) {
            log.keepFrom(FIRST_OFFSET, batch -> store(batch, out));
            // Retention takes every checkpoint to be of this size.
            Path probe = writer.checkpoint(log.moment(), folder);
            long checkpointBytes = Files.size(probe);
            Files.delete(probe);
            copies.accept(out);
            agenda.repeat(() -> settings.get("noOpMs"), () -> log.append(record(new NoOpRecord(), 0)));
            agenda.repeat(() -> MINUTE, () -> copied.values().forEach(node -> node.clean(agenda.now(),
                settings.get("retentionMiB") * MIB, checkpointBytes)));
            week.planRoutine();
            story.accept(week);
            while (!copied.isEmpty()) {
                agenda.step();
            }
        }
        Files.delete(logFile);
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(Path.of(folder + ".truth.json").toFile(), week.truth());
    }

    private void planCopies(OutputStream out) {
        long time = Agenda.START + settings.get("hours") * HOUR;
        for (int id : List.of(1, 2, 3, 101, 104, 111)) {
            follow(id);
            time += 7 * SECOND;
            agenda.at(time, () -> {
                copy(id, folder, out);
                copied.remove(id);
            });
        }
    }

    /** The founding nodes roll their segments together; two brokers joined later and roll on other days. */
    private void follow(int id) {
        long roll = Map.of(104, 50 * HOUR, 111, 121 * HOUR).getOrDefault(id, 7 * DAY);
        copied.put(id, new Retention(log.moment(), agenda.now() + roll, agenda.now() - agenda.random.nextLong(HOUR)));
    }

    private void copy(int id, Path capture, OutputStream out) {
        try (FileChannel whole = FileChannel.open(logFile)) {
            out.flush();
            copied.get(id).copy(id, capture, whole, writer, settings.get("keepFirst") == 1);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void store(MemoryRecords batch, OutputStream out) {
        ByteBuffer bytes = batch.buffer();
        try {
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        SharedLog.Moment after = log.moment();
        copied.forEach((id, node) -> node.appended(bytes.getLong(bytes.position()), bytes.remaining(), after,
            !week.nodes.isDown(id), week.nodes.started(id)));
    }
}
