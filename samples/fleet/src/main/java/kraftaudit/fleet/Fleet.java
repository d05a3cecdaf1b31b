package kraftaudit.fleet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Path;
import org.apache.spark.api.java.JavaRDD;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SaveMode;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.storage.StorageLevel;
import org.apache.spark.util.SerializableConfiguration;

/**
 * Audits every capture below a folder of any Hadoop file system, one task for each, and writes the results as Parquet tables,
 * partitioned by the day on which a capture was stored.
 *
 * <pre>{@code spark-submit --class kraftaudit.fleet.Fleet fleet.jar s3a://captures/2026 s3a://audits}</pre>
 */
public final class Fleet {
    private Fleet() {
    }

    /** @param args the folder with the captures, and the folder for the tables */
    public static void main(String[] args) throws IOException {
        if (args.length != 2) {
            System.err.println("usage: Fleet CAPTURES TABLES");
            System.exit(2);
        }
        try (SparkSession spark = SparkSession.builder().appName("kraft-audit").getOrCreate()) {
            run(spark, args[0], args[1]);
        }
    }

    /** Every folder and file directly below {@code captures} is one capture. */
    static void run(SparkSession spark, String captures, String tables) throws IOException {
        JavaSparkContext context = new JavaSparkContext(spark.sparkContext());
        Configuration hadoop = context.hadoopConfiguration();
        List<StoredCapture> stored = list(new Path(captures), hadoop);
        SerializableConfiguration shared = new SerializableConfiguration(hadoop);
        // One task for each capture: their sizes differ, and a task that fails is tried again alone.
        JavaRDD<AuditedCapture> audited = context.parallelize(stored, Math.max(1, stored.size()))
            .map(capture -> AuditedCapture.of(capture, shared.value())).persist(StorageLevel.MEMORY_AND_DISK());
        // Audits them all now: the tables below take several captures into one task.
        audited.count();
        for (Table table : Table.values()) {
            // A file for each core instead of one for each capture: small files take longer to write than to audit.
            Dataset<Row> rows = spark.createDataFrame(audited.flatMap(capture -> capture.rows(table).iterator())
                .coalesce(context.defaultParallelism()), table.schema());
            Path folder = new Path(tables, table.name().toLowerCase(Locale.ROOT));
            (folder.getFileSystem(hadoop).exists(folder) ? onlyNew(rows, table, folder) : rows)
                .write().mode(SaveMode.Append).partitionBy(Table.DAY).parquet(folder.toString());
        }
        int problem = Table.ANSWERS.schema().fieldIndex("problem");
        long unread = audited.flatMap(capture -> capture.rows(Table.ANSWERS).iterator())
            .filter(row -> !row.isNullAt(problem)).count();
        audited.unpersist();
        System.out.println(stored.size() + " captures, " + unread + " of them could not be read. The tables are in " + tables);
    }

    /** Leaves out the captures that a table has. Rows of version 1 have no location; day, name and cluster identify them. */
    private static Dataset<Row> onlyNew(Dataset<Row> rows, Table table, Path folder) {
        Dataset<Row> stored = rows.sparkSession().read().schema(table.schema()).parquet(folder.toString());
        return without(without(rows, stored, "location", "stored_at", "stored_bytes", "cluster_id"),
            stored.filter("location is null"), Table.DAY, "capture", "cluster_id");
    }

    private static Dataset<Row> without(Dataset<Row> rows, Dataset<Row> stored, String... key) {
        return rows.join(stored.selectExpr(key).distinct(), key, "left_anti").selectExpr(rows.columns());
    }

    private static List<StoredCapture> list(Path folder, Configuration hadoop) throws IOException {
        List<StoredCapture> stored = new ArrayList<>();
        for (FileStatus status : folder.getFileSystem(hadoop).listStatus(folder)) {
            if (!status.getPath().getName().startsWith(".")) {
                stored.add(new StoredCapture(status.getPath().toString(), status.getPath().getName(),
                    status.getModificationTime()));
            }
        }
        return stored;
    }
}
