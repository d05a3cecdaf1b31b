package kraftaudit.replay.quorum.changes;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;

/** The records and checkpoints that set the voters or the kraft.version, each joined with its entry in the list of changes. */
final class ChangeRecords {
    private final Map<QuorumChange.Identity, QuorumChange> changes = new HashMap<>();
    private final Map<QuorumChange, Transition> byChange = new HashMap<>();
    private final Map<Branch, List<Transition>> byBranch = new IdentityHashMap<>();

    /** @param written the records of each branch, including those that it shares with others */
    ChangeRecords(List<Branch> branches, Map<Branch, List<Transition>> written, List<QuorumChange> all) {
        for (QuorumChange change : all) {
            change.offset().ifPresent(at -> changes.put(new QuorumChange.Identity(at, change.epoch(), change.effect().after()),
                    change));
        }
        for (Branch branch : branches) {
            List<Transition> records = written.get(branch).stream().map(this::withOutcome).toList();
            records.forEach(record -> changeOf(record).ifPresent(change -> byChange.putIfAbsent(change, record)));
            byBranch.put(branch, records.stream().filter(record -> record.offset() >= branch.forkOffset().orElse(-1)).toList());
        }
    }

    /** A text log can show the loss of a record that the copies leave open. It never proves a commit. */
    private Transition withOutcome(Transition record) {
        boolean isLost = changeOf(record).filter(QuorumChange::isLost).isPresent();
        return new Transition(record.change(), record.appended(), record.leader(), isLost ? Status.LOST : record.status(),
            record.proofs(), record.overlaps(), record.holders(), record.logEnd());
    }

    Optional<QuorumChange> changeOf(Transition record) {
        if (!(record.change() instanceof Transition.Voters voters)) {
            return Optional.empty();
        }
        Cause cause = record.appended();
        OptionalInt epoch = cause.kind() == Cause.Kind.CHECKPOINT ? OptionalInt.empty() : OptionalInt.of(cause.epoch());
        return Optional.ofNullable(changes.get(new QuorumChange.Identity(cause.offset(), epoch, Effect.ids(voters.after()))));
    }

    Optional<Transition> recordOf(QuorumChange change) {
        return Optional.ofNullable(byChange.get(change));
    }

    List<Transition> of(Branch branch) {
        return byBranch.get(branch);
    }
}
