package kraftaudit.audit.output.evidence;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.capture.FileState;

/**
 * What identifies one file of the evidence.
 *
 * @param name       as in reports
 * @param length     empty for a folder, and for a file that could not be read
 * @param sha256     empty if only the name and the length identify it
 * @param hashedFrom position of the first byte that the hash covers; it always reaches to the end
 */
record EvidenceFile(String name, OptionalLong length, Optional<String> sha256, long hashedFrom) {
    static EvidenceFile of(String name, FileState state) {
        OptionalLong length = state.problem().isEmpty() ? OptionalLong.of(state.length()) : OptionalLong.empty();
        return new EvidenceFile(name, length, state.sha256(), 0);
    }

    EvidenceFile named(String other) {
        return new EvidenceFile(other, length, sha256, hashedFrom);
    }

    boolean isHashedWhole() {
        return sha256.isPresent() && hashedFrom == 0;
    }
}
