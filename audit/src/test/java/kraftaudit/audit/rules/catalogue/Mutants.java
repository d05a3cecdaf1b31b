package kraftaudit.audit.rules.catalogue;

import java.util.List;
import java.util.stream.Stream;

/** The mutants for all rules. */
final class Mutants {
    static final List<Mutant> ALL = Stream.of(FileMutants.ALL, OffsetMutants.ALL, EpochMutants.ALL, VoterMutants.ALL,
        LevelMutants.ALL,
        CheckpointMutants.ALL, IdentityMutants.ALL, TransactionMutants.ALL, BranchMutants.ALL, HealthMutants.ALL,
            StartMutants.ALL)
        .flatMap(List::stream).toList();

    private Mutants() {
    }
}
