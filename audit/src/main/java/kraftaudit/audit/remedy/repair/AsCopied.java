package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.remedy.fix.Content;
import kraftaudit.audit.remedy.fix.FolderShape;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.LogRecovery;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.replay.copy.CopyHistory;

/** What the repair program has to find on a node before it changes or vouches for anything. */
public final class AsCopied {
    private AsCopied() {
    }

    /** The segments and checkpoints of a copy's metadata log. */
    public static List<Content> log(CopyHistory copy) {
        return copy.scan().scans().stream().map(Scan::file).filter(file -> Content.belongsToLog(file.ownName()))
            .map(file -> start(file, file.length())).toList();
    }

    /** The first bytes of one of those files. */
    public static Content start(CapturedFile file, long length) {
        try {
            return Content.of(file.ownName(), StoredFiles.open(file.path()), 0, length);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    static FolderShape lengths(PartitionFolder folder) {
        PartitionFolder.Tail tail = folder.tail().orElse(new PartitionFolder.Tail(0, 0));
        return FolderShape.of(folder.segments(), tail.base(), tail.length());
    }

    /** With as much as the copy shows: all that Kafka's recovery finds, or the end of the log, or the lengths of files. */
    public static FolderShape folder(Disk disk, PartitionFolder folder) {
        FolderShape lengths = lengths(folder);
        if (folder.tail().isEmpty()) {
            return lengths;
        }
        Optional<RecoveredLog> recovered = disk.isClosed() ? Optional.empty() : disk.recovered(folder);
        if (recovered.isPresent()) {
            return lengths.with(recovered.get());
        } else if (folder.file().kind() == FileKind.PARTITION_LISTING) {
            return folder.log().exact() ? lengths.endingAt(folder.log().end()) : lengths;
        }
        try {
            return lengths.with(LogRecovery.of(any -> folder.file().path(), folder.segments(), lengths.last()));
        } catch (IOException unreadable) {
            return lengths;
        }
    }
}
