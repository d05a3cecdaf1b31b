package kraftaudit.audit.rules.start;

import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.reader.settings.Behaviour;

/** What the start of a broker does with a folder that the metadata does not assign to it, as far as its release is known. */
enum StrayFolders {
    RENAMED, DELETED, MAYBE_DELETED;

    static StrayFolders of(Analysis analysis, int broker) {
        Releases releases = Releases.of(analysis, broker);
        if (releases.certainly(Behaviour.DELETES_STRAY_FOLDERS)) {
            return DELETED;
        }
        return releases.possibly(Behaviour.DELETES_STRAY_FOLDERS) ? MAYBE_DELETED : RENAMED;
    }

    /** What follows "it would", such as {@code rename 2 folders to *-stray}. */
    String fateOf(String folders) {
        return switch (this) {
            case RENAMED -> "rename " + folders + " to *-stray";
            case DELETED -> "delete " + folders;
            case MAYBE_DELETED -> "set aside or delete " + folders;
        };
    }

    /** A sentence about folders that may still be needed. */
    String advice() {
        return switch (this) {
            case RENAMED -> "This Kafka release keeps the old folder, and renames it to *-stray.";
            case DELETED -> "Its release of Kafka deletes stray folders within a minute of the start, so first copy those "
                + "that you need.";
            case MAYBE_DELETED -> "Its release of Kafka is unknown and may delete stray folders within a minute of the start, "
                + "so first copy those that you need.";
        };
    }
}
