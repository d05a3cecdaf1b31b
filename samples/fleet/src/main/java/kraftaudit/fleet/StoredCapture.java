package kraftaudit.fleet;

import java.io.Serializable;
import java.time.Instant;
import java.time.ZoneOffset;

/**
 * A capture in storage.
 *
 * @param location full path, with the scheme of its file system
 * @param name     of the folder or archive
 * @param storedAt milliseconds since 1970, as the listing says; used only if it has no file
 */
record StoredCapture(String location, String name, long storedAt) implements Serializable {
    /** The partition of the tables that its rows belong to, such as {@code 2026-12-17}. */
    String day(long newestFile) {
        return Instant.ofEpochMilli(newestFile > 0 ? newestFile : storedAt).atZone(ZoneOffset.UTC).toLocalDate().toString();
    }
}
