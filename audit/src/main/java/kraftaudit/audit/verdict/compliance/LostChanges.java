package kraftaudit.audit.verdict.compliance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Names the lost voter changes for {@code --accept}. */
public final class LostChanges {
    private LostChanges() {
    }

    public static Stream<QuorumChange> of(QuorumTable table) {
        return table.allChanges().stream().filter(QuorumChange::isLost);
    }

    /** Such as {@code add-4-at-54}, with the offset. It stays the same when only a text log still shows the change. */
    public static String id(QuorumChange change) {
        String what = switch (change.kind()) {
            case ADD, NEW_DISK -> "add";
            case REMOVE -> "remove";
            case NEW_ADDRESS, NEW_VERSIONS -> "update";
            case TO_DYNAMIC -> "upgrade";
            case STATIC_LIST, OTHER -> "change";
        };
        String voter = change.voterId().isPresent() ? "-" + change.voterId().getAsInt() : "";
        return what + voter + "-at-" + change.offset().orElseThrow();
    }

    /** The operator's reason for giving a change up. */
    public static Optional<String> acceptance(QuorumChange change, ComplianceRequest request) {
        return Optional.of(change).filter(one -> one.isLost())
            .map(lost -> request.accepted().get(id(lost)));
    }

    /** A message about the first accepted id that is not among these. */
    public static Optional<String> unknownId(ComplianceRequest request, Stream<String> ids) {
        List<String> known = ids.distinct().toList();
        return request.accepted().keySet().stream().filter(id -> !known.contains(id) && !id.equals(Witnesses.ALL)).sorted()
            .findFirst().map(id -> "no lost change or moment without a witness has the id '" + id + "'; these copies show "
                + (known.isEmpty() ? "none" : Names.some(known.stream())));
    }
}
