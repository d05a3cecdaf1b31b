package kraftaudit.production;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.RemoveAccessControlEntryRecord;

/**
 * Writes a capture a day, taken at 02:00. The cluster has the routine of a {@link Week}, a rolling restart every 15 days, and a
 * grant that lasts ten minutes.
 *
 * <pre>Quarter FOLDER DAYS usual|large|small [NAME=NUMBER...]</pre>
 *
 * <p>This command copies controller 1 and packs each day with {@code tar} and {@code gzip}.
 */
public final class Quarter {
    /** From this time, {@code User:contractor} may read {@code clickstream-0} for ten minutes. */
    public static final long GRANT = Agenda.START + 59 * Agenda.DAY + 3 * Agenda.HOUR;
    /** At this time, {@code User:newcomer} gets the same right for good. */
    public static final long LASTING_GRANT = Agenda.START + 32 * Agenda.DAY;

    private Quarter() {
    }

    public static void main(String... args) throws IOException {
        write(Path.of(args[0]), Production.settings(args[2], Arrays.copyOfRange(args, 3, args.length)), List.of(1),
            IntStream.range(0, Integer.parseInt(args[1])), Quarter::pack);
    }

    /** When the capture of a day is taken; the first day is 0. */
    public static long time(int day) {
        return Agenda.START + 14 * Agenda.HOUR + day * Agenda.DAY;
    }

    /** @param taken gets the folder of each day as soon as it is complete */
    public static void write(Path folder, Map<String, Integer> settings, List<Integer> nodes, IntStream days,
        Consumer<Path> taken) throws IOException {
        Production.writeSeries(folder, settings, Quarter::plan, nodes, days.mapToObj(Quarter::time).toList(), taken);
    }

    /** Keeps the directories of three running controllers in a folder. See {@link Production#runLive}. */
    public static void runLive(Path folder, Map<String, Integer> settings, int days, Consumer<Instant> look) throws IOException {
        Production.runLive(folder, settings, Quarter::plan, IntStream.range(0, days).mapToObj(Quarter::time).toList(), look);
    }

    private static void plan(Week week) {
        week.agenda.repeat(() -> 15 * Agenda.DAY + Agenda.HOUR, week::rollingRestart);
        week.agenda.at(LASTING_GRANT, () -> grant(week, "User:newcomer"));
        week.agenda.at(GRANT, () -> {
            Uuid id = grant(week, "User:contractor");
            week.agenda.after(10 * Agenda.MINUTE,
                () -> week.log.append(SharedLog.record(new RemoveAccessControlEntryRecord().setId(id), 0)));
        });
    }

    private static Uuid grant(Week week, String principal) {
        AccessControlEntryRecord acl = (AccessControlEntryRecord) week.admin.acl("clickstream-0", 1).message();
        week.log.append(SharedLog.record(acl.setPrincipal(principal).setOperation(AclOperation.READ.code()), 0));
        return acl.id();
    }

    public static void pack(Path day) {
        try {
            Process tar = new ProcessBuilder("tar", "-I", "gzip -1", "--remove-files", "-cf", day.getFileName() + ".tar.gz",
                day.getFileName().toString()).directory(day.getParent().toFile()).inheritIO().start();
            if (tar.onExit().join().exitValue() != 0) {
                throw new IOException("tar could not pack " + day);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
