package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/**
 * H01 to H09: incidents as findings. An incident breaks each rule that one of its episodes is about; routine breaks none.
 * Election storms, lost changes and splits have their own rules: E10, R02 and R01.
 */
final class HealthRules {
    static final List<Rule> ROWS = List.of(
        row(RuleId.H01, "Outside routine, every partition has a leader and its min ISR", NOTE, IRREGULAR,
            Episode::isOutage),
        row(RuleId.H02, "No replica that is out of sync becomes a leader", IRREGULAR, IRREGULAR,
            episode -> episode.type() == Episode.Type.UNCLEAN_ELECTION),
        row(RuleId.H03, "Brokers leave in order and come back", NOTE, IRREGULAR,
            episode -> episode.type() == Episode.Type.BROKER_DOWN),
        row(RuleId.H04, "No broker loses a log directory", NOTE, IRREGULAR,
            episode -> episode.trigger().type() == Cause.Type.DIRECTORY_FAILED),
        row(RuleId.H05, "Replicas on brokers that are online come back into sync", IRREGULAR, IRREGULAR,
            episode -> episode.type() == Episode.Type.OUT_OF_SYNC),
        row(RuleId.H06, "Reassignments finish", IRREGULAR, IRREGULAR,
            episode -> episode.type() == Episode.Type.REASSIGNMENT),
        row(RuleId.H07, "The quorum elects a new leader within seconds", NOTE, NOTE,
            episode -> episode.type() == Episode.Type.NO_QUORUM_LEADER),
        row(RuleId.H08, "Every copied voter follows the log to its end", NOTE, NOTE,
            episode -> episode.type() == Episode.Type.VOTER_DOWN || episode.type() == Episode.Type.VOTER_ENDS_EARLY),
        rule(RuleId.H09, "A node restarts only as part of planned work", NOTE, Set.of(), HealthRules::planned),
        rule(RuleId.H10, "Kafka's text logs report no fatal error and no serious trouble", IRREGULAR, Set.of(),
            LoggedTrouble::check),
        rule(RuleId.H11, "Every replica is on a registered broker", IRREGULAR, Set.of(), EndRules::replicasOnBrokers),
        rule(RuleId.H12, "Every node answers the others at the end", IRREGULAR, Set.of(), EndRules::nodesAnswer),
        rule(RuleId.H13, "The active controller neither freezes nor is cut off", NOTE, Set.of(), HealthRules::leadersStay),
        rule(RuleId.H14, "The disks, addresses and settings of the controllers let the quorum work", IRREGULAR, Set.of(),
            MemberAdvice::check));

    private HealthRules() {
    }

    /** @param lasting the severity if an episode lasts when the log ends */
    private static Rule row(RuleId id, String title, Severity severity, Severity lasting, Predicate<Episode> about) {
        return rule(id, title, severity, Set.of(), (Check.OnCluster) (input, verdict) -> {
            Analysis analysis = input.analysis();
            for (Incident incident : analysis.unplanned()) {
                List<Episode> episodes = incident.episodes().stream().filter(about).toList();
                if (!episodes.isEmpty() && incident.type() != Incident.Type.UNEXPLAINED_RESTART) {
                    boolean lasts = episodes.stream().anyMatch(Episode::lasts);
                    verdict.broken(lasts ? lasting : severity, where(input.cluster(), episodes.get(0).from()), "", "",
                        words(incident, episodes.get(0), lasts), assess(input, incident, episodes.get(0)));
                }
            }
            if (id == RuleId.H06) {
                EndRules.throttles(input, verdict);
            }
            if (id == RuleId.H08) {
                UnfinishedNodes.checkFetches(input, verdict);
            }
            cover(input.period(), id == RuleId.H01, verdict);
        });
    }

    private static List<Assessment> assess(ClusterInput input, Incident incident, Episode first) {
        if (first.type() == Episode.Type.UNCLEAN_ELECTION) {
            return UncleanElections.of(input.analysis(), incident);
        }
        return assess(input, incident);
    }

    private static List<Assessment> assess(ClusterInput input, Incident incident) {
        Assessment own = IncidentAssessments.of(input.analysis(), incident);
        boolean outage = incident.episodes().stream().anyMatch(Episode::isOutage);
        Assessment.Role underPattern = outage ? Assessment.Role.CONSEQUENCE : Assessment.Role.DETAIL;
        return RepeatedTrouble.of(input.period(), RootCause.of(incident)).map(all -> List.of(all, own.as(underPattern)))
            .orElse(List.of(own));
    }

    private static void planned(ClusterInput input, Verdict verdict) {
        for (Incident incident : input.analysis().unplanned()) {
            if (incident.type() == Incident.Type.UNEXPLAINED_RESTART) {
                verdict.broken(NOTE, where(input.cluster(), incident.from()), "", "", IncidentWords.summary(incident),
                    assess(input, incident));
            }
        }
        cover(input.period(), false, verdict);
    }

    private static void leadersStay(ClusterInput input, Verdict verdict) {
        verdict.otherwise("needs the text logs of the controllers");
        if (input.textLogs().whole().nodes().isEmpty()) {
            return;
        }
        verdict.examined(input.analysis().absences().terms().size());
        RepeatedTrouble.report(input.period(), fault -> fault.lostTerm().isPresent(), verdict);
    }

    private static String words(Incident incident, Episode first, boolean lasts) {
        if (first.isOutage()) {
            return IncidentWords.outage(incident) + "; " + IncidentWords.summary(incident);
        }
        if (first.type() == Episode.Type.UNCLEAN_ELECTION) {
            return IncidentWords.unclean(incident) + "; " + IncidentWords.trigger(incident);
        }
        boolean partOfOther = first.type() == Episode.Type.VOTER_DOWN && incident.type() != Incident.Type.VOTERS_BEHIND;
        return (partOfOther ? IncidentWords.voters(incident) : IncidentWords.trigger(incident))
            + (lasts ? "; this is not over when the log ends" : "");
    }

    /** @param needsStart whether the rule needs the state of partitions before their first record */
    private static void cover(Analysis analysis, boolean needsStart, Verdict verdict) {
        Coverage coverage = analysis.coverage();
        coverage.from().ifPresent(from -> verdict.examined(Math.max(1, analysis.journal().count())));
        List<Coverage.Hole> holes = coverage.holes().stream().filter(hole -> switch (hole.reason()) {
            case NO_LOG -> false;
            case DELETED_TOPICS, EARLY_HEALTH -> needsStart;
            default -> true;
        }).toList();
        if (!holes.isEmpty()) {
            verdict.undecided("not examined: " + CoverageWords.holes(holes));
        }
        verdict.otherwise("no copy holds a log");
    }

    static Where where(CaptureHistory cluster, Origin at) {
        long offset = at.offset() + (at.checkpoint() ? 1 : 0);
        String copy = cluster.copies().stream().filter(one -> one.held().has(offset, at.epoch()))
            .map(one -> one.id().name()).findFirst().orElse("");
        return new Where(copy, OptionalLong.of(offset), OptionalInt.of(at.epoch()), OptionalLong.of(at.timestamp()),
            Optional.empty(), false);
    }
}
