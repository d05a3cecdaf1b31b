package kraftaudit.audit.answers;

import java.util.List;
import java.util.OptionalLong;
import kraftaudit.replay.Branch;

/**
 * How reports name a branch: by its copies and where it forks.
 *
 * @param main       whether proofs and epochs favour it
 * @param forkOffset first offset at which it differs from the main branch; for a branch that is {@code apart}, its own first
 *                   offset; empty for the main branch
 * @param apart      whether it shares no offset with another branch, so that nothing shows that they part
 * @param copies     names of the copies that hold it
 */
public record BranchName(boolean main, OptionalLong forkOffset, boolean apart, List<String> copies) {
    /** Where it parts, a clause without a full stop; empty for the main branch. */
    public String parting() {
        return main ? "" : apart ? "which shares no offset with the main branch"
            : "which diverges at offset " + forkOffset.orElse(0);
    }

    /** The name of a branch. */
    public static BranchName of(Branch branch) {
        return new BranchName(branch.isMain(), branch.forkOffset(), branch.apart(), branch.holders());
    }
}
