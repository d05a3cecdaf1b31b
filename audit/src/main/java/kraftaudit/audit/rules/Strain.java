package kraftaudit.audit.rules;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.Meaning.Trait;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Evidence;
import kraftaudit.replay.proof.Proof;

/**
 * An assumption of a proof that this capture gives reason to doubt, or cannot confirm.
 *
 * @param assumption what is taken for granted
 * @param copy       name of the copy that gives the reason; empty for the capture as a whole
 * @param why        a clause without a full stop
 */
public record Strain(Assumption assumption, String copy, String why) {
    /**
     * Every reason in a capture to doubt an assumption.
     *
     * @param findings broken rules: a file that breaks a rule which Kafka cannot break may have been edited
     */
    public static List<Strain> of(CaptureHistory history, List<Finding> findings) {
        List<Strain> strains = new ArrayList<>();
        howCopied(history, strains);
        history.copies().forEach(copy -> quorumState(copy).ifPresent(strains::add));
        history.copies().forEach(copy -> logStart(copy).ifPresent(strains::add));
        if (isStatic(history)) {
            strains.add(new Strain(Assumption.NO_WIPED_VOTER, "", "the voters of a static quorum are known only by node id"));
            // Unless the user names the voters, a claim comes from the quorum-state files.
            history.main().filter(main -> main.staticVoters().claim().isEmpty() || !history.options().staticVoters().isEmpty())
                .ifPresent(main -> strains.add(new Strain(Assumption.STATIC_VOTERS, "",
                "known only from " + main.staticVoters().source())));
        }
        findings.stream().filter(f -> f.severity() == Severity.VIOLATION && mayCome(f.key()))
            .map(f -> new Strain(Assumption.NOT_EDITED, f.where().copy(),
            "rule " + f.ruleId() + " is broken there: " + f.found()))
            .distinct().forEach(strains::add);
        return strains;
    }

    /**
     * Whether findings of a rule can weaken an assumption. Leaving out the other rules does not change the order of these
     * findings, since a cause always comes before what it explains.
     */
    public static boolean mayCome(RuleId rule) {
        return EnumSet.of(Family.F, Family.O, Family.E, Family.C).contains(rule.family()) && !Trait.KNOWN_BUG_OF_KAFKA.isOf(rule);
    }

    /** The strains that weaken a proof. */
    public static List<Strain> of(Proof proof, List<Strain> strains) {
        return strains.stream().filter(strain -> proof.assumptions().contains(strain.assumption()))
            .filter(strain -> strain.copy().isEmpty() || strain.assumption() == Assumption.QUORUM_STATE_KEPT
                || proof.evidence().stream().map(Evidence::copy).anyMatch(strain.copy()::equals))
            .toList();
    }

    /** Notes that were taken with the copies can confirm what would otherwise be assumed. */
    private static void howCopied(CaptureHistory history, List<Strain> strains) {
        List<Optional<CopyNotes>> all = history.copies().stream().map(Strain::notes).toList();
        String live = "the nodes may have been running when they were copied";
        if (!history.options().stopped() && !all.stream()
            .allMatch(notes -> notes.filter(CopyNotes::logBeforeQuorumState).isPresent())) {
            strains.add(new Strain(Assumption.LOG_BEFORE_QUORUM_STATE, "", live));
        }
        if (!history.options().stopped() && !all.stream().allMatch(notes -> notes.filter(CopyNotes::sawKafka).isPresent())) {
            strains.add(new Strain(Assumption.FSYNC, "", live));
        }
        for (CopyHistory copy : history.copies()) {
            notes(copy).filter(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING).ifPresent(notes -> {
                String running = "Kafka was running on " + notes.host() + " when it was copied";
                strains.add(new Strain(Assumption.FSYNC, copy.id().name(), running));
                strains.add(new Strain(Assumption.STOPPED, copy.id().name(), running));
            });
        }
    }

    private static Optional<CopyNotes> notes(CopyHistory copy) {
        return copy.scan().copyNotes().flatMap(FileReading::value);
    }

    private static Optional<Strain> quorumState(CopyHistory copy) {
        Optional<FileReading<QuorumState>> file = copy.scan().quorumState();
        Optional<QuorumState> state = file.flatMap(FileReading::value);
        int lastEpoch = copy.held().lastEpoch().orElse(-1);
        String why = file.isEmpty() ? "its quorum-state is missing" : state.isEmpty() ? "its quorum-state is unreadable"
            : state.get().leaderEpoch() < lastEpoch
            ? "its quorum-state is at epoch " + state.get().leaderEpoch() + ", its log at " + lastEpoch
            : state.get().leaderEpoch() == lastEpoch && state.get().leaderId().isEmpty()
                ? "its quorum-state names no leader for its last records, so the file was recreated" : "";
        return why.isEmpty() || copy.held().isEmpty() ? Optional.empty()
            : Optional.of(new Strain(Assumption.QUORUM_STATE_KEPT, copy.id().name(), why));
    }

    private static Optional<Strain> logStart(CopyHistory copy) {
        long start = copy.held().startOffset();
        boolean covered = start == 0 || copy.checkpoints().stream().filter(CheckpointFacts::usable)
            .anyMatch(c -> c.id().endOffset() >= start);
        return covered ? Optional.empty() : Optional.of(new Strain(Assumption.NO_SEGMENT_REMOVED, copy.id().name(),
            "none of its checkpoints covers the missing records below " + start + ", which Kafka never lets happen"));
    }

    private static boolean isStatic(CaptureHistory history) {
        for (Branch branch : history.branches()) {
            Step<Integer> level = branch.state().kraftVersion().at(branch.knownEnd() - 1);
            if (level.known() && level.value().orElse(0) == 0
                && branch.state().voters().at(branch.knownEnd() - 1).value().isEmpty()) {
                return true;
            }
        }
        return false;
    }
}
