package kraftaudit.audit.views.loglines;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.NamesInFiles;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.directory.Reader;
import kraftaudit.reader.record.DecodedRecord;
import kraftaudit.reader.record.Decoder;
import kraftaudit.reader.settings.SettingValues;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.catalogue.NameForms;

/**
 * The names and ids that the text logs of a capture may keep: those of its files, records and harmless settings, and those that
 * Kafka's known messages give as a host, a path or the like. Reports show all of them anyway.
 */
public final class CaptureNames {
    /** The records of partitions are most of a log, and have only ids that other records have too. */
    private static final int PARTITION = 3;
    private static final int PARTITION_CHANGE = 5;

    private final Set<String> names = new HashSet<>();
    /** Only a text log has these, so they also have to look like a name or an id. */
    private final Set<String> logged = new HashSet<>();

    private CaptureNames() {
    }

    /** Reads the metadata logs again, and gives the key and the fields of each record that can have a name. */
    static void forEachRecord(CaptureInput input, BiConsumer<Integer, DecodedRecord> reader) throws IOException {
        Decoder decoder = new Decoder(input.schemas(), false);
        for (CapturedFile file : input.capture().files()) {
            if (Reader.SCANNED.contains(file.kind()) && Files.isReadable(file.path())) {
                forEachRecord(Batches.open(file), decoder, reader);
            }
        }
    }

    private static void forEachRecord(Batches batches, Decoder decoder, BiConsumer<Integer, DecodedRecord> reader)
            throws IOException {
        DecodedRecord fields = new DecodedRecord();
        do {
            while (batches.nextBatch()) {
                while (batches.nextRecord()) {
                    fields.clear();
                    if (hasNames(batches.key()) && batches.decode(decoder, fields) == Decoder.Outcome.DECODED) {
                        reader.accept(batches.key(), fields);
                    }
                }
            }
        } while (batches.nextRegion().isPresent());
    }

    private static boolean hasNames(int key) {
        return key != PARTITION && key != PARTITION_CHANGE;
    }

    /** @param fields decoded with their secrets masked */
    public static void addRecord(int key, DecodedRecord fields, KnownWords words) {
        for (int field = 0; hasNames(key) && field < fields.end(DecodedRecord.ROOT); field++) {
            if (fields.isText(field)) {
                words.add(fields.text(field));
            }
        }
    }

    public static Set<String> besideRecords(CaptureInput input) {
        CaptureNames found = new CaptureNames();
        found.names.addAll(NamesInFiles.of(input.capture()));
        input.textLogs().nodes().forEach(found::add);
        found.logged.forEach(name -> found.names.add(NameForms.ofLogged(name)));
        return found.names;
    }

    private void add(NodeLog log) {
        log.clusterId().ifPresent(logged::add);
        for (KafkaProcess process : log.processes()) {
            logged.addAll(process.incarnations());
            process.settings().ifPresent(settings -> names.addAll(SettingValues.namesIn(settings.values())));
        }
        log.events().forEach(event -> Field.NAMES.forEach(field -> event.field(field).ifPresent(logged::add)));
        Stream.concat(log.raftLines().stream(), log.controllerLines().stream()).map(NodeLog.RaftLine::message).distinct()
                .forEach(this::add);
    }

    private void add(RaftMessage message) {
        switch (message) {
            case RaftMessage.Applied applied -> logged.add(applied.topic());
            case RaftMessage.Voters read -> {
                read.voters().voters().forEach(voter ->
                    logged.addAll(List.of(voter.directoryId().toString(), voter.endpoints().toString())));
            }
            case RaftMessage.Aborted aborted -> logged.add(aborted.directoryId().toString());
            case RaftMessage.Dynamic _, RaftMessage.LoadsCheckpoint _, RaftMessage.Truncated _, RaftMessage.FailedAppend _,
                RaftMessage.Loads _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.LacksMajority _,
                RaftMessage.WentBack _, RaftMessage.Active _, RaftMessage.Idle _, RaftMessage.Slow _, RaftMessage.Configured _,
                RaftMessage.LastLine _, RaftMessage.Break _ -> { }
        }
    }
}
