package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.DifferenceWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;

/** Changes of the voters and of kraft.version as text: what changed, when, and what proves it. */
public final class VoterChangesText {
    private VoterChangesText() {
    }

    /** The section about a cluster; nothing if nothing changed. */
    static void render(Page page, Analysis analysis, List<Strain> strains) {
        QuorumChanges changes = QuorumChanges.of(analysis.quorum());
        List<Transition> all = changes.records();
        if (all.isEmpty() && changes.all().isEmpty()) {
            return;
        }
        page.heading("Changes of the voters and of kraft.version");
        for (Branch branch : analysis.cluster().branches()) {
            List<Transition> own = changes.records(branch);
            if (!own.isEmpty() && !branch.isMain()) {
                page.line(2, 4, "on the " + named(BranchName.of(branch)) + ":");
            }
            own.forEach(transition -> change(page, transition));
        }
        ProofText.assumptions(page, 2, all.stream().flatMap(t -> t.firstProof().stream()).distinct().toList(), strains);
        all.stream().filter(change -> change.status() == Status.LOST).findFirst().ifPresent(lost -> page.line(2, 6,
            "LOST assumes that " + Stream.concat(Stream.of(Assumption.FSYNC, Assumption.NO_WIPED_VOTER),
                lost.proofs().stream().limit(1).flatMap(proof -> proof.assumptions().stream())).distinct().sorted()
                .map(ProofNames::of).collect(Collectors.joining("; ")) + "."));
        List<QuorumChange> others = changes.all().stream().filter(change -> change.isOnlyLogged()
            || change.kind() == Effect.Kind.STATIC_LIST).toList();
        if (!others.isEmpty()) {
            page.line(2, 4, "shown by elections or text logs:");
        }
        others.forEach(change -> withoutRecord(page, change, analysis));
    }

    private static void withoutRecord(Page page, QuorumChange change, Analysis analysis) {
        String undone = QuorumChanges.undoing(change, analysis.quorum())
            .map(event -> ", before " + BreakWords.name(event)).orElse("");
        page.line(4, 6, FateWords.summary(change) + Times.ifKnown(" at ", change.timestamp().orElse(-1)) + " ("
                + QuorumWords.outcome(change)
            + undone + ")");
        page.line(6, 8, "Evidence: " + FateWords.evidence(change) + ".");
    }

    /** Such as {@code branch of node1, node4, which parts at offset 52}. */
    public static String named(BranchName branch) {
        String copies = branch.copies().stream().sorted().collect(Collectors.joining(", "));
        return branch.main() ? "main branch of " + copies : "branch of " + copies + ", " + branch.parting();
    }

    private static void change(Page page, Transition change) {
        page.line(change.status() == Status.LOST ? Page.Mark.BAD : change.status() == Status.UNPROVEN ? Page.Mark.ODD
            : Page.Mark.NONE,
            change.status().name(), 2, 6, "  " + appended(change) + ": " + what(change.change()));
        evidence(change).forEach(sentence -> page.line(6, 8, sentence));
        if (!change.overlaps().isEmpty()) {
            page.line(6, 8, "appended while nothing showed that the change at "
                + English.list(change.overlaps())
                + " was committed: two may have been pending at once");
        }
    }

    /** When and by whom a change was appended. */
    public static String appended(Transition change) {
        Cause record = change.appended();
        String where = record.kind() == Cause.Kind.CHECKPOINT
            ? "at or below offset " + record.offset() + ", by the checkpoint that ends at " + (record.offset() + 1)
            : "offset " + record.offset();
        return where + ", epoch " + record.epoch() + (change.leader().isPresent() ? ", leader " + change.leader().getAsInt() : "")
            + ", " + Times.shown(record.timestamp());
    }

    private static List<String> evidence(Transition change) {
        String holders = English.and(change.holders());
        List<String> sentences = new ArrayList<>();
        if (change.status() == Status.LOST) {
            sentences.add("The quorum committed different records in its place.");
            change.proofs().stream().findFirst().map(ProofText::evidence).ifPresent(sentences::add);
            sentences.add("The change stays on " + holders + " until a restart truncates it.");
        } else if (change.firstProof().isEmpty()) {
            sentences.add("The change is on " + holders + ", but nothing shows that it was committed before the log ends at "
                + "offset " + change.logEnd() + ".");
            if (isUpdate(change)) {
                sentences.add("Kafka acknowledges such an update before it is committed.");
            }
        } else {
            Proof first = change.firstProof().get();
            OptionalLong ms = change.pendingMs();
            sentences.add("As of offset " + change.pendingTo().orElse(change.offset())
                + (ms.isPresent() ? " (" + ProofText.seconds(ms.getAsLong()) + " later)" : "") + ", "
                + ProofText.proves(first.kind()) + ".");
            sentences.add(ProofText.evidence(first));
            String others = change.proofs().stream().skip(1).map(Proof::kind).filter(kind -> kind != first.kind()).distinct()
                .map(Enum::name).collect(Collectors.joining(", "));
            if (!others.isEmpty()) {
                sentences.add("Other proofs: " + others + ".");
            }
        }
        return sentences;
    }

    /** Whether a voter was updated in place, which UpdateRaftVoter does. */
    private static boolean isUpdate(Transition change) {
        return change.change() instanceof Transition.Voters voters && !voters.formatted() && voters.difference()
            .map(d -> !d.isEmpty() && d.added().isEmpty() && d.removed().isEmpty() && d.replaced().isEmpty()).orElse(false);
    }

    // ---- what changed ----

    /** The old and the new value, as a clause. */
    public static String what(Transition.Change change) {
        return switch (change) {
            case Transition.KRaftVersion level -> level(level);
            case Transition.Voters voters -> voters(voters);
        };
    }

    private static String level(Transition.KRaftVersion level) {
        String before = level.before().isEmpty() ? "" : level.before().getAsInt() != level.after()
            ? " after " + level.before().getAsInt()
            : level.formatted() ? ", as formatted" : ", as before";
        return "kraft.version " + level.after() + before;
    }

    private static String voters(Transition.Voters voters) {
        String set = "voters " + Words.ids(voters.after());
        if (voters.difference().isPresent()) {
            String difference = DifferenceWords.text(voters.difference().get());
            return set + ": " + (!voters.formatted() ? difference : voters.difference().get().isEmpty()
                ? "the first recorded set, as formatted"
                : "the first recorded set, compared with the formatted one: " + difference);
        }
        if (!voters.fixed().isEmpty()) {
            return set + ": the first recorded set; until then the quorum was static, with voters "
                + English.list(voters.fixed());
        }
        return set + (voters.knownFirst() ? ": the first recorded set" : ": the voters before that are not known");
    }

    // ---- what --stopped would decide ----

    /** What else could be decided if all nodes were known to be stopped. */
    public static void stopped(Page page, int indent, StoppedAnswer answer) {
        List<String> lines = stopped(answer);
        for (int i = 0; i < lines.size(); i++) {
            page.line(i == 0 ? indent : indent + 4, i == 0 ? indent + 4 : indent + 8, lines.get(i));
        }
    }

    /** The same as lines; the first line sums up the others. */
    static List<String> stopped(StoppedAnswer answer) {
        List<String> lines = new ArrayList<>();
        lines.add("If every node was stopped when it was copied, add --stopped. Then "
            + (answer.provenEndThen() > answer.provenEnd()
            ? "everything below offset " + answer.provenEndThen() + " is final, not just below "
                + answer.provenEnd() : "the status of records changes"));
        answer.decided().forEach(change -> lines.add("the change at offset " + change.offset() + " (" + what(change.change())
            + ") is then " + Names.status(change.status())));
        return lines;
    }
}
