package kraftaudit.audit.views.disk;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.DiskUsage.Kind;
import kraftaudit.audit.DiskUsage.Row;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.tools.KafkaTools;

/**
 * A way to free space or to keep messages. These are choices for the operator, so they are no steps of the plan.
 *
 * @param deletesMessages whether Kafka deletes messages because of it
 */
public record DiskAdvice(String text, Optional<String> command, boolean deletesMessages) {
    private static final String WARNING = " Warning: this setting makes Kafka delete the oldest messages on every replica.";
    private static final int MOST_TOPICS = 3;
    /** Kafka's own small files in a log directory stay below this. */
    private static final long LEAST_OTHER = 32 << 20;

    private static DiskAdvice running(String text, KafkaCommand command, boolean deletesMessages) {
        return new DiskAdvice(text + KafkaCommand.legend(List.of(command)), Optional.of(command.line()), deletesMessages);
    }

    static List<DiskAdvice> of(DiskUsage usage, KafkaTools tools) {
        List<DiskAdvice> all = new ArrayList<>();
        with(usage, Why.ANCIENT_TIMESTAMP).forEach(row -> all.add(running("To keep the messages of " + name(row)
            + ", switch off its retention by time before the broker checks it again. A stopped broker reads this setting when "
            + "it starts.", alter(tools, row).then("retention.ms=-1"), false)));
        long stray = usage.rows().stream().filter(row -> row.kind() == Kind.STRAY).mapToLong(Row::bytes).sum();
        if (stray > 0) {
            all.add(new DiskAdvice("Kafka never deletes a folder that ends in -stray. It can hold the only copy of its "
                + "messages, so first run `kraft-audit audit` with a controller, and follow its plan. Then move the stray "
                + "folders that are left to another disk while the broker is stopped, which frees up to " + Names.bytes(stray)
                + ".", Optional.empty(), false));
        }
        long other = usage.rows().stream().filter(row -> row.kind() == Kind.OTHER).mapToLong(Row::bytes).sum();
        if (other >= LEAST_OTHER && other >= usage.bytes() / 10) {
            String directory = Quote.shell(usage.path().orElse(usage.logDirectory()));
            all.add(new DiskAdvice(Names.bytes(other) + " belong to no partition, as a heap dump or a backup would. Find the "
                + "largest files, and move those that are not Kafka's to another disk.", Optional.of("find " + directory
                + " -type f -size +1024k ! -name '0*' -exec ls -l {} +"), false));
        }
        with(usage, Why.OPEN_TRANSACTION).stream().findFirst().ifPresent(row -> all.add(running("Check whether the open "
            + "transaction in " + name(row) + " is hanging.", tools.viaBroker("kafka-transactions.sh").then("find-hanging")
            .with("--topic", name(row)), false)));
        with(usage, Why.FUTURE_TIMESTAMP).stream().filter(row -> row.retentionMs().orElse(-1) >= 0).forEach(row ->
            all.add(limit(tools, row, "Retention by size does not wait for timestamps. Limit each partition of " + name(row)
                + " until the segment with the wrong timestamp is gone.")));
        usage.fileSystem().ifPresent(disk -> bySize(tools, usage, disk).ifPresent(all::add));
        return all;
    }

    private static Optional<DiskAdvice> bySize(KafkaTools tools, DiskUsage usage, DiskUsage.FileSystem disk) {
        boolean tight = disk.availableBytes() < usage.bytes() / 9;
        if (!tight && disk.limitBytes() <= disk.sizeBytes()) {
            return Optional.empty();
        }
        // Kafka's internal topics must keep their settings, and a size does not limit a topic that is only compacted.
        return usage.rows().stream().filter(row -> row.kind() == Kind.SEGMENTS && !name(row).startsWith("__"))
            .filter(row -> row.limitBytes().isPresent() || tight && row.retentionMs().orElse(-1) >= 0
                || tight && row.why() == Why.KEPT_FOREVER).findFirst().filter(row -> row.why() != Why.FUTURE_TIMESTAMP)
            .map(row -> limit(tools, row, "Enlarge the volume, move partitions to other brokers, or limit the size of "
                + name(row) + ", which has " + Names.count(row.folders(), "partition") + " here."));
    }

    private static List<Row> with(DiskUsage usage, Why why) {
        return usage.rows().stream().filter(row -> row.why() == why).limit(MOST_TOPICS).toList();
    }

    private static DiskAdvice limit(KafkaTools tools, Row row, String text) {
        String setting = "retention.bytes=" + KafkaCommand.Variable.BYTES.word();
        if (row.why() == Why.TIERED) {
            return running(text + " This frees only segments that are already in remote storage. Do not lower retention.bytes, "
                + "which deletes them there too.", alter(tools, row).then("local." + setting, KafkaCommand.Variable.BYTES),
                false);
        }
        return running(text + WARNING, alter(tools, row).then(setting, KafkaCommand.Variable.BYTES), true);
    }

    private static KafkaCommand alter(KafkaTools tools, Row row) {
        return tools.viaBroker("kafka-configs.sh").then("--alter --topic=" + Quote.shell(name(row)) + " --add-config");
    }

    private static String name(Row row) {
        return row.topic().orElseThrow();
    }
}
