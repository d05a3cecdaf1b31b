package kraftaudit.reader.capture;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Handles files at the wrong level of a log directory: files of the metadata log outside {@code __cluster_metadata-0}, or
 * {@code meta.properties} and its neighbours inside it. Kafka would not read them there. But the folder may have been copied
 * by hand, so {@code meta.properties} and its neighbours are used, with a note, if the right place has no such file. A second
 * metadata log in the wrong place is not used.
 */
final class Misplaced {
    private static final Set<FileKind> OF_DIRECTORY = Set.of(FileKind.META_PROPERTIES, FileKind.BOOTSTRAP_CHECKPOINT,
        FileKind.CLEAN_SHUTDOWN);
    private static final Set<FileKind> OF_LOG = Set.of(FileKind.SEGMENT, FileKind.CHECKPOINT, FileKind.CHECKPOINT_PART,
        FileKind.CHECKPOINT_DELETED, FileKind.ZERO_CHECKPOINT, FileKind.QUORUM_STATE, FileKind.LEADER_EPOCH_CHECKPOINT,
        FileKind.PARTITION_METADATA);

    private Misplaced() {
    }

    /**
     * @param files all files of a log directory that has a {@code __cluster_metadata-0}
     * @param name  name of that folder in reports
     */
    static List<CapturedFile> sortOut(List<CapturedFile> files, String name) {
        String inside = name + "/";
        Set<FileKind> inPlace = files.stream().filter(f -> rightPlace(f, inside)).map(CapturedFile::kind)
            .collect(Collectors.toSet());
        return files.stream().map(file -> {
            if (rightPlace(file, inside)) {
                return file;
            }
            String where = OF_LOG.contains(file.kind()) ? "outside " : "inside ";
            boolean spare = OF_LOG.contains(file.kind()) || inPlace.contains(file.kind());
            return file.as(spare ? FileKind.ALMOST : file.kind(),
                where + FileNames.METADATA_FOLDER + ", where Kafka does not look for it");
        }).toList();
    }

    private static boolean rightPlace(CapturedFile file, String inside) {
        boolean isInside = file.name().startsWith(inside);
        return isInside ? !OF_DIRECTORY.contains(file.kind()) : !OF_LOG.contains(file.kind());
    }
}
