package kraftaudit.fleet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Diagnosis;
import kraftaudit.audit.PlanStep;
import kraftaudit.reader.archive.ArchiveLimits;
import kraftaudit.reader.archive.Archives;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sound captures and a broken one, in local mode. */
class FleetTest {
    private static final Path SAMPLES = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path folder;

    @Test
    void oneBrokenCaptureStopsNothing() throws Exception {
        Path captures = Files.createDirectories(folder.resolve("captures"));
        copy("lost-voter-change", captures);
        copy("reconfiguration", captures);
        Files.writeString(captures.resolve("broken.tar.gz"), "not an archive");
        Path tables = folder.resolve("tables");
        try (SparkSession spark = spark()) {
            Fleet.run(spark, captures.toUri().toString(), tables.toUri().toString());

            Dataset<Row> answers = spark.read().parquet(tables + "/answers");
            List<Row> sound = answers.filter("problem is null").orderBy("capture").select("capture", "committed_voters")
                .collectAsList();
            // The copies of the second end 7 s after its last change, which is too soon to tell without text logs.
            assertEquals("[[lost-voter-change,1, 2, 3], [reconfiguration,1, 2, 3]]", sound.toString());
            assertEquals(1, answers.filter("committed_voters_reason like 'last known%undecided%'").count());
            Row broken = answers.filter("problem is not null").select("capture", "problem").collectAsList().get(0);
            assertEquals("[broken.tar.gz,broken.tar.gz: not a zip, 7z or tar]", broken.toString());
            assertEquals(3, answers.count());

            try (KraftAudit same = KraftAudit.read(captures.resolve("lost-voter-change"))) {
                assertEquals(same.triage().diagnoses().stream().map(Diagnosis::summary).toList(),
                    column(spark, tables.resolve("diagnoses"), "rank", "summary"));
                assertEquals(same.triage().plan().stream().map(PlanStep::text).toList(),
                    column(spark, tables.resolve("plan"), "step", "text"));
            }
            Dataset<Row> findings = spark.read().parquet(tables + "/findings");
            assertEquals(1, findings.filter("capture = 'lost-voter-change' and rule_id = 'V10'").count());
            assertTrue(spark.read().parquet(tables + "/voters").filter("voters = '1, 2, 3' and status = 'PROVEN'").count() >= 2);
            assertTrue(spark.read().parquet(tables + "/changes").filter("kind = 'broker'").count() > 0);
            try (Stream<Path> days = Files.list(tables.resolve("answers"))) {
                assertTrue(days.anyMatch(day -> day.getFileName().toString().matches("day=\\d{4}-\\d\\d-\\d\\d")));
            }
        }
    }

    private static List<String> column(SparkSession spark, Path table, String order, String name) {
        return spark.read().parquet(table.toString()).filter("capture = 'lost-voter-change'").orderBy(order).select(name)
            .collectAsList().stream().map(row -> row.getString(0)).toList();
    }

    private static SparkSession spark() {
        return SparkSession.builder().master("local[2,2]").appName("test").config("spark.ui.enabled", false)
            .config("spark.driver.host", "127.0.0.1").config("spark.sql.shuffle.partitions", 2)
            .config("spark.hadoop.fs.flaky.impl", Flaky.class.getName()).getOrCreate();
    }

    /** Local files, of which the first cannot be opened at the first attempt. */
    public static final class Flaky extends RawLocalFileSystem {
        private static final AtomicBoolean FAILED = new AtomicBoolean();

        @Override
        public URI getUri() {
            return URI.create("flaky:///");
        }

        @Override
        public FSDataInputStream open(org.apache.hadoop.fs.Path file, int buffer) throws IOException {
            if (!FAILED.getAndSet(true)) {
                throw new IOException("503 Slow Down");
            }
            return super.open(file, buffer);
        }
    }

    /** The tables of version 1 are those of lost-voter-change, stored on the same day. */
    @Test
    void tablesOnlyGrow() throws Exception {
        Path tables = folder.resolve("tables");
        copy(SAMPLES.resolve("fleet/src/test/resources/tables-1"), tables);
        copy(SAMPLES.resolve("lost-voter-change"), folder.resolve("a/lost-voter-change"));
        try (Archives archives = new Archives(ArchiveLimits.DEFAULT)) {
            Path capture = archives.unpack(SAMPLES.resolve("../audit/src/test/packed/settings-and-acls.tar.xz")).path();
            copy(capture, folder.resolve("a/at 02:13"));
            copy(capture, folder.resolve("b/at 02:13"));
        }
        Files.move(folder.resolve("a/at 02:13/node1"), folder.resolve("a/at 02:13/host:1"));
        Files.setLastModifiedTime(Files.writeString(folder.resolve("a/at 02:13/note 02:14"), ""), FileTime.fromMillis(1));
        try (SparkSession spark = spark()) {
            List<String> old = rows(spark, tables);
            Fleet.run(spark, folder + "/a", tables.toString());
            Fleet.run(spark, "flaky://" + folder + "/b", tables.toString());
            assertTrue(Flaky.FAILED.get());
            assertEquals("[[2026-12-17,at 02:13,null], [2026-12-17,at 02:13,null], [2026-12-17,lost-voter-change,null]]",
                spark.read().parquet(tables + "/answers").selectExpr("string(day)", "capture", "problem").orderBy("capture")
                    .collectAsList().toString());
            List<String> all = rows(spark, tables);
            assertTrue(old.size() > 4 && all.containsAll(old));
            assertTrue(all.toString().contains("confluent.license") && !all.toString().contains("CANARY"));
            Fleet.run(spark, folder + "/a", tables.toString());
            assertEquals(all, rows(spark, tables));
        }
    }

    private static List<String> rows(SparkSession spark, Path tables) {
        return Stream.of(Table.values()).filter(table -> Files.exists(tables.resolve(table.name().toLowerCase(Locale.ROOT))))
            .flatMap(table -> spark.read().schema(table.schema())
            .parquet(tables + "/" + table.name().toLowerCase(Locale.ROOT)).collectAsList().stream()).map(Row::toString).sorted()
            .toList();
    }

    private static void copy(String sample, Path captures) throws IOException {
        copy(SAMPLES.resolve(sample), captures.resolve(sample));
    }

    /** Folders get the present time, as in S3A. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(f -> !from.relativize(f).startsWith("expected")).toList()) {
                Path copy = Files.copy(file, to.resolve(from.relativize(file).toString()));
                if (Files.isRegularFile(copy)) {
                    Files.setLastModifiedTime(copy, FileTime.from(Instant.parse("2026-12-17T12:00:00Z")));
                }
            }
        }
    }
}
