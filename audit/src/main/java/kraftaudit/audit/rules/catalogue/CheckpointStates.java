package kraftaudit.audit.rules.catalogue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.state.CheckpointCheck;

/** C11: compares every checkpoint with the log or, if the log is not enough, with the same checkpoint of other copies. */
final class CheckpointStates {
    private CheckpointStates() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        List<CheckpointCheck.Result> results = withLog(input, verdict);
        verdict.examined(results.size());
        Map<String, CheckpointCheck.Result> wrong = new LinkedHashMap<>();
        Map<String, CheckpointCheck.Result> newest = new LinkedHashMap<>();
        Set<CheckpointFacts> decided = Collections.newSetFromMap(new IdentityHashMap<>());
        for (CheckpointCheck.Result result : results) {
            CheckpointFacts checkpoint = result.withLog().checkpoint();
            if (!result.withLog().isEqual()) {
                // The newest counts, but a harmless difference hides no other.
                wrong.merge(checkpoint.copy(), result, (old, now) ->
                    CheckpointWords.isWrong(now.withLog()) || !CheckpointWords.isWrong(old.withLog()) ? now : old);
            }
            newest.put(checkpoint.copy(), result);
            decided.add(checkpoint);
        }
        Set<String> disputed = withBase(input, verdict, wrong.keySet());
        Optional<CheckpointFacts> right = newest.values().stream().filter(result -> result.withBase().isEqual())
            .map(result -> result.withLog().checkpoint())
            .filter(checkpoint -> !wrong.containsKey(checkpoint.copy()) && !disputed.contains(checkpoint.copy()))
            .max(Comparator.comparing(CheckpointFacts::id));
        wrong.forEach((copy, result) -> report(input.analysis(), verdict, result, newest.get(copy) == result, results, right));
        afterUnexaminedRecords(input, verdict, decided);
        withEachOther(input, verdict, decided);
        verdict.otherwise("no log leads up to a checkpoint, and no two copies have one with the same end offset and epoch");
    }

    // ---- with the log ----

    private static List<CheckpointCheck.Result> withLog(ClusterInput input, Verdict verdict) {
        try {
            return input.analysis().orThrow().checkpoints();
        } catch (IOException unreadable) {
            verdict.undecided("whether checkpoints hold the state that the log gives, as a file could not be read again");
            return List.of();
        }
    }

    /** A checkpoint that the log leads up to has no result if it differs, and such records can explain that. */
    private static void afterUnexaminedRecords(ClusterInput input, Verdict verdict, Set<CheckpointFacts> decided) {
        if (input.analysis().end().filter(state -> !state.unexamined().isEmpty()).isEmpty()
            && input.cluster().events(Event.UnknownRecord.class).findAny().isEmpty()) {
            return;
        }
        List<CheckpointFacts> all = input.cluster().copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(CheckpointFacts::usable).toList();
        input.cluster().main().map(Branch::held).flatMap(log -> all.stream()
                .filter(one -> !decided.contains(one) && log.has(one.id().endOffset() - 1, one.id().epoch()))
                .filter(one -> log.startOffset() == 0 || all.stream().anyMatch(base -> base.id().compareTo(one.id()) < 0))
                .findFirst())
            .ifPresent(one -> verdict.undecided("whether checkpoint " + one.id() + " of " + one.copy()
                + " holds the state that the log gives, because some records were not examined"));
    }

    /**
     * Whether this checkpoint is the wrong one, and not the earlier one that it differs from. A record or another copy has to
     * show that. A later checkpoint of another copy shows it only while the difference lasts, since a record may end it.
     */
    private static boolean isCertain(CheckpointCheck.Result wrong, boolean isNewest, List<CheckpointCheck.Result> all) {
        CheckpointFacts checkpoint = wrong.withLog().checkpoint();
        return wrong.earlier().isEmpty() || !wrong.base().orElseThrow().copy().equals(checkpoint.copy())
            || all.stream().filter(other -> other.withLog().isEqual() && other.withBase().isEqual()
                && other.base().orElse(null) == wrong.base().get()).map(other -> other.withLog().checkpoint())
            .anyMatch(other -> !other.copy().equals(checkpoint.copy())
                && (isNewest || other.id().endOffset() <= checkpoint.id().endOffset()));
    }

    /** A node that led a log of its own can append the quorum's records to it. The voters then jump where the two meet. */
    private static boolean mayJoinTwoHistories(Analysis analysis) {
        List<Step<VoterSet>> steps = analysis.cluster().main().orElseThrow().state().voters().steps();
        return IntStream.range(1, steps.size()).filter(i -> steps.get(i).cause().kind() == Cause.Kind.RECORD)
            .anyMatch(i -> steps.get(i - 1).value()
                .flatMap(before -> steps.get(i).value().filter(after -> !before.majoritiesOverlap(after))).isPresent());
    }

    /** One finding per node. A node keeps writing what it has in memory, and its newest checkpoint shows what that is now. */
    private static void report(Analysis analysis, Verdict verdict, CheckpointCheck.Result wrong, boolean isNewest,
        List<CheckpointCheck.Result> all, Optional<CheckpointFacts> right) {
        CheckpointFacts checkpoint = wrong.withLog().checkpoint();
        String copy = checkpoint.copy();
        long last = checkpoint.id().endOffset() - 1;
        boolean dropped = CheckpointWords.isLackOfSettings(wrong.withLog());
        List<Assessment> assessments = List.of();
        String rest;
        if (dropped) {
            rest = "; Kafka 4.4 and later leave out settings that their release does not know";
        } else if (mayJoinTwoHistories(analysis)) {
            rest = "; the log may be the wrong one, because its voters change in a way that no leader writes";
            assessments = List.of(Assessment.of(Urgency.AT_RISK, CheckpointStates.class, "The checkpoints do not match the "
                + "metadata log, which may begin with the records of a controller that was formatted again.")
                .needs(Action.of(Action.Type.CHECK, "Keep all checkpoints. Repeat the audit without the copy that has the "
                    + "oldest records, or with copies that were all taken at the same time.")));
        } else if (!isCertain(wrong, isNewest, all)) {
            rest = ", so one of its checkpoints is wrong; no record explains the difference, and no other copy confirms its "
                + "earlier checkpoint " + wrong.earlier().orElseThrow().id();
        } else if (!isNewest) {
            rest = ", but only up to checkpoint " + checkpoint.id() + "; its later ones do not have that fault";
        } else {
            rest = ": stop it, move its checkpoints aside and copy in " + right
                .map(facts -> facts.id() + ".checkpoint of " + facts.copy()).orElse("those of a node that has the right state")
                + "; " + (wrong.earlier().isPresent() ? "another copy confirms its earlier state" : "the log is right")
                + ", and " + copy + " still had this wrong state when it wrote its last checkpoint, so a restart does not help";
            assessments = List.of(repair(analysis, wrong, right));
        }
        verdict.broken(dropped ? Severity.NOTE : Severity.VIOLATION,
            Where.file(copy, checkpoint.file()).atOffset(last).inEpoch(checkpoint.id().epoch()), copy,
            "the state that the log gives at offset " + last, CheckpointWords.of(wrong) + rest, assessments);
    }

    private static Assessment repair(Analysis analysis, CheckpointCheck.Result wrong, Optional<CheckpointFacts> right) {
        String copy = wrong.withLog().checkpoint().copy();
        String node = Copies.owners(analysis, List.of(copy));
        List<Integer> ids = analysis.cluster().copies().stream().filter(any -> any.id().name().equals(copy))
            .flatMapToInt(any -> any.id().nodeId().stream()).boxed().toList();
        String source = right.map(facts -> facts.id() + ".checkpoint from " + Copies.owners(analysis, List.of(facts.copy())))
            .orElse("the newest checkpoint of a node with correct metadata");
        return Assessment.of(Urgency.AT_RISK, CheckpointStates.class, "The metadata checkpoint of " + node + " is wrong.")
            .because(CheckpointWords.sentences(wrong))
            .because("A restart does not help, because Kafka loads the same checkpoint again.")
            .needs(ids.stream().map(id -> Action.of(Action.Type.SHUT_DOWN, List.of(id), "")).toList())
            .needs(Action.of(Action.Type.REPAIR_FILES, ids, "While Kafka is stopped, back up the __cluster_metadata-0 folder. "
                + "Move its *.checkpoint files out of the log directory, except for 00000000000000000000-0000000000.checkpoint. "
                + "Then copy " + source + " into __cluster_metadata-0."))
            .needs(Action.of(Action.Type.RESTART, ids, "Start Kafka again. Audit the brokers' metadata logs too, because they "
                + "may have fetched the wrong checkpoint."));
    }

    // ---- with each other ----

    /**
     * Values that no record sets come from the oldest checkpoint. If the checkpoint of another copy differs, either can be wrong.
     *
     * @param wrong copies that the log has shown to be wrong, which explains such a difference
     * @return the copies that disagree
     */
    private static Set<String> withBase(ClusterInput input, Verdict verdict, Set<String> wrong) {
        Map<String, CheckpointCheck.Result> differing = new TreeMap<>();
        for (CheckpointCheck.Result result : input.analysis().checkpoints()) {
            String copy = result.withBase().checkpoint().copy();
            if (!result.withBase().isEqual() && !wrong.contains(copy) && !wrong.contains(result.base().orElseThrow().copy())) {
                differing.put(copy, result);
            }
        }
        Map<String, List<String>> alike = new LinkedHashMap<>();
        differing.forEach((copy, result) -> alike.computeIfAbsent(CheckpointWords.againstBase(result), words -> new ArrayList<>())
            .add(copy));
        Set<String> disputed = new HashSet<>(differing.keySet());
        alike.forEach((words, copies) -> {
            CheckpointCheck.Result first = differing.get(copies.get(0));
            CheckpointFacts checkpoint = first.withBase().checkpoint();
            String base = first.base().orElseThrow().copy();
            disputed.add(base);
            verdict.broken(CheckpointWords.isLackOfSettings(first.withBase()) ? Severity.NOTE : Severity.VIOLATION,
                Where.file("", checkpoint.file()).inEpoch(checkpoint.id().epoch()), "checkpoint " + checkpoint.id(),
                "one state of offset " + (checkpoint.id().endOffset() - 1), "the state of " + base + " differs from "
                + English.and(copies)
                    + ", and one side is wrong: " + copies.get(0) + " " + words
                    + "; no copy has the log that would show which is right");
        });
        return disputed;
    }

    /** @param decided checkpoints that the log has decided about; if one of two is wrong, the other is not to blame */
    private static void withEachOther(ClusterInput input, Verdict verdict, Set<CheckpointFacts> decided) {
        Schemas schemas = input.analysis().schemas().with(input.profile());
        Map<CheckpointId, CheckpointFacts> firsts = new TreeMap<>();
        unreadTwins(input, verdict);
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                boolean open = checkpoint.usable() && !decided.contains(checkpoint);
                CheckpointFacts first = open ? firsts.putIfAbsent(checkpoint.id(), checkpoint) : null;
                if (first != null && !first.copy().equals(checkpoint.copy())) {
                    verdict.examined();
                    compare(verdict, first, checkpoint, schemas);
                }
            }
        }
    }

    /** Reports incomplete checkpoints that have a counterpart with the same id on another copy. */
    private static void unreadTwins(ClusterInput input, Verdict verdict) {
        List<CheckpointFacts> all = input.cluster().copies().stream().flatMap(r -> r.checkpoints().stream())
            .filter(c -> c.scan().isPresent()).toList();
        all.stream().filter(c -> !c.usable()
            && all.stream().anyMatch(other -> other.id().equals(c.id()) && !other.copy().equals(c.copy())))
            .forEach(c -> verdict.undecided(CheckpointRules.unread("records", c)));
    }

    private static void compare(Verdict verdict, CheckpointFacts first, CheckpointFacts other, Schemas schemas) {
        try {
            CheckpointContents.first(first.scan().orElseThrow(), other.scan().orElseThrow(), schemas).ifPresent(difference -> {
                CheckpointFacts has = difference.inFirst() ? first : other;
                CheckpointFacts lacks = difference.inFirst() ? other : first;
                // Nothing here shows which of them is wrong, so the finding does not belong to a copy.
                verdict.broken(Where.inCheckpoint("", difference.at()), "checkpoint " + has.id(),
                    "one state of offset " + (has.id().endOffset() - 1),
                    has.copy() + " and " + lacks.copy() + " have different states, and one of them is wrong: only " + has.copy()
                        + " has " + name(difference.key(), schemas) + " " + cut(difference.content())
                        + "; no copy has the log that would show which is right");
            });
        } catch (IOException unreadable) {
            verdict.undecided("whether " + first.file().name() + " and " + other.file().name()
                + " are equal, as one could not be read again");
        }
    }

    private static String name(OptionalInt key, Schemas schemas) {
        return key.isEmpty() ? "a record of unknown type"
            : schemas.typeName(key.getAsInt()).orElse("a record of key " + key.getAsInt());
    }

    private static String cut(String content) {
        return content.length() > 160 ? content.substring(0, 160) + "..." : content;
    }
}
