package kraftaudit.audit.rules.catalogue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Journal;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;

/**
 * The committed changes that a break took back, as far as the files still show them.
 *
 * @param others   to topics, ACLs, users and settings; empty if no copy has the lost records
 * @param unproven such changes at the end of the lost log, whose commit the files do not show
 * @param isWhole  whether the copies have the lost log from its first own record on
 */
public record UndoneChanges(List<QuorumChange> voters, Optional<List<Change>> others, List<Change> unproven,
    boolean isWhole) {
    private static final int NAMED = 6;
    private static final Set<Kind> MADE_BY_PEOPLE = EnumSet.of(Kind.TOPIC, Kind.CONFIG, Kind.ACL, Kind.QUOTA, Kind.USER,
        Kind.TOKEN, Kind.FEATURE);

    /** @param any generation of the cluster */
    public static UndoneChanges by(Break event, Analysis any) {
        Analysis lost = any.generations().stream().filter(one -> Generations.of(one).endedBy().equals(Optional.of(event))
            || Generations.of(one).breaks().contains(event)).findFirst().orElseThrow();
        List<QuorumChange> voters = QuorumChanges.of(lost.quorum()).all().stream()
            .filter(QuorumChange::isCommitted)
            .filter(change -> QuorumChanges.undoing(change, lost.quorum()).equals(Optional.of(event))).toList();
        Optional<Journal> journal = SecondLogs.family(lost).filter(one -> event.fork().isPresent())
            .flatMap(one -> lostBranch(event, one.cluster()).flatMap(one::journalOf).stream()).findFirst();
        if (journal.isEmpty()) {
            return new UndoneChanges(voters, Optional.empty(), List.of(), false);
        }
        long from = event.fork().get().offset();
        Map<Boolean, List<Change>> byCommit = Stream.of(journal.get().changes(), journal.get().acrossGaps())
            .flatMap(List::stream).filter(change -> MADE_BY_PEOPLE.contains(change.entity().kind()))
            // Every new log begins with its feature levels and default settings.
            .filter(change -> from > 0 || change.entity().kind() != Kind.FEATURE && change.entity().kind() != Kind.CONFIG)
            .filter(change -> change.at().offset() >= from)
            .collect(Collectors.partitioningBy(change -> change.at().offset() < event.reached()));
        boolean isWhole = SecondLogs.family(lost).flatMap(one -> lostBranch(event, one.cluster()).stream()).limit(1)
            .allMatch(branch -> branch.held().startOffset() <= from);
        return new UndoneChanges(voters, Optional.of(byCommit.get(true)), byCommit.get(false), isWhole);
    }

    /** The records that a break took back are those of an earlier generation, or of a node that has kept them. */
    private static Optional<Branch> lostBranch(Break event, CaptureHistory history) {
        if (event.basis() == Break.Basis.TEXT_LOG) {
            return Generations.lostTail(event, history);
        }
        if (event.basis() == Break.Basis.EARLIER_COPIES || event.doubt() == Break.Doubt.NOT_STARTED) {
            return history.main();
        }
        return history.series().current().stream()
            .filter(copy -> event.isUnfinished() && event.holders().contains(copy.id().nodeId().orElse(-1)))
            .max(Comparator.comparingLong(CopyHistory::endOffset))
            .flatMap(copy -> history.branches().stream().filter(one -> one.copies().contains(copy.id().name())).findFirst());
    }

    public boolean isEmpty() {
        return voters.isEmpty() && others.orElse(List.of()).isEmpty();
    }

    /** How much a break took back, without naming the changes; empty if {@link #sentences} names none. */
    public static Optional<String> summary(Break event, Analysis any) {
        UndoneChanges undone = by(event, any);
        if (undone.isEmpty() || event.fork().isEmpty()) {
            return Optional.empty();
        }
        int others = undone.others.orElse(List.of()).size();
        List<String> counts = new ArrayList<>();
        if (!undone.voters.isEmpty()) {
            counts.add(Names.count(undone.voters.size(), "committed voter change"));
        }
        if (others > 0) {
            counts.add(Names.count(others, "committed change") + " to topics, ACLs, users or settings");
        }
        return Optional.of(undid(event) + BreakWords.loss(event).map(records -> records + ", with ").orElse("")
            + (undone.isWhole ? "" : "at least ") + English.and(counts) + ".");
    }

    private static String undid(Break event) {
        return switch (event.doubt()) {
            case NONE -> "This undid ";
            case NOT_STARTED -> "That would undo ";
            case WRONG_CLOCK, ONLY_ONE_NODE -> "That would have undone ";
        };
    }

    /** What a break took back, in a sentence or two. */
    public static List<String> sentences(Break event, Analysis any) {
        UndoneChanges undone = by(event, any);
        List<Change> others = undone.others.orElse(List.of());
        List<String> named = Stream.concat(undone.voters.stream().map(FateWords::summary),
            others.stream().map(ChangeSentences::of)).limit(NAMED).toList();
        int more = undone.voters.size() + others.size() - named.size();
        List<String> sentences = new ArrayList<>();
        String undid = undid(event);
        if (!named.isEmpty() && event.fork().isPresent()) {
            sentences.add(undid + BreakWords.loss(event).map(records -> records + ", with ").orElse("")
                + "these committed changes: "
                + String.join("; ", named) + (more > 0 ? "; and " + Names.number(more) + " more." : "."));
        } else {
            BreakWords.loss(event).ifPresent(records -> sentences.add(undid + records + "."));
        }
        if (undone.others.isPresent() && !undone.isWhole) {
            sentences.add("The copies have only the later part of the lost log, so there can be more changes.");
        }
        if (!undone.unproven.isEmpty()) {
            sentences.add("That log also has changes whose commit the files do not show: "
                + Names.some(undone.unproven.stream().map(ChangeSentences::of)) + ".");
        }
        if (undone.voters.isEmpty() && event.kind().isSuccession()) {
            List<Set<Integer>> sides = event.sources().stream().flatMap(name -> any.generations().stream()
                .flatMap(one -> one.cluster().copy(name).stream()).limit(1))
                .<Set<Integer>>flatMap(copy -> copy.state().voters().at(copy.held().endOffset() - 1).value().map(VoterSet::ids)
                    .stream()).distinct().toList();
            if (sides.size() > 1) {
                sentences.add("The earlier log ends with the voters " + English.list(List.copyOf(sides.get(0))) + ".");
            }
        }
        if (undone.others.isEmpty() && event.kind().isSuccession()) {
            List<String> gone = goneSince(event, any);
            sentences.add(gone.isEmpty() ? "The metadata logs do not show which topics, ACLs or settings were affected."
                : "The earlier log ends with " + Names.some(gone.stream()) + ", which the later one does not have.");
        }
        return sentences;
    }

    /** If retention has deleted the place at which the logs part, only their last states can be compared. */
    private static List<String> goneSince(Break event, Analysis any) {
        Optional<ClusterState> before = any.generations().stream()
            .filter(one -> Generations.of(one).endedBy().equals(Optional.of(event))).findFirst().flatMap(Analysis::end);
        Optional<ClusterState> after = any.generations().stream()
            .filter(one -> Generations.beginningOf(one).equals(Optional.of(event))).findFirst().flatMap(Analysis::end);
        if (before.isEmpty() || after.isEmpty() || after.get().isPartial()) {
            return List.of();
        }
        Set<String> kept = named(after.get()).collect(Collectors.toSet());
        return named(before.get()).filter(name -> !kept.contains(name)).distinct().toList();
    }

    private static Stream<String> named(ClusterState state) {
        return Stream.of(state.entities(Kind.TOPIC).map(topic -> "topic " + topic.name()),
            state.entities(Kind.ACL).map(acl -> "an ACL on " + acl.name()),
            state.entities(Kind.USER).map(user -> "user " + user.name())).flatMap(Function.identity());
    }
}
