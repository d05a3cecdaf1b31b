package kraftaudit.audit.output.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.text.Jackson;
import tools.jackson.databind.JsonNode;

/**
 * What verifying needs of a manifest.json. Only fields that every release has written are read.
 *
 * @param outputs  the other files of the case folder
 * @param files    the evidence
 * @param archives the PATHs that were archives, by their own names
 * @param started  when the audit began
 */
record StoredManifest(List<EvidenceFile> outputs, List<EvidenceFile> files, List<EvidenceFile> archives, String started) {
    static final String NAME = "manifest.json";
    static final String CHECKSUMS = "manifest.sha256";

    /** @throws IOException if the file is JSON, but not the manifest of a case folder */
    static StoredManifest read(Path file) throws IOException {
        JsonNode manifest = Jackson.MAPPER.readTree(file.toFile());
        if (!manifest.path("outputs").isArray() || !manifest.path("files").isArray()) {
            throw new IOException("it does not list the files of a case folder");
        }
        List<EvidenceFile> outputs = new ArrayList<>();
        manifest.get("outputs").forEach(output -> outputs.add(file(output.path("name").asString(""), output, "sha256")));
        List<EvidenceFile> files = new ArrayList<>();
        manifest.get("files").forEach(input -> files.add(file(input.path("name").asString(""), input, "sha256Before")));
        List<EvidenceFile> archives = new ArrayList<>();
        for (JsonNode input : manifest.path("inputs")) {
            if (input.path("archive").asBoolean(false)) {
                archives.add(file(input.path("path").asString("").replaceFirst("(?s).*[/\\\\]", ""), input, "sha256Before"));
            }
        }
        return new StoredManifest(outputs, files, archives, manifest.path("run").path("started").asString(""));
    }

    private static EvidenceFile file(String name, JsonNode entry, String hashField) {
        OptionalLong length = entry.hasNonNull("length") ? OptionalLong.of(entry.get("length").asLong(0)) : OptionalLong.empty();
        return new EvidenceFile(name, length, Optional.ofNullable(entry.path(hashField).stringValue(null)), 0);
    }
}
