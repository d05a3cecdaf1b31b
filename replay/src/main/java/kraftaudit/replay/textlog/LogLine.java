package kraftaudit.replay.textlog;

/**
 * Where an entry of a text log begins.
 *
 * @param file   the name of the file in reports
 * @param number of the line, from 1
 */
public record LogLine(String file, long number) {
    /** Such as {@code server.log:48211}. */
    public String withoutFolders() {
        return file.substring(file.lastIndexOf('/') + 1) + ":" + number;
    }

    /** Such as {@code node2/logs/server.log:48211}. */
    @Override
    public String toString() {
        return file + ":" + number;
    }
}
