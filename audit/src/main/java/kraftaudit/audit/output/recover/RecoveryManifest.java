package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Product;

/**
 * What a recovery has written, for those who have to account for it later.
 *
 * @param schemaVersion raised when a field changes its meaning or goes away
 * @param written       when, by the machine's own clock, in UTC
 * @param clusterId     from meta.properties
 * @param source        what the new log begins with
 * @param added         the new voters; empty for a static quorum, whose settings name them
 * @param voters        the new voters
 * @param files         every other file of the folder
 */
public record RecoveryManifest(int schemaVersion, Product tool, String written, String clusterId, Source source,
                               Optional<Added> added, List<NewVoter> voters, List<File> files) {
    /** Version of this document. */
    public static final int SCHEMA_VERSION = 1;

    /** The copy that was chosen; {@code lastEpoch} and {@code endOffset} (exclusive) are those of what was kept. */
    public record Source(String copy, int lastEpoch, long endOffset, List<SourceFile> files) {
    }

    /**
     * A file of the source. Its first {@code keptLength} bytes are in each new directory.
     *
     * @param sha256 of the whole file
     */
    public record SourceFile(String name, long length, String sha256, long keptLength) {
    }

    /**
     * The end of the new log: NoOp records at offsets {@code [fromOffset, votersOffset)}, then one batch that
     * sets the voters.
     *
     * @param file        name of the segment that holds all of it, in each new directory
     * @param votersBatch the bytes of that batch, two hex digits a byte
     */
    public record Added(String file, int epoch, long fromOffset, long votersOffset, String votersBatch) {
    }

    /** A new voter; {@code newDirectory} is true if this recovery made its directory id. */
    public record NewVoter(int nodeId, String directoryId, boolean newDirectory, List<String> endpoints) {
    }

    /** A file with its hash. */
    public record File(String name, long length, String sha256) {
    }
}
