package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Some edits of one log directory that belong together. Wherever it stops, the node is as before, or as intended, or refuses to
 * start until a second run has finished.
 */
final class Change {
    /** A broker refuses to start with such a folder in a log directory, and names it. */
    static final String IN_PROGRESS = "REPAIR-IN-PROGRESS.";

    private final Path directory;
    private final Path keep;
    private final List<Edit> edits = new ArrayList<>();

    /** @param keep gets what is set aside, under the name that it had in the log directory */
    Change(Path directory, Path keep, List<String> words) throws IOException, Refusal {
        this.directory = directory;
        this.keep = keep;
        for (Iterator<String> rest = words.iterator(); rest.hasNext();) {
            edits.add(edit(rest.next(), rest.next(), rest));
        }
    }

    private Edit edit(String verb, String name, Iterator<String> rest) throws IOException, Refusal {
        Path here = directory.resolve(name);
        Path kept = keep.resolve(name);
        return switch (verb) {
            case "aside" -> new Edits.Aside(here, kept, inProgress(kept), shape(rest));
            case "copy" -> new Edits.Copy(here, kept, shape(rest));
            case "indexes" -> new Edits.Indexes(here, kept);
            case "rename" -> new Edits.Rename(here, directory.resolve(rest.next()), shape(rest));
            case "write" -> new Edits.Write(here, lines(rest), kept);
            case "put" -> new Edits.Write(here, Files.readString(Path.of(rest.next())), kept);
            case "log", "blocked-log" -> new LogSwap(directory.resolve(MetadataRepair.FOLDER),
                keep.resolve(MetadataRepair.FOLDER), Optional.of(name).filter(source -> !source.isEmpty()).map(Path::of),
                verb.equals("blocked-log"));
            case "empty" -> new Conditions.Empty(here);
            case "present" -> new Conditions.Present(here);
            case "starts" -> new Conditions.StartsAt(directory, name, Long.parseLong(rest.next()));
            default -> throw new Refusal("fix.jar belongs to a different plan: copy the folder again");
        };
    }

    private static Edits.Expected shape(Iterator<String> words) {
        String word = words.next();
        return new Edits.Expected(word.isEmpty() ? Optional.empty() : Optional.of(FolderShape.parse(word)));
    }

    /** Their number comes first. */
    private static String lines(Iterator<String> words) {
        StringBuilder text = new StringBuilder();
        for (int left = Integer.parseInt(words.next()); left > 0; left--) {
            text.append(words.next()).append('\n');
        }
        return text.toString();
    }

    private Path inProgress(Path of) {
        return directory.resolve(IN_PROGRESS + "x" + Integer.toHexString(of.toString().hashCode()));
    }

    boolean isBegun() {
        return Files.exists(inProgress(keep));
    }

    /** A folder is renamed last, so whatever was to be done in it is done then. */
    private List<Edit> open() throws IOException {
        Preview disk = new Preview(edits);
        List<Edit> open = new ArrayList<>();
        for (Edit edit : edits) {
            if (edit instanceof Edits.Rename rename && edit.isDone(disk)) {
                open.removeIf(earlier -> earlier.isWithin(rename.from()));
            } else if (!edit.isDone(disk)) {
                open.add(edit);
            }
        }
        return open;
    }

    boolean isDone() throws IOException {
        return open().isEmpty() && !isBegun();
    }

    /** Returns what it did, or would do. */
    String carryOut(Writes writes, boolean dryRun) throws IOException, Refusal {
        List<Edit> open = open();
        Preview disk = new Preview(edits);
        for (Edit edit : edits) {
            if (open.contains(edit) || edit instanceof Conditions.Condition && !isBegun()) {
                edit.check(disk);
            }
        }
        if (dryRun) {
            return "would " + open.stream().map(Edit::intention).collect(Collectors.joining(";\n  would "));
        }
        // Folders that only leave do not depend on each other, and a full disk has no room for one more.
        boolean onlyLeave = open.stream().filter(Edit::changesStart).allMatch(Edits.Aside.class::isInstance);
        if (!onlyLeave && open.stream().filter(Edit::changesStart).count() > 1) {
            writes.folder(inProgress(keep));
        }
        for (Edit edit : open) {
            edit.apply(writes);
        }
        if (isBegun()) {
            writes.remove(inProgress(keep));
        }
        return Files.exists(keep) ? "done. What was saved or moved aside is in " + keep : "done";
    }
}
