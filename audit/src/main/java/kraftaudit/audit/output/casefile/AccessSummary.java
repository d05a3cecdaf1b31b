package kraftaudit.audit.output.casefile;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.Status;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.AclChange;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.cluster.Coverage;

/**
 * The ACLs of a cluster at the end of a period, and how they changed during it.
 *
 * @param atEnd    empty if no copy shows the ACLs of that moment
 * @param before   the known ACLs before the first of the changes
 * @param after    the known ACLs after the last of them
 * @param changes  in the order of the log
 * @param settings those that the ACLs do not show
 */
public record AccessSummary(Optional<List<Acl>> atEnd, List<Acl> before, List<Acl> after, List<Change> changes,
    Authorizer settings) {
    public AccessSummary {
        atEnd = atEnd.map(List::copyOf);
        before = List.copyOf(before);
        after = List.copyOf(after);
        changes = List.copyOf(changes);
    }

    /** @param status of its record; empty if it happened in a gap */
    public record Change(AclChange change, Optional<Status> status) {
        /** Empty if no copy shows more of the ACL than its id. */
        public Optional<String> principal() {
            return change.acl().map(acl -> acl.binding().principal());
        }

        /** Whether it widens access: an ALLOW was added, or a DENY removed. */
        public boolean gains() {
            return change.acl().filter(acl -> acl.allows() == change.added()).isPresent();
        }

        Power power() {
            return change.acl().map(Power::of).orElse(Power.LOOK);
        }
    }

    static AccessSummary of(Analysis analysis, Optional<Period> period, QuorumTable table) {
        long from = period.map(Period::from).orElse(0L);
        long to = period.map(Period::to).orElse(Long.MAX_VALUE);
        boolean inLog = table.rows().stream().anyMatch(row -> row.facts().isPresent() || row.place() == QuorumRow.Place.GAP);
        List<Change> changes = analysis.acls().changes().stream()
            .filter(change -> inLog && change.at().offset() >= from && change.at().offset() < to)
            .map(change -> new Change(change, change.after().isPresent() ? Optional.empty()
                : Optional.of(analysis.cluster().status(change.at().offset(), change.at().epoch()))))
            .toList();

        List<QuorumRow> examined = table.rows().stream().filter(row -> row.facts().isPresent()).toList();
        OptionalLong last = examined.stream().flatMapToLong(row -> row.last().stream()).max();
        Optional<List<Acl>> atEnd = last.isPresent() && showsAllAcls(analysis, last.getAsLong())
            ? Optional.of(analysis.acls().at(last.getAsLong())) : Optional.empty();
        long first = Math.max(from, examined.stream().flatMapToLong(row -> row.first().stream()).min().orElse(0));
        long beforeChanges = changes.isEmpty() ? first : Math.min(first, changes.get(0).change().at().offset());
        return new AccessSummary(atEnd, analysis.acls().at(beforeChanges), analysis.acls().at(to), changes,
            Authorizer.of(analysis.settingsFiles(false)));
    }

    private static boolean showsAllAcls(Analysis analysis, long highWatermark) {
        Set<Coverage.Reason> hiding = Set.of(Coverage.Reason.NO_LOG, Coverage.Reason.UNREADABLE, Coverage.Reason.NO_CHECKPOINT,
            Coverage.Reason.IN_ZOOKEEPER);
        return analysis.coverage().within(highWatermark - 1, highWatermark).holes().stream()
            .noneMatch(hole -> hiding.contains(hole.reason()));
    }

    /**
     * The changes, the most powerful right first. Among equals come first those for everybody, then those for more resources,
     * then those of newcomers.
     */
    public List<Change> ranked() {
        Set<String> newcomers = Set.copyOf(newcomers());
        return changes.stream().sorted(Comparator.comparing(Change::power)
            .thenComparing(change -> !change.principal().equals(Optional.of(Acl.EVERYBODY)))
            .thenComparing(change -> change.change().acl().map(acl -> acl.resource().match()).orElse(Resource.Match.WITHOUT_ACL))
            .thenComparing(change -> change.principal().filter(newcomers::contains).isEmpty())).toList();
    }

    /** Those who gained a right that they still have, and had no ACL when the period began. */
    public List<String> newcomers() {
        Set<String> known = before.stream().map(acl -> acl.binding().principal()).collect(Collectors.toSet());
        Set<String> allowed = after.stream().filter(Acl::allows).map(acl -> acl.binding().principal())
            .collect(Collectors.toSet());
        return changes.stream().filter(Change::gains).flatMap(change -> change.principal().stream()).distinct()
            .filter(principal -> allowed.contains(principal) && !known.contains(principal)).toList();
    }
}
