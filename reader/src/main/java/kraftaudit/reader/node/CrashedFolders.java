package kraftaudit.reader.node;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.LogRecovery;
import kraftaudit.reader.folder.RecoveredLog;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.PartitionFolder.Extent;
import kraftaudit.reader.node.PartitionFolder.Flaw;

/**
 * The folders of a log directory as a start after a crash leaves them.
 *
 * @param logs by the name of the folder; only of those that could be verified
 */
record CrashedFolders(List<PartitionFolder> folders, Map<String, RecoveredLog> logs) {
    private record Verified(PartitionFolder folder, Optional<RecoveredLog> log) {
    }

    /** @param listed what {@code collect} verified on the node */
    static CrashedFolders of(DiskContents contents, Map<String, RecoveredLog> listed) {
        List<Verified> all = contents.folders().parallelStream().map(folder -> verify(folder, contents, listed)).toList();
        return new CrashedFolders(all.stream().map(Verified::folder).toList(), all.stream().filter(one -> one.log().isPresent())
            .collect(Collectors.toUnmodifiableMap(one -> one.folder().file().ownName(), one -> one.log().get(), (a, b) -> a)));
    }

    private static Verified verify(PartitionFolder folder, DiskContents contents, Map<String, RecoveredLog> listed) {
        boolean isListed = folder.file().kind() == FileKind.PARTITION_LISTING;
        Optional<RecoveredLog> log = isListed ? Optional.ofNullable(listed.get(folder.file().ownName()))
            : recover(folder, contents);
        if (log.isPresent() || isListed || !isReadable(folder)) {
            return new Verified(log.map(known -> recovered(folder, known)).orElse(folder), log);
        }
        return new Verified(with(folder, folder.log(), Stream.concat(folder.flaws().stream(),
            Stream.of(new Flaw(Flaw.Type.UNREAD, "", 0)))), log);
    }

    private static boolean isReadable(PartitionFolder folder) {
        return !folder.segments().isEmpty() && !folder.has(Flaw.Type.UNREAD);
    }

    /** Empty if the folder has no segment, or one cannot be read. */
    static Optional<RecoveredLog> recover(PartitionFolder folder, DiskContents contents) {
        try {
            return !isReadable(folder) ? Optional.empty()
                : Optional.of(LogRecovery.of(any -> folder.file().path(), folder.segments(), verifyFrom(folder, contents)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** The checkpoint goes by name, so it says nothing about a renamed folder. Without epochs, only the batches have them. */
    private static long verifyFrom(PartitionFolder folder, DiskContents contents) {
        if (folder.epochs().isEmpty()) {
            return 0;
        }
        return folder.name().mark() == FolderName.Mark.NONE ? contents.offsets().recoveryPoint(folder.name().partition())
            : folder.tail().map(PartitionFolder.Tail::base).orElse(0L);
    }

    /** Kafka's cut settles whatever else was wrong with the end. */
    private static PartitionFolder recovered(PartitionFolder folder, RecoveredLog log) {
        long start = Math.min(folder.log().start(), log.end());
        int epoch = log.lastEpoch();
        if (log.kept().isEmpty() && epoch < 0 && start < log.end()) {
            epoch = folder.epochs().stream().filter(noted -> noted.startOffset() < log.end()).mapToInt(LeaderEpochs.Start::epoch)
                .max().orElse(-1);
        }
        Stream<Flaw> others = folder.flaws().stream()
            .filter(flaw -> flaw.type() != Flaw.Type.TORN && flaw.type() != Flaw.Type.BAD_HEADER);
        Stream<Flaw> hole = log.hole().stream()
            .map(found -> new Flaw(Flaw.Type.HOLE, SegmentHeaders.name(found.segment(), ".log"), found.position()));
        return with(folder, new Extent(start, log.end(), true, epoch), Stream.concat(others, hole));
    }

    private static PartitionFolder with(PartitionFolder folder, Extent log, Stream<Flaw> flaws) {
        return new PartitionFolder(folder.file(), folder.name(), folder.topicId(), folder.epochs(), folder.segments(), log,
            folder.highWatermark(), flaws.toList(), folder.tail());
    }
}
