package kraftaudit.audit.verdict.compliance;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.order.CopyDates;

/** Whether copies are recent enough, so that a scheduled job cannot keep passing on old ones. */
public final class Age {
    private Age() {
    }

    /** Why a cluster's copies fail {@code --max-age}, as a clause; empty if they do not. */
    public static Optional<String> objection(Analysis cluster, Duration maxAge, Instant now) {
        long newest = cluster.last().timestamp();
        if (now.minus(maxAge).isAfter(Instant.ofEpochMilli(newest))) {
            return Optional.of(Times.isTime(newest) ? "its newest record is from " + Times.second(newest)
                : "it has no record");
        }
        // Such a record would pass for a new one until its day has come.
        if (now.plus(maxAge).isBefore(Instant.ofEpochMilli(newest))) {
            return Optional.of("its newest record is dated " + Times.second(newest) + ", so a clock is wrong");
        }
        List<Integer> voters = voters(cluster);
        long recent = voters.stream().flatMap(id -> newestOf(id, cluster).stream())
            .filter(time -> !time.isBefore(now.minus(maxAge))).count();
        return oldVoters(cluster, maxAge, now).filter(any -> recent <= voters.size() / 2)
            .map(old -> "there is no recent copy of a majority of the voters, because " + old);
    }

    /** A clause that names each current voter whose copies are all too old; empty if there is none. */
    public static Optional<String> oldVoters(Analysis cluster, Duration maxAge, Instant now) {
        List<String> clauses = voters(cluster).stream().flatMap(id -> newestOf(id, cluster).filter(now.minus(maxAge)::isAfter)
            .map(time -> "the log of controller " + id + " ends at " + Times.second(time.toEpochMilli())).stream()).toList();
        return clauses.isEmpty() ? Optional.empty() : Optional.of(English.and(clauses));
    }

    private static List<Integer> voters(Analysis cluster) {
        return cluster.cluster().main().flatMap(Branch::lastVoters).stream().flatMap(set -> set.ids().stream()).toList();
    }

    private static Optional<Instant> newestOf(int node, Analysis cluster) {
        return cluster.cluster().series().of(node).stream().flatMapToLong(copy -> CopyDates.lastWritten(copy).stream())
            .mapToObj(Instant::ofEpochMilli).max(Instant::compareTo);
    }

    static Judgement judge(Analysis cluster, Duration maxAge) {
        Instant now = Instant.now();
        String passed = "The newest record is from " + Times.second(cluster.last().timestamp())
            + oldVoters(cluster, maxAge, now).map(", but "::concat).orElse("") + ".";
        return objection(cluster, maxAge, now)
            .map(why -> Judgement.incomplete("The copied log does not meet --max-age: " + why + ".",
                NextStep.of("Copy the controllers again, and check their clocks and the job that takes the copies.")))
            .orElseGet(() -> Judgement.pass(passed, "the record at offset " + Names.number(cluster.last().offset())));
    }
}
