package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.views.audit.Documents;

/**
 * The facts about one run. Unlike every other file, it differs from run to run.
 *
 * @param schemaVersion raised when a field is removed or changes its meaning
 * @param caseName      as given with --case
 * @param examiner      as given with --examiner
 * @param verdict       the first line of the report
 * @param inputs        the PATHs
 * @param files         every file found in them, whether it was used or not
 * @param outputs       every other file of the package except {@code manifest.sha256}
 */
public record Manifest(int schemaVersion, Tool tool, RuleSet rules, Documents.ProfileDocument profile, Run run,
    Optional<String> caseName, Optional<String> examiner, String verdict, int exitCode, List<Input> inputs, List<InputFile> files,
    List<Output> outputs) {
    /** The current version of this format. */
    public static final int SCHEMA_VERSION = 1;

    /**
     * The program.
     *
     * @param build name and SHA-256 of each of its own jars; empty if it does not run from jars
     */
    public record Tool(String name, String version, List<Output> build) {
    }

    /** The rule catalogue: the number of rules, and the SHA-256 of {@code rules --format csv}. */
    public record RuleSet(int count, String sha256) {
    }

    /**
     * The run and the machine.
     *
     * @param started by the machine's own clock, in UTC
     * @param zone    the machine's time zone; no output depends on it
     */
    public record Run(List<String> commandLine, String workingDirectory, String started, String ended, String zone,
        String javaVersion, String javaVendor, String javaVm, String osName, String osVersion, String osArchitecture) {
    }

    /**
     * A PATH.
     *
     * @param archive     whether it is an archive; then its own length and hashes are given too
     * @param sha256After as in {@link InputFile}
     */
    public record Input(String path, String realPath, boolean archive, Optional<Long> length, Optional<String> modified,
        Optional<String> sha256Before, Optional<String> sha256After) {
    }

    /**
     * A file in one of the PATHs. The hashes are null for a folder that was not entered and for a file that could not be
     * read.
     *
     * @param name         relative to the PATH, as everywhere in the package
     * @param used         whether the audit reads any of it; evidence.csv says how much
     * @param why          why the file was not used or, if it was, what it is
     * @param sha256Before of the bytes that were read, computed while reading them
     * @param sha256After  of the file at the end of the run. If the system shows that nothing has touched the file, it is the
     *                     same hash, without reading the file again
     * @param changed      whether the file changed after it was read
     */
    public record InputFile(String name, String kind, boolean used, String why, Optional<Long> length, Optional<String> modified,
                     Optional<String> sha256Before, Optional<String> sha256After, boolean changed) {
    }

    /** A file with its hash. */
    public record Output(String name, long length, String sha256) {
    }
}
