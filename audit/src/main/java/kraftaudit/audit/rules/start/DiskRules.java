package kraftaudit.audit.rules.start;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.disk.Blocked;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.settings.Behaviour;

/** D01 to D03: free space, retention, and who may write the log directories. */
final class DiskRules {
    private static final RuleId RETENTION = RuleId.D02;
    private static final String NOT_NOTED = "needs an archive of kraft-audit collect";

    /** The rows of the catalogue. */
    static final List<Rule> ROWS = List.of(
        StartRules.row(SpaceChecks.RULE, "The file system of every log directory has free space", NOT_NOTED,
            analysis -> Disks.of(analysis).measured().size()),
        StartRules.rule(RETENTION, "Nothing blocks the retention or compaction of a partition", Severity.IRREGULAR,
            (Check.OnCluster) DiskRules::retention),
        StartRules.row(OwnerChecks.RULE, "Kafka's user may write the log directories", NOT_NOTED, DiskRules::withOwners));

    private DiskRules() {
    }

    private static long withOwners(Analysis analysis) {
        return analysis.nodes().stream().flatMap(node -> node.disks().stream())
            .filter(disk -> !Disks.of(analysis).files(disk).owners().isEmpty()).count();
    }

    private static void retention(ClusterInput input, Verdict verdict) {
        Blocked.All all = Blocked.All.of(input.analysis());
        verdict.examined(all.examined());
        verdict.otherwise("no partition folder was copied");
        Map<List<Object>, List<Blocked>> alike = all.replicas().stream().collect(Collectors.groupingBy(
            blocked -> List.of(blocked.broker(), blocked.obstacle().why(), blocked.certain()), LinkedHashMap::new,
            Collectors.toList()));
        alike.values().forEach(replicas -> report(input.analysis(), replicas, verdict));
    }

    /** @param replicas of one broker, with one reason */
    private static void report(Analysis analysis, List<Blocked> replicas, Verdict verdict) {
        Blocked largest = replicas.stream().max(Comparator.comparingLong(blocked -> blocked.obstacle().bytes())).orElseThrow();
        List<String> names = replicas.stream().map(blocked -> blocked.obstacle().partition()).toList();
        String kept = Names.some(names.stream()) + " ("
            + Names.bytes(replicas.stream().mapToLong(blocked -> blocked.obstacle().bytes()).sum()) + ")";
        String what;
        Assessment assessment;
        if (largest.obstacle().why() == Why.CLEANER_DISABLED) {
            what = "broker " + largest.broker() + " never compacts or deletes " + kept + ", because log.cleaner.enable is false";
            assessment = Assessment.of(Urgency.AT_RISK, DiskRules.class, "").needs(Action.of(Action.Type.CHANGE_SETTING,
                List.of(largest.broker()), "Unless that is intended, remove log.cleaner.enable from its settings. "
                + "Kafka then deletes the older values of each key in compacted topics."));
        } else {
            what = "a timestamp in the future " + (largest.certain() ? "blocks" : "may block") + " the "
                + (largest.ofCompaction() ? "compaction" : "retention") + " of " + kept + " on broker " + largest.broker();
            assessment = future(largest, Releases.of(analysis, largest.broker()));
        }
        verdict.broken(largest.certain() ? Severity.IRREGULAR : Severity.NOTE, Where.copy(largest.disk().label()), "", "", what,
            List.of(assessment.saying(IncidentWords.sentence(what)).about(List.of(largest.broker())).affecting(names)));
    }

    private static Assessment future(Blocked blocked, Releases releases) {
        Obstacle obstacle = blocked.obstacle();
        long timestamp = obstacle.timestamp().orElseThrow();
        boolean isDate = Times.isTime(timestamp);
        String segment = "The segment of " + obstacle.partition() + " at offset " + obstacle.offset() + " has a message "
            + (isDate ? "dated " + Times.second(timestamp) : "with the timestamp " + timestamp
                + ", which is too large to be in milliseconds") + ".";
        if (!blocked.certain()) {
            return Assessment.of(Urgency.UNCERTAIN, Blocked.class, "").because(segment + " Add the broker's "
                + "server.properties or server.log to see whether the topic is deleted by time.");
        }
        return Assessment.of(Urgency.AT_RISK, RETENTION.rootCause(), "")
            .because(segment + " Kafka deletes segments in order, so this one and all later ones stay "
                + (isDate ? "until " + Times.second(obstacle.until().orElseThrow()) : "for good") + ".")
            .needs(Action.of(Action.Type.FOLLOW_UP, "Find the producer with the wrong clock. " + prevention(releases)
                + " To free the space, see the options in the disk report.").tool("disk", ""));
    }

    private static String prevention(Releases releases) {
        String setting = "message.timestamp.after.max.ms";
        if (releases.certainly(Behaviour.REFUSES_FUTURE_TIMESTAMPS)) {
            return "This release refuses messages that are over an hour ahead, unless " + setting + " was raised.";
        }
        if (releases.certainly(Behaviour.LIMITS_FUTURE_TIMESTAMPS)) {
            return "The topic setting " + setting + " refuses such messages.";
        }
        if (releases.possibly(Behaviour.LIMITS_FUTURE_TIMESTAMPS)) {
            return "From Kafka " + Behaviour.LIMITS_FUTURE_TIMESTAMPS.first() + " on, the topic setting " + setting
                + " refuses such messages.";
        }
        return "The topic setting message.timestamp.difference.max.ms refuses such messages, but old ones too.";
    }
}
