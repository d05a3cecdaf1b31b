package kraftaudit.gui.explore;

import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.changes.QuorumChange;

/** Pairs the diagnoses of a cluster with the incidents of its account. Several diagnoses can be about one incident. */
public final class Stories {
    /** A diagnosis can have the time at which Kafka noticed a fault. */
    private static final long NOTICED_MS = 20_000;

    private final List<Diagnosis> diagnoses;
    private final List<IncidentAccount> incidents;
    private final Map<Diagnosis, IncidentAccount> accounts = new IdentityHashMap<>();
    private final Map<Incident, IncidentAccount> ofRecorded = new IdentityHashMap<>();

    Stories(Analysis analysis, List<Diagnosis> diagnoses, QuorumMarks marks) {
        this.diagnoses = diagnoses;
        incidents = Accounts.incidents(analysis);
        analysis.unplanned().forEach(recorded -> incidents.stream().filter(account -> new Tells(account).recorded(recorded))
            .findFirst().ifPresent(account -> ofRecorded.put(recorded, account)));
        // A lost voter change or a restore says more than the faults around it.
        Predicate<Diagnosis> standsAlone = one -> marks.breakOf(of(one)).isPresent()
            || marks.changeOf(one).flatMap(marks::change).filter(QuorumChange::isLost).isPresent();
        diagnoses.stream().filter(standsAlone.negate()).forEach(diagnosis -> diagnosis.incident().map(ofRecorded::get)
            .or(() -> incidents.stream().filter(account -> isAbout(diagnosis, account)).findFirst())
            .ifPresent(account -> accounts.put(diagnosis, account)));
    }

    /** A setting or a file can be wrong on the same node at the same time, so a common time and node are not enough. */
    private static boolean isAbout(Diagnosis diagnosis, IncidentAccount account) {
        boolean isNear = diagnosis.time().stream()
            .anyMatch(time -> account.time().overlaps(new Interval(time - NOTICED_MS, time + NOTICED_MS)));
        boolean isOfCulprit = account.faults().stream()
            .anyMatch(fault -> !Collections.disjoint(fault.nodes(), diagnosis.causeNodes()));
        boolean isOfQuorum = !account.heldUp().isEmpty() && diagnosis.findings().stream().limit(1)
            .allMatch(finding -> EnumSet.of(Family.H, Family.V).contains(finding.rule().family())
                || diagnosis.rules().contains(RuleId.E13));
        return switch (diagnosis.urgency()) {
            case OVER -> isNear && (isOfCulprit || isOfQuorum);
            case LOST -> isNear && account.hasSeriousLoss() && !diagnosis.partitions().isEmpty();
            case DOWN, AT_RISK -> new Tells(account).lasts()
                && (isOfCulprit || isOfQuorum && diagnosis.urgency() == Urgency.DOWN);
            case ACT_NOW, UNCERTAIN -> false;
        };
    }

    /** The worst first. */
    public List<IncidentAccount> incidents() {
        return incidents;
    }

    /** The incident of the account that includes one of the records. */
    public Optional<IncidentAccount> accountOf(Incident recorded) {
        return Optional.ofNullable(ofRecorded.get(recorded));
    }

    public Story of(Diagnosis diagnosis) {
        return new Story(Optional.of(diagnosis), Optional.ofNullable(accounts.get(diagnosis)), diagnosis.incident(),
            OptionalLong.empty());
    }

    /** As its first diagnosis tells it, or else by itself. */
    public Story of(IncidentAccount account) {
        return diagnoses.stream().filter(diagnosis -> accounts.get(diagnosis) == account).findFirst().map(this::of)
            .orElseGet(() -> new Story(Optional.empty(), Optional.of(account), Optional.empty(), OptionalLong.empty()));
    }

    public Story of(Incident recorded) {
        return diagnoses.stream().filter(diagnosis -> diagnosis.incident().orElse(null) == recorded).findFirst().map(this::of)
            .or(() -> accountOf(recorded).map(this::of)).orElseGet(() -> Story.of(recorded));
    }

    /** The worst incident in a time. */
    public Optional<Story> during(Interval time) {
        return incidents.stream().filter(account -> account.time().overlaps(time)).findFirst().map(this::of);
    }
}
