package kraftaudit.reader.folder;

import kraftaudit.reader.capture.FileNames;

/** The folders that a healthy log directory can contain besides those of its partitions. */
public final class OtherFolders {
    /** The only folder with which a broker starts, although it is not named like a partition's. */
    public static final String INDEX_CACHE = "remote-log-index-cache";

    private OtherFolders() {
    }

    public static boolean isOfKafka(String name) {
        return name.equals(FileNames.METADATA_FOLDER) || name.equals(INDEX_CACHE);
    }

    /** Includes what copying adds. On the node itself, those folders would stop the broker. */
    public static boolean isExpectedInCopy(String name) {
        return isOfKafka(name) || name.equals("__MACOSX") || name.equals("@eaDir");
    }
}
