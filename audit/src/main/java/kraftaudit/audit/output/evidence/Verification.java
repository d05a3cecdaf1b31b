package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.output.evidence.Difference.Change;
import kraftaudit.audit.output.evidence.Difference.Part;
import kraftaudit.audit.print.Product;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.FileState;

/**
 * Whether a case folder is unchanged, and whether given copies are its evidence. This is also the JSON of {@code verify}.
 *
 * @param verified          whether there is no difference
 * @param manifestSha256    of the manifest.json that is there now; null if there is none
 * @param manifestHashGiven whether it was compared with a hash from outside the folder
 * @param audited           when the audit began, by the manifest
 * @param folderFiles       number of files that the folder should have
 * @param evidenceChecked   whether copies were given and compared
 * @param hashedFiles       files of the evidence whose whole content was compared
 * @param measuredFiles     files in partition folders that were compared by length, and the newest segments also by their end
 * @param unrecordedFiles   files in folders whose contents the case folder does not list
 */
public record Verification(int schemaVersion, boolean verified, Optional<String> manifestSha256, boolean manifestHashGiven,
    Optional<String> audited, int folderFiles, boolean evidenceChecked, long hashedFiles, long measuredFiles,
    long unrecordedFiles, List<Difference> differences) {
    /** The manifest and its checksums are not among the outputs that the manifest lists. */
    private static final int UNLISTED = 2;

    /**
     * The copies to compare.
     *
     * @param archives those of the PATHs that are archives
     * @param capture  what was found in the PATHs
     * @param problem  why nothing could be found there; empty if something was
     */
    public record Copies(List<Path> archives, Capture capture, String problem) {
    }

    /** Whether a folder has any of the files that only a case folder has. */
    public static boolean isCaseFolder(Path folder) {
        return Stream.of(StoredManifest.NAME, StoredManifest.CHECKSUMS, "report.sarif").map(folder::resolve)
            .anyMatch(Files::exists);
    }

    /**
     * @param manifestSha256 the hash that was noted when the folder was written, in lower case
     * @throws IOException if the folder cannot be listed
     */
    public static Verification of(Path folder, Optional<String> manifestSha256, Optional<Copies> copies) throws IOException {
        FolderCheck checked = FolderCheck.of(folder, manifestSha256);
        List<Difference> differences = new ArrayList<>(checked.differences());
        boolean withEvidence = checked.manifest().isPresent() && copies.isPresent();
        EvidenceCheck evidence = EvidenceCheck.NONE;
        if (withEvidence) {
            StoredManifest manifest = checked.manifest().get();
            differences.addAll(changedArchives(manifest, copies.get().archives()));
            if (copies.get().problem().isEmpty()) {
                evidence = EvidenceCheck.of(folder, manifest, copies.get().capture());
                differences.addAll(evidence.differences());
            } else {
                differences.add(new Difference(Part.EVIDENCE, Change.UNREADABLE, "the copies", copies.get().problem()));
            }
        }
        return new Verification(Product.SCHEMA_VERSION, differences.isEmpty(), checked.manifestSha256(),
            manifestSha256.isPresent(), checked.manifest().map(StoredManifest::started),
            checked.manifest().map(manifest -> manifest.outputs().size() + UNLISTED).orElse(0), withEvidence, evidence.hashed(),
            evidence.partly(), evidence.unrecorded(), differences);
    }

    /** An archive with the name of one that was audited must have its bytes too. Several can have the same name. */
    private static List<Difference> changedArchives(StoredManifest manifest, List<Path> archives) {
        List<Difference> differences = new ArrayList<>();
        for (Path archive : archives) {
            String name = archive.getFileName().toString();
            List<EvidenceFile> namesakes = manifest.archives().stream().filter(recorded -> recorded.name().equals(name)).toList();
            if (!namesakes.isEmpty()) {
                EvidenceFile found = EvidenceFile.of(name, FileState.hashed(archive));
                if (namesakes.stream().noneMatch(recorded -> recorded.sha256().equals(found.sha256()))) {
                    FolderCheck.compare(Part.EVIDENCE, namesakes.get(0), found).ifPresent(differences::add);
                }
            }
        }
        return differences;
    }
}
