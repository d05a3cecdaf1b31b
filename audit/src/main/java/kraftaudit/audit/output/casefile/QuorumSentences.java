package kraftaudit.audit.output.casefile;

import static kraftaudit.audit.verdict.table.HistoryCoverage.duration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.audit.Profiles;
import kraftaudit.audit.facts.JarWords;
import kraftaudit.audit.facts.Lookalikes;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.copy.traces.StaticList;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdRequirement;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The central table of one cluster, summed up in a sentence for each question of an auditor. */
public final class QuorumSentences {
    private static final int NAMED = 4;
    private static final int DAYS_NAMED = 16;

    private final QuorumTable table;
    private final HistoryCoverage coverage;
    private final List<QuorumRow> examined;

    public QuorumSentences(QuorumTable table) {
        this.table = table;
        coverage = table.coverage();
        examined = table.rows().stream().filter(row -> row.facts().isPresent()).toList();
    }

    /** From when until when, and how much of that the copies cover. */
    public String period() {
        String bounds = English.sentences(List.of(CoverageSentences.period(coverage)));
        if (coverage.examined().isEmpty()) {
            return bounds + (isAllBeforeCluster() ? ". That is before the cluster's first record."
                : ". The copies hold no record of it.");
        }
        boolean wasGiven = !table.period().equals(AskedPeriod.UNBOUNDED);
        if (!wasGiven && coverage.leftOut().isEmpty()) {
            bounds += " (all that the copies hold)";
        }
        if (coverage.isComplete()) {
            return bounds + (wasGiven ? ". The copies cover all of it." : ". No period was given.");
        }
        return bounds + ". The copies cover " + Times.lasted(duration(coverage.examined())) + " ("
            + CoverageSentences.share(coverage) + ").";
    }

    private boolean isAllBeforeCluster() {
        return table.rows().size() == 1 && table.rows().getFirst().place() == QuorumRow.Place.BEFORE_CLUSTER
            && table.cluster().analysis().migration().isEmpty();
    }

    /** The times of the period that no copy holds; empty if there are none. */
    public Optional<String> notCovered() {
        List<QuorumRow> missing = coverage.missing();
        if (missing.isEmpty() || examined.isEmpty()) {
            return Optional.empty();
        }
        if (missing.size() <= NAMED) {
            return Optional.of(String.join("; ", missing.stream().map(this::stretch).toList())
                + ". No copy has the records of that time.");
        }
        if (missing.size() <= DAYS_NAMED && missing.stream().allMatch(row -> row.from() >= 0 && row.until() >= 0)) {
            return Optional.of(Times.lasted(duration(missing)) + " in all: "
                + English.list(missing.stream().map(QuorumSentences::days).toList()) + ". The table has the exact times.");
        }
        QuorumRow longest = missing.stream().reduce((a, b) -> duration(List.of(b)) > duration(List.of(a)) ? b : a).orElseThrow();
        return Optional.of(missing.size() + " periods, " + Times.lasted(duration(missing)) + " in all. The longest is "
            + stretch(longest) + ". The table lists each as \"not examined\".");
    }

    private static String days(QuorumRow row) {
        String first = Times.ifKnown(row.from()).split(" ")[0];
        String last = Times.ifKnown(row.until()).split(" ")[0];
        return first + (first.equals(last) ? "" : " to " + last) + " (" + Times.lasted(duration(List.of(row))) + ")";
    }

    private String stretch(QuorumRow row) {
        if (row.from() < 0 || row.until() < 0) {
            return row.from() < 0 ? "until " + Times.second(row.until()) : "from " + Times.ifKnown(row.from()) + " on";
        }
        return CoverageSentences.times(row.from(), coverage.inclusive(row.until())) + " ("
            + Times.lasted(duration(List.of(row))) + ")";
    }

    /** Who the voters were, and whether that is proven. A failure comes first. */
    public String voters() {
        List<String> failures = new ArrayList<>();
        if (!where(facts -> facts.voters().disputed()).isEmpty()) {
            failures.addAll(Split.sentences(table.cluster().analysis()));
        }
        if (examined.stream().anyMatch(row -> row.brokenRules().contains(RuleId.E12))) {
            failures.add("A leader was elected without a majority of the voters.");
        }
        List<RuleId> broken = examined.stream().flatMap(row -> row.brokenRules(Family.V).stream()).distinct().toList();
        if (failures.isEmpty() && !broken.isEmpty()) {
            failures.add("The records of the voters break " + English.and(broken) + ".");
        }
        return failures.isEmpty() ? onMainBranch()
            : "FAILS. " + String.join(" ", failures) + " In the main history: " + onMainBranch();
    }

    private String onMainBranch() {
        List<QuorumRow> known = where(facts -> facts.voters().votersAreKnown());
        if (known.isEmpty()) {
            return isAllBeforeCluster() ? "The period ends before the cluster's first record."
                : "The copies do not prove who the voters were.";
        }
        List<QuorumRow> changes = new ArrayList<>();
        for (QuorumRow row : known) {
            if (changes.isEmpty() || !set(changes.getLast()).equals(set(row))) {
                changes.add(row);
            }
        }
        QuorumRow last = changes.getLast();
        String text = changes.size() == 1 ? nodes(last) + (known.size() == examined.size() ? ", at every examined moment." : ".")
            : nodes(last) + Times.ifKnown(", last set at ", last.settled()) + ".";
        VoterAnswer latest = last.facts().orElseThrow().voters();
        boolean isStatic = latest.assumed() || latest.isElected() && !latest.isProven();
        String proof = latest.verdict().sign().map(sign -> " The change was committed: " + SignWords.evidence(sign) + ".")
            .orElseGet(() -> " This is proven" + assuming(latest, last.first().orElseThrow()) + ".");
        String assumed = latest.restsOn(StaticList.Basis.OPERATOR) ? " The operator stated them."
            : " They come from the settings of the nodes.";
        text += isStatic ? assumed : proof;
        text += last.effect().filter(effect -> changes.size() > 1 && effect.wasHeldUp())
            .map(effect -> " That change took effect " + EffectWords.interval(effect, last.from()) + ".").orElse("");
        if (examined.getLast() != known.getLast()) {
            text += " For the end of the log, the committed voters are not known.";
        } else if (!isStatic) {
            text += unprovenTail(known.getLast());
        }
        return text + outcomes();
    }

    private String outcomes() {
        List<QuorumChange> changes = table.allChanges();
        if (changes.isEmpty()) {
            return "";
        }
        String lastLost = changes.stream().filter(QuorumChange::isLost)
            .reduce((earlier, later) -> later)
            .map(lost -> " The last lost change was " + FateWords.summary(lost) + ": " + FateWords.reason(lost) + ".").orElse("");
        return " " + QuorumWords.outcomes(table) + lastLost;
    }

    private static String assuming(VoterAnswer answer, long highWatermark) {
        List<String> assumed = answer.assumptions(highWatermark).stream().map(ProofNames::of).toList();
        return assumed.isEmpty() ? "" : ", provided that " + English.and(assumed);
    }

    /** The voters of a row are proven by their own record. Later records need a proof of their own. */
    private String unprovenTail(QuorumRow last) {
        long records = last.last().orElse(0) - table.cluster().cluster().provenEnd();
        if (records <= 0) {
            return "";
        }
        return records == 1 ? " Only the last record of the log is not known to be final, and it does not change the voters."
            : " Only the last " + Names.count(records, "record") + " of the log are not known to be final, and they do not "
                + "change the voters.";
    }

    private static String set(QuorumRow row) {
        return QuorumWords.voters(row.facts().orElseThrow().voters().span());
    }

    private static String nodes(QuorumRow row) {
        return (set(row).contains(",") ? "Nodes " : "Node ") + set(row);
    }

    private List<QuorumRow> where(Predicate<Facts> test) {
        return examined.stream().filter(row -> test.test(row.facts().orElseThrow())).toList();
    }

    /** The result of the cluster id check, and what it rests on. */
    public String clusterId() {
        Profile profile = table.cluster().analysis().profile();
        String summary = English.sentences(List.of(ClusterIdWords.summary(table))) + ".";
        if (ClusterIdRequirement.isNeverNeeded(profile)) {
            return summary;
        }
        Optional<String> numbers = Lookalikes.found(profile);
        if (numbers.isPresent()) {
            return summary + " The record was " + numbers.get() + ".";
        }
        boolean recorded = !where(facts -> facts.clusterId().isPresent()).isEmpty();
        if (recorded && !table.failsClusterId()) {
            boolean compared = !where(facts -> facts.check() == ClusterIdCheck.MATCHES).isEmpty();
            return summary + (compared ? " The recorded id matches that of all copied nodes." : "");
        }
        if (Profiles.isGuess(profile, table.cluster().cluster())) {
            return summary + (profile.fitsJars() ? "" : " No released Kafka writes the record yet.");
        }
        return summary + (profile.provisional() ? " No released Kafka writes the record yet; the audit assumes that it is"
            : " The record is") + " required from metadata.version " + profile.levels().shown(profile.firstLevel()) + " on"
            + JarWords.accordingTo(profile) + ".";
    }
}
