package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.audit.output.evidence.Difference.Change;
import kraftaudit.audit.output.evidence.Difference.Part;
import kraftaudit.reader.capture.FileState;
import tools.jackson.core.JacksonException;

/**
 * Compares the files of a case folder with its manifest.
 *
 * @param manifest       empty if it is missing or cannot be parsed
 * @param manifestSha256 of the manifest.json that is there now
 */
record FolderCheck(Optional<StoredManifest> manifest, Optional<String> manifestSha256, List<Difference> differences) {
    private static final int LONGEST_CHECKSUMS = 1 << 20;

    /** @param expected the hash that was noted when the folder was written */
    static FolderCheck of(Path folder, Optional<String> expected) throws IOException {
        SortedMap<String, Path> present = list(folder.toRealPath());
        Path file = present.remove(StoredManifest.NAME);
        Optional<Path> checksums = Optional.ofNullable(present.remove(StoredManifest.CHECKSUMS));
        if (file == null) {
            return withoutManifest(Optional.empty(), Change.REMOVED, "nothing else can be checked without it");
        }
        FileState state = FileState.hashed(file);
        if (state.sha256().isEmpty()) {
            return withoutManifest(Optional.empty(), Change.UNREADABLE, state.problem());
        }
        StoredManifest manifest;
        try {
            manifest = StoredManifest.read(file);
        } catch (IOException | JacksonException malformed) {
            return withoutManifest(state.sha256(), Change.CHANGED, "it is not the manifest of a case folder");
        }

        List<Difference> differences = new ArrayList<>();
        String hash = state.sha256().get();
        Optional<String> listed = checksums.flatMap(FolderCheck::text);
        Optional<String> noted = expected.or(() -> listed.flatMap(FolderCheck::hashOfManifest));
        if (noted.isPresent() && !noted.get().equals(hash)) {
            differences.add(difference(Change.CHANGED, StoredManifest.NAME, "its SHA-256 is " + hash + ", but "
                + noted.get() + (expected.isPresent() ? " was given" : " is in " + StoredManifest.CHECKSUMS)));
        } else if (checksums.isPresent() && !listed.equals(Optional.of(checksums(hash, manifest)))) {
            differences.add(difference(Change.CHANGED, StoredManifest.CHECKSUMS, "it does not agree with the manifest"));
        }
        if (checksums.isEmpty()) {
            differences.add(difference(Change.REMOVED, StoredManifest.CHECKSUMS, ""));
        }
        for (EvidenceFile output : manifest.outputs()) {
            // LibreOffice and Excel keep these lock files beside a table while it is open.
            present.keySet().removeAll(List.of(".~lock." + output.name() + "#", "~$" + output.name()));
            Path path = present.remove(output.name());
            if (path == null) {
                differences.add(difference(Change.REMOVED, output.name(), ""));
            } else {
                EvidenceFile found = EvidenceFile.of(output.name(), FileState.hashed(path));
                compare(Part.CASE_FOLDER, output, found).ifPresent(differences::add);
            }
        }
        present.keySet().forEach(name -> differences.add(difference(Change.ADDED, name, "")));
        return new FolderCheck(Optional.of(manifest), state.sha256(), differences);
    }

    /** How a file differs from what was recorded of it. */
    static Optional<Difference> compare(Part part, EvidenceFile recorded, EvidenceFile found) {
        if (recorded.length().isEmpty()) {
            return Optional.empty();
        }
        if (found.length().isPresent() && !found.length().equals(recorded.length())) {
            return Optional.of(new Difference(part, Change.CHANGED, recorded.name(),
                "it had " + recorded.length().getAsLong() + " bytes, and now has " + found.length().getAsLong()));
        }
        if (found.length().isEmpty()) {
            return Optional.of(new Difference(part, Change.UNREADABLE, recorded.name(), "it is no longer a readable file"));
        }
        if (recorded.sha256().isPresent() && !recorded.sha256().equals(found.sha256())) {
            return Optional.of(new Difference(part, Change.CHANGED, recorded.name(), "its SHA-256 differs"));
        }
        return Optional.empty();
    }

    private static FolderCheck withoutManifest(Optional<String> hash, Change change, String detail) {
        return new FolderCheck(Optional.empty(), hash, List.of(difference(change, StoredManifest.NAME, detail)));
    }

    private static Difference difference(Change change, String name, String detail) {
        return new Difference(Part.CASE_FOLDER, change, name, detail);
    }

    /** Everything below a folder, except folders. Links are not followed. */
    private static SortedMap<String, Path> list(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            paths.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)).forEach(path -> files.put(
                folder.relativize(path).toString().replace(path.getFileSystem().getSeparator(), "/"), path));
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        return files;
    }

    private static Optional<String> text(Path file) {
        FileState state = FileState.of(file);
        if (!state.problem().isEmpty() || state.length() > LONGEST_CHECKSUMS) {
            return Optional.empty();
        }
        try {
            return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<String> hashOfManifest(String checksums) {
        return checksums.lines().filter(line -> line.matches("[0-9a-f]{64}  manifest\\.json")).map(line -> line.split(" ")[0])
            .findFirst();
    }

    /** The manifest.sha256 that belongs to a manifest. */
    private static String checksums(String hash, StoredManifest manifest) {
        StringBuilder lines = new StringBuilder(hash + "  " + StoredManifest.NAME + "\n");
        manifest.outputs().forEach(output -> lines.append(output.sha256().orElse("") + "  " + output.name() + "\n"));
        return lines.toString();
    }
}
