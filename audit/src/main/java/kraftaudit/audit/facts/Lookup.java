package kraftaudit.audit.facts;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.reader.batch.RecordDetail;
import kraftaudit.reader.batch.RecordDetails;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;

/** Finds the record that a {@link Locator} names and reads it again with its bytes. */
public final class Lookup {
    private final RecordDetails details;

    /** @param settings with which the capture was loaded */
    public Lookup(Pipe.Settings settings) {
        details = new RecordDetails(settings.schemas(), settings.profile());
    }

    /**
     * The record, damage or file at a place.
     *
     * @return empty if the locator names nothing in this cluster
     * @throws IOException if the file cannot be read
     */
    public Optional<RecordDetail> find(CaptureHistory cluster, Locator locator) throws IOException {
        List<DirectoryScan> copies = copies(cluster, locator);
        if (locator.offset() >= 0) {
            for (DirectoryScan copy : copies) {
                Optional<RecordDetail> found = details.atOffset(copy.segments(), locator.offset());
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return locator.file().isEmpty() ? Optional.empty() : inFile(copies, locator);
    }

    private Optional<RecordDetail> inFile(List<DirectoryScan> copies, Locator locator) throws IOException {
        for (DirectoryScan copy : copies) {
            for (Scan scan : copy.scans()) {
                if (named(scan.file().name(), locator)) {
                    return details.atPosition(scan, locator.position());
                }
            }
            for (FileReading<?> reading : small(copy)) {
                if (named(reading.file().name(), locator)) {
                    return Optional.of(RecordDetails.file(reading));
                }
            }
        }
        return Optional.empty();
    }

    /** The copy that the locator names, or all copies if it names none. */
    private static List<DirectoryScan> copies(CaptureHistory cluster, Locator locator) {
        if (locator.copy().isEmpty()) {
            return cluster.copies().stream().map(CopyHistory::scan).toList();
        }
        return Stream.concat(cluster.copy(locator.copy()).map(CopyHistory::scan).stream(),
            cluster.others().stream().filter(o -> o.id().name().equals(locator.copy())).map(CaptureHistory.OtherDirectory::scan))
            .toList();
    }

    private static List<FileReading<?>> small(DirectoryScan copy) {
        return Stream.<Optional<? extends FileReading<?>>>of(copy.metaProperties(), copy.quorumState(), copy.leaderEpochs(),
            copy.partitionMetadata(), copy.cleanShutdown(),
            copy.copyNotes()).flatMap(Optional::stream).<FileReading<?>>map(reading -> reading).toList();
    }

    private static boolean named(String name, Locator locator) {
        return name.substring(name.lastIndexOf('/') + 1).equals(locator.file());
    }
}
