package kraftaudit.reader.capture;

import java.nio.file.Path;
import java.util.OptionalLong;
import kraftaudit.reader.stored.Mappings;

/**
 * A file seen in a capture, or a folder that was not entered.
 *
 * @param path   where it is on this machine; never printed in a report
 * @param name   its name in reports: relative to the given PATH, {@code /} between parts, control characters kept
 * @param kind   what it is
 * @param length length in bytes when it was found, 0 for folders
 * @param note   why it is not used, or what is odd about its name; empty if the kind says it all
 * @param mappings those of the capture that it is part of. Two files are equal whichever capture has opened them
 */
@SuppressWarnings("exports")
public record CapturedFile(Path path, String name, FileKind kind, long length, String note, Mappings mappings) {
    static final String EMPTY_FOLDER = "empty folder";
    static final String READ_ARCHIVE = "archive: unpacked and read";
    static final String USELESS_ARCHIVE = "archive that adds no log directory";
    static final String UNFINISHED = "unfinished output of kraft-audit: not entered";

    /** A file that belongs to no capture, or is never mapped into memory. */
    public CapturedFile(Path path, String name, FileKind kind, long length, String note) {
        this(path, name, kind, length, note, Mappings.UNOWNED);
    }

    /** Whether it is a folder without any file in it, at any depth. */
    public boolean isEmptyFolder() {
        return kind == FileKind.FOREIGN && note.equals(EMPTY_FOLDER);
    }

    /** Whether it is an archive whose members are listed as files of their own. */
    public boolean isOpenedArchive() {
        return note.equals(READ_ARCHIVE) || note.equals(USELESS_ARCHIVE);
    }

    /** Whether it is the hidden folder of a run that is still writing, or was killed. */
    public boolean isUnfinishedOutput() {
        return note.equals(UNFINISHED);
    }

    /** Whether it has settings under a name that could be that of a backup or a script, so that they are not used. */
    public boolean onlyLooksLikeSettings() {
        return kind == FileKind.SERVER_SETTINGS && note.equals(SettingsByContent.LOOKALIKE);
    }

    /** The last part of its name. A file like {@code NAME (1).log} that is taken for {@code NAME.log} has the latter. */
    public String ownName() {
        String own = name.substring(name.lastIndexOf('/') + 1);
        return !note.isEmpty() && (kind.used() || kind == FileKind.UNREADABLE) ? FileNames.original(own) : own;
    }

    CapturedFile as(FileKind otherKind, String why) {
        return new CapturedFile(path, name, otherKind, length, why, mappings);
    }

    /** The offset in a name such as {@code 00000000000000000469.index}; empty if it has none. */
    public OptionalLong offset() {
        return FileNames.offset(ownName());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CapturedFile file && path.equals(file.path) && name.equals(file.name) && kind == file.kind
            && length == file.length && note.equals(file.note);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    /** Whether it is the zero checkpoint, also after Kafka has renamed it for deletion. */
    public boolean isZeroCheckpoint() {
        return kind == FileKind.ZERO_CHECKPOINT
            || kind == FileKind.CHECKPOINT_DELETED && CheckpointId.parse(ownName()).filter(id -> id.endOffset() == 0
            && id.epoch() == 0).isPresent();
    }
}
