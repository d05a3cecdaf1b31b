package kraftaudit.audit.views.incidents;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.history.DiscardedWrites;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.audit.facts.lineage.BreakIncidents;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.AbsenceWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.UndoneChanges;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.rules.controllers.MissedFetches;
import kraftaudit.audit.rules.controllers.Replacements;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.state.Change;

/**
 * The faults and the routine of one cluster that a period and a filter choose. Each is told whole.
 *
 * @param incidents  worst first, then the routine
 * @param unrecorded the faults that are in no incident
 * @param changes    what people changed in the period
 * @param brokers    the ids of all the cluster's brokers
 * @param lostMajorities for a period without a leader, sentences on the voters that the leader lacked
 * @param truncatedChanges how many lost voter changes of the period only the text logs still show
 * @param breaks     the restores, wipes and splits that are in no incident, each with what it undid
 * @param stalls     the stalled voter changes that stopped the quorum
 * @param late       the times in which it committed late or not at all
 * @param endedBy    the restore or wipe that replaced this log
 * @param accounts   the incidents of the account, worst first
 * @param postMortems the same, with those that the list tells as a part of a restore or a wipe
 * @param byTime     finds the incidents that are near a time
 * @param discards   the writes that were discarded, beyond the usual end of a term
 */
public record ChosenIncidents(CaptureHistory cluster, Coverage coverage, boolean assumedMinIsr, List<Incident> incidents,
    List<Unrecorded> unrecorded, List<Change> changes, List<Integer> brokers,
                              Map<Incident, List<String>> lostMajorities, long truncatedChanges,
                              Map<Break, List<String>> breaks, List<Stall> stalls, List<LateSpell> late,
                                      Optional<Break> endedBy, List<Discard> discards, List<IncidentAccount> accounts,
                                      Analysis analysis, TimeIndex<Incident> byTime, TimeIndex<Unrecorded> unrecordedByTime,
                                      List<IncidentAccount> postMortems) {

    /** All of them, or those of the period to which the analysis was narrowed. */
    public static ChosenIncidents of(Analysis period) {
        return of(period, FaultFilter.ALL);
    }

    public static ChosenIncidents of(Analysis period, FaultFilter filter) {
        List<Incident> incidents = period.incidents().stream().filter(incident -> filter.wants(incident, period))
            .filter(incident -> !Accounts.isOfOtherLog(incident, period))
            .map(Histories.of(period)::completed)
            .toList();
        Map<Incident, List<String>> lostMajorities = new IdentityHashMap<>();
        incidents.forEach(incident -> MissedFetches.before(incident, period.whole())
            .ifPresent(missed -> lostMajorities.put(incident, new MajorityWords(period.whole()).why(missed))));
        for (Incident incident : incidents) {
            List<Absence> faults = Histories.of(period).faultsBehind(incident);
            List<String> replaced = Replacements.ending(faults, period.whole());
            if (!replaced.isEmpty()) {
                Stream<String> causes = AbsenceWords.clauses(faults, Nodes.of(period)::name).stream()
                    .map(IncidentWords::sentence);
                lostMajorities.put(incident, Stream.concat(causes, replaced.stream()).toList());
            }
        }
        List<Stall> stalls = filter.wants(FaultFilter.Own.STALLED_VOTER_CHANGE) ? StallOutages.of(period) : List.of();
        for (Stall stall : stalls) {
            for (Incident incident : incidents) {
                if (StallOutages.continuesAs(stall, incident)) {
                    Stream<String> others = lostMajorities.getOrDefault(incident, List.of()).stream();
                    lostMajorities.put(incident, Stream.concat(others, Stream.of(StallWords.cause(stall))).toList());
                }
            }
        }
        List<Unrecorded> unrecorded =
            Unrecorded.withQuorum(period).stream().filter(fault -> filter.wants(fault, period)).toList();
        List<LateSpell> late = filter.wants(FaultFilter.Own.LATE_COMMITS) ? StallOutages.late(period) : List.of();
        TimeIndex<Incident> byTime = new TimeIndex<>();
        incidents.forEach(incident -> byTime.add(incident, Tells.during(incident)));
        TimeIndex<Unrecorded> unrecordedByTime = new TimeIndex<>();
        unrecorded.forEach(fault -> unrecordedByTime.add(fault, fault.during()));
        Map<Break, List<String>> breaks = breaks(period, incidents, filter);
        // These three are chosen whatever they did to the partitions that were asked for.
        Predicate<Told> tellsOthers = page -> filter.things().name().isEmpty() && (unrecorded.stream().anyMatch(page::tells)
            || stalls.stream().anyMatch(page::tells) || late.stream().anyMatch(page::tells));
        List<Told> pages = Accounts.incidents(period).stream().map(Told::new)
            .filter(page -> filter.wants(page.account()) || byTime.near(page.account().time()).anyMatch(page::tells)
                || tellsOthers.test(page)).toList();
        List<IncidentAccount> accounts = pages.stream()
            .filter(page -> page.account().hasSeriousLoss() || !isToldAsBreak(page, byTime, breaks.keySet()))
            .map(Told::account).toList();
        return new ChosenIncidents(period.cluster(), period.coverage(), period.health().assumedMinIsr(), incidents, unrecorded,
            period.journal().changes().stream().filter(filter::wants).toList(), Nodes.of(period).brokers(),
            Collections.unmodifiableMap(lostMajorities), truncatedChanges(period), breaks, stalls,
            late, Generations.of(period).endedBy().filter(end -> end.kind().isSuccession()),
            DiscardedWrites.of(period).all().stream().filter(lost -> lost.isNotable()
                && filter.wants(FaultFilter.Own.DISCARDED_WRITES) && Interval.at(lost.from()).overlaps(period.times())).toList(),
            accounts, period, byTime, unrecordedByTime,
            Stream.concat(pages.stream().map(Told::account), betweenLogs(period, breaks.keySet()).filter(filter::wants))
                .toList());
    }

    /** A generation's period begins with its first record. These incidents ended before that, but after the earlier log. */
    private static Stream<IncidentAccount> betweenLogs(Analysis period, Set<Break> chosen) {
        if (Generations.beginningOf(period).filter(chosen::contains).isEmpty()) {
            return Stream.empty();
        }
        long earlierEnd = Generations.endOfEarlierLogs(period).orElse(Long.MAX_VALUE);
        return Accounts.incidents(period.whole()).stream()
            .filter(incident -> earlierEnd < incident.time().last() && incident.time().last() < period.times().first());
    }

    private static Map<Break, List<String>> breaks(Analysis period, List<Incident> incidents, FaultFilter filter) {
        boolean hasSplit = incidents.stream().anyMatch(incident -> incident.type() == Incident.Type.SPLIT);
        Map<Break, List<String>> breaks = new LinkedHashMap<>();
        for (Break event : Generations.breaksOf(period)) {
            boolean isThatSplit = hasSplit && !event.kind().isSuccession() && !event.during().hasEnd();
            if (event.during().overlaps(period.times()) && !isThatSplit && filter.wants(event)) {
                breaks.put(event, UndoneChanges.sentences(event, period));
            }
        }
        return Collections.unmodifiableMap(breaks);
    }

    /** The faults that have an entry of their own. The worst come first, in the order of these lists. */
    public record WorstFirst(List<Break> breaks, List<Incident> worse, List<Stall> stalls, List<LateSpell> late,
                             List<Incident> lesser) {
    }

    WorstFirst worstFirst() {
        List<Incident> own = incidents.stream().filter(one -> !one.planned() && !isToldAsBreak(one)).toList();
        long longest = Stream.concat(stallsByThemselves().stream().map(StallOutages::during),
            late.stream().map(StallOutages::during)).mapToLong(time -> time.last() - time.first()).max().orElse(0);
        // Only a loss of data, offline partitions or a longer time without a leader are worse than commits that wait.
        List<Incident> worse = own.stream().takeWhile(one -> one.mayLoseData() || !one.offline().isEmpty()
            || one.of(Episode.Type.NO_QUORUM_LEADER).stream().anyMatch(gap -> gap.milliseconds(analysis.last()) >= longest))
            .toList();
        return new WorstFirst(List.copyOf(breaks.keySet()), worse, stallsByThemselves(), late,
            own.subList(worse.size(), own.size()));
    }

    /** The incidents of the account that have no number, because they are a part of a restore or a wipe. */
    List<IncidentAccount> ofBreaks() {
        Set<IncidentAccount> numbered = Collections.newSetFromMap(new IdentityHashMap<>());
        numbered.addAll(accounts);
        return postMortems.stream().filter(account -> !numbered.contains(account)).toList();
    }

    /** The faults of followers during a time of late commits. */
    List<Unrecorded> faultsIn(LateSpell spell) {
        return unrecorded.stream().filter(fault -> fault.lasts() == spell.isOngoing() && !fault.nodes().isEmpty()
            && spell.followers().containsAll(fault.nodes()) && fault.during().overlaps(StallOutages.during(spell))).toList();
    }

    /** The stalls that are no part of an incident of the metadata log. */
    List<Stall> stallsByThemselves() {
        return stalls.stream().filter(stall -> incidents.stream().noneMatch(one -> StallOutages.continuesAs(stall, one)))
            .toList();
    }

    /** The restarts for a restore or a wipe are the same event. A fault during a split keeps its own entry. */
    boolean isToldAsBreak(Incident incident) {
        return isToldAsBreak(incident, breaks.keySet());
    }

    private static boolean isToldAsBreak(Told page, TimeIndex<Incident> byTime, Set<Break> breaks) {
        List<Incident> told = breaks.isEmpty() ? List.of() : byTime.near(page.account().time()).filter(page::tells).toList();
        return !told.isEmpty() && told.stream().allMatch(incident -> isToldAsBreak(incident, breaks));
    }

    private static boolean isToldAsBreak(Incident incident, Set<Break> breaks) {
        return breaks.stream().filter(event -> event.cause().isSuccession())
            .anyMatch(event -> BreakIncidents.isReturnFrom(event, incident));
    }

    /** What the incidents that are told as a break show beyond the stops for it, such as a broker that halted. */
    List<String> faultsIn(Break event) {
        List<Incident> own = incidents.stream()
            .filter(incident -> isToldAsBreak(incident) && BreakIncidents.isReturnFrom(event, incident)).toList();
        List<Absence> faults = own.stream().flatMap(incident -> incident.absences().stream())
            .filter(absence -> !BreakIncidents.isPlanned(absence) && (absence.isStated() || absence.cause().isShown())).toList();
        Stream<String> outages = own.stream().filter(incident -> event.kind().isSuccession() && !incident.offline().isEmpty())
            .map(IncidentWords::outage);
        return Stream.concat(AbsenceWords.clauses(faults).stream(), outages).toList();
    }

    private static long truncatedChanges(Analysis period) {
        return QuorumChanges.of(period.whole().quorum()).all().stream()
            .filter(QuorumChange::isLost)
            .filter(change -> change.isOnlyLogged())
            .filter(change -> Interval.at(change.timestamp().orElse(-1)).overlaps(period.times())).count();
    }

    /** The highest severity that the audit gives these faults. Each of them is at least a note. */
    public Optional<Severity> worst(ClusterReport audit) {
        if (breaks.keySet().stream().anyMatch(event -> event.isCertain() && event.kind().isSuccession())) {
            return Optional.of(Severity.VIOLATION);
        }
        if (unrecorded.isEmpty() && breaks.isEmpty() && stalls.isEmpty() && late.isEmpty() && accounts.isEmpty()
            && incidents.stream().allMatch(Incident::planned)) {
            return Optional.empty();
        }
        Set<RootCause> shown = incidents.stream().map(RootCause::of).collect(Collectors.toSet());
        Histories histories = Histories.of(audit.analysis());
        if (accounts.stream().anyMatch(IncidentAccount::hasSeriousLoss)) {
            return Optional.of(Severity.VIOLATION);
        }
        Severity worst = stalls.stream().anyMatch(Stall::isOngoing) || late.stream().anyMatch(LateSpell::isOngoing)
                ? Severity.IRREGULAR : Severity.NOTE;
        for (Finding finding : audit.findings()) {
            boolean ofIncident = finding.assessments().stream().flatMap(one -> one.incident().stream())
                .anyMatch(incident -> shown.contains(RootCause.of(histories.completed(incident))));
            boolean ofUnrecorded = finding.assessments().stream()
                .anyMatch(one -> unrecorded.stream().anyMatch(fault -> fault.isAssessedBy(one)));
            if ((ofIncident || ofUnrecorded) && finding.severity().atLeast(worst)) {
                worst = finding.severity();
            }
        }
        return Optional.of(worst);
    }

    /** The discarded writes that no chosen incident tells of. */
    List<Discard> discardsByThemselves() {
        return discards.stream().filter(lost -> incidents.stream().filter(one -> !one.planned() && !isToldAsBreak(one))
            .noneMatch(one -> DiscardedWrites.of(analysis).in(one).contains(lost))).toList();
    }
}
