package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.audit.rules.start.StartRules;
import kraftaudit.reader.batch.Damage;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;

/** C: checkpoints. */
final class CheckpointRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.C01, "The start of every log is covered by a checkpoint", VIOLATION, Set.of(Need.SEGMENT),
            CheckpointRules::startCovered),
        rule(RuleId.C02, "Every checkpoint is complete: header first, footer last, no damage in between", IRREGULAR, Set.of(),
        CheckpointRules::whole),
        rule(RuleId.C03, "A checkpoint holds the voters and the kraft.version of the log before its end", VIOLATION,
        Set.of(Need.CHECKPOINT), CheckpointRules::sameVoters),
        rule(RuleId.C04, "A checkpoint holds the feature levels of the log before its end", VIOLATION, Set.of(Need.CHECKPOINT),
            CheckpointRules::sameFeatures),
        rule(RuleId.C05, "A checkpoint's name has the epoch of the last record before its end", VIOLATION,
            Set.of(Need.CHECKPOINT), CheckpointRules::epochInName),
        rule(RuleId.C06, "No checkpoint ends beyond its log", IRREGULAR, Set.of(Need.CHECKPOINT), CheckpointRules::insideLog),
        rule(RuleId.C07, "A bootstrap file holds a metadata.version that a start would accept", IRREGULAR, Set.of(Need.BOOTSTRAP),
            CheckpointRules::bootstrapLevel),
        rule(RuleId.C08, "The bootstrap files of a node agree", NOTE, Set.of(Need.BOOTSTRAP), CheckpointRules::bootstrapsAgree));

    private CheckpointRules() {
    }

    private static void startCovered(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            if (copy.scan().keptSegments().isEmpty()) {
                continue;
            }
            verdict.examined();
            Scan first = copy.scan().keptSegments().get(0);
            OptionalLong start = start(first);
            if (start.isEmpty() || start.getAsLong() == 0 || copy.checkpoints().stream().anyMatch(c -> c.startable()
                && c.id().endOffset() >= start.getAsLong())) {
                continue;
            }
            long from = start.getAsLong();
            Optional<CheckpointFacts> newest = copy.checkpoints().stream().filter(CheckpointFacts::startable)
                .max(java.util.Comparator.comparing(CheckpointFacts::id));
            String damaged = copy.checkpoints().stream()
                .filter(c -> !c.usable() && c.scan().isPresent() && c.id().endOffset() >= from)
                .map(c -> "; " + c.id() + " is incomplete").findFirst().orElse("");
            String found = newest.map(c -> "the newest checkpoint ends at " + c.id().endOffset() + ": the state before " + from
                + " is lost, and " + Offsets.records(c.id().endOffset(), from - 1) + inNoCopy(input, c.id().endOffset(), from))
                .orElse("no checkpoint: the state before " + from + " is lost");
            verdict.broken(Where.file(copy.id().name(), first.file()).atOffset(from), "log start " + from,
                "a checkpoint that ends at " + from + " or above", found + damaged
                    + "; Kafka never leaves this, so a file was not copied or was removed by hand");
        }
    }

    private static OptionalLong start(Scan first) {
        // If there is damage before the first run, only the file name tells where the log starts.
        if (!first.regions().isEmpty() && first.regions().get(0) instanceof Run run) {
            return OptionalLong.of(run.baseOffset());
        }
        return first.file().offset();
    }

    private static String inNoCopy(ClusterInput input, long from, long to) {
        boolean held = input.cluster().branches().stream().map(Branch::held)
            .anyMatch(line -> line.epochAt(from).isPresent() || line.epochAt(to - 1).isPresent());
        return (to - from == 1 ? " is in " : " are in ") + (held ? "another copy" : "no copy");
    }

    private static void whole(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.allCheckpoints()) {
                if (checkpoint.scan().isEmpty()) {
                    continue;
                }
                verdict.examined();
                if (!checkpoint.usable()) {
                    Scan scan = checkpoint.scan().get();
                    Optional<Damage> damage = scan.regions().stream().filter(Damage.class::isInstance).map(Damage.class::cast)
                        .findFirst();
                    Where where = damage.map(d -> Where.place(copy.id().name(), scan.place(d)))
                        .or(() -> behindGap(scan).map(run -> at(copy, scan, run)))
                        .orElse(Where.file(copy.id().name(), scan.file()));
                    String how = damage.map(d -> ": " + d.reason() + ", " + d.field() + " " + d.found() + " where " + d.expected()
                        + " was expected")
                        .orElse("");
                    verdict.broken(where, "checkpoint", "", checkpoint.whyNot() + how + "; its contents are not used");
                } else {
                    oddForm(verdict, copy, checkpoint.scan().get());
                }
            }
        }
    }

    /** The first run whose offsets do not follow the previous ones. */
    private static Optional<Run> behindGap(Scan scan) {
        long next = 0;
        for (Run run : scan.runs()) {
            if (run.baseOffset() != next) {
                return Optional.of(run);
            }
            next = run.endOffset();
        }
        return Optional.empty();
    }

    private static Where at(CopyHistory copy, Scan scan, Run run) {
        return Where.place(copy.id().name(), new Place(scan.file().name(), run.position(), run.firstBatch().place().length()));
    }

    /**
     * Reports oddities in checkpoints whose contents are used anyway: fields outside the checksums, and headers and footers
     * of unknown versions.
     */
    private static void oddForm(Verdict verdict, CopyHistory copy, Scan scan) {
        long next = 0;
        OptionalInt epoch = OptionalInt.empty();
        for (Run run : scan.runs()) {
            Where where = at(copy, scan, run);
            if (run.baseOffset() != next) {
                verdict.broken(where, "offset inside the checkpoint", Long.toString(next), Long.toString(run.baseOffset()));
            }
            if (epoch.isPresent() && epoch.getAsInt() != run.epoch()) {
                verdict.broken(where, "epoch inside the checkpoint", epoch.getAsInt() + ", as in the batches before",
                    Integer.toString(run.epoch()));
            }
            next = run.endOffset();
            epoch = OptionalInt.of(run.epoch());
        }
        for (Event event : scan.events()) {
            int version = switch (event) {
                case Event.SnapshotHeader header -> header.version();
                case Event.SnapshotFooter footer -> footer.version();
                case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                    Event.Unusable _ -> 0;
            };
            if (version != 0) {
                String what = event instanceof Event.SnapshotHeader ? "header" : "footer";
                verdict.broken(Where.inCheckpoint(copy.id().name(), event.at()), "checkpoint", "version 0",
                    "unknown " + what + " version " + version
                    + "; its contents are used");
            }
        }
        List.of(Event.SnapshotHeader.class, Event.SnapshotFooter.class, Event.KRaftVersion.class, Event.Voters.class)
            .forEach(type -> once(verdict, copy, scan, type));
    }

    private static void once(Verdict verdict, CopyHistory copy, Scan scan, Class<? extends Event> type) {
        List<Event> all = scan.events().stream().filter(type::isInstance).toList();
        if (all.size() > 1) {
            verdict.broken(Where.inCheckpoint(copy.id().name(), all.get(1).at()), "checkpoint",
                "one " + type.getSimpleName() + " record", all.size() + " of them, and the last one is used");
        }
    }

    /** Compares a checkpoint with the state of the log just before its end, if the log has that state. */
    private interface Comparison {
        void compare(CopyHistory copy, CheckpointFacts checkpoint, long offset);
    }

    private static void each(ClusterInput input, Verdict verdict, String what, Comparison comparison) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                if (checkpoint.usable()) {
                    comparison.compare(copy, checkpoint, checkpoint.id().endOffset() - 1);
                } else if (checkpoint.scan().isPresent()) {
                    verdict.undecided(unread(what, checkpoint));
                }
            }
        }
    }

    /** The reason why nobody can tell {@code what} a checkpoint holds: it is incomplete. */
    static String unread(String what, CheckpointFacts checkpoint) {
        return "which " + what + " checkpoint " + checkpoint.id() + " of " + checkpoint.copy()
            + " holds, as it is incomplete (C02)";
    }

    /** The state from a log that has the record before the checkpoint's end. The copy's own log comes first. */
    private static LogState state(ClusterInput input, CopyHistory copy, CheckpointFacts checkpoint) {
        long last = checkpoint.id().endOffset() - 1;
        if (copy.held().epochAt(last).isPresent()) {
            return copy.state();
        }
        return input.cluster().branches().stream()
            .filter(b -> b.held().has(last, checkpoint.id().epoch())).findFirst().map(Branch::state).orElse(copy.state());
    }

    /** Whether a step comes from something other than the checkpoint itself. Otherwise there is nothing to compare. */
    private static boolean isIndependent(Step<?> step, CheckpointFacts checkpoint) {
        return step.known() && !step.cause().place().file().equals(checkpoint.file().name());
    }

    private static void sameVoters(ClusterInput input, Verdict verdict) {
        each(input, verdict, "voters and kraft.version", (copy, checkpoint, offset) -> {
            LogState state = state(input, copy, checkpoint);
            Step<VoterSet> voters = state.voters().at(offset);
            if (isIndependent(voters, checkpoint)) {
                verdict.examined();
                if (!voters.value().equals(checkpoint.voters())) {
                    verdict.broken(checkpointAt(copy, checkpoint), "voters", shown(voters.value()) + ", as of offset " + offset,
                        shown(checkpoint.voters()) + difference(voters.value(), checkpoint.voters()));
                }
            }
            Step<Integer> version = state.kraftVersion().at(offset);
            if (isIndependent(version, checkpoint)) {
                verdict.examined();
                if (version.value().orElse(0) != checkpoint.kraftVersion().orElse(0)) {
                    verdict.broken(checkpointAt(copy, checkpoint), "kraft.version",
                        version.value().orElse(0) + ", as of offset " + offset,
                        Integer.toString(checkpoint.kraftVersion().orElse(0)));
                }
            }
        });
        verdict.otherwise("no log reaches back to before a checkpoint");
    }

    static Where checkpointAt(CopyHistory copy, CheckpointFacts checkpoint) {
        return Where.file(copy.id().name(), checkpoint.file()).atOffset(checkpoint.id().endOffset() - 1)
            .inEpoch(checkpoint.id().epoch());
    }

    private static String shown(Optional<VoterSet> voters) {
        return voters.map(VoterSets::ids).orElse("no voters recorded");
    }

    private static String difference(Optional<VoterSet> replayed, Optional<VoterSet> recorded) {
        boolean sameIds = replayed.isPresent() && recorded.isPresent() && replayed.get().ids().equals(recorded.get().ids());
        return sameIds ? ", with other directory ids, endpoints or versions" : "";
    }

    private static void sameFeatures(ClusterInput input, Verdict verdict) {
        each(input, verdict, "feature levels", (copy, checkpoint, offset) -> {
            Map<String, Steps<Integer>> replayed = state(input, copy, checkpoint).features();
            Set<String> names = new TreeSet<>(checkpoint.features().keySet());
            names.addAll(replayed.keySet());
            names.remove("kraft.version");
            for (String name : names) {
                Steps<Integer> steps = replayed.get(name);
                if (steps == null) {
                    verdict.broken(checkpointAt(copy, checkpoint), name, "no such feature in the log",
                        "level " + checkpoint.features().get(name));
                } else if (isIndependent(steps.at(offset), checkpoint)) {
                    verdict.examined();
                    int expected = steps.at(offset).value().orElse(0);
                    int found = checkpoint.features().getOrDefault(name, 0);
                    if (expected != found) {
                        verdict.broken(checkpointAt(copy, checkpoint), name, "level " + expected + ", as of offset " + offset,
                            "level " + found);
                    }
                }
            }
        });
        verdict.otherwise("no log reaches back to before a checkpoint");
    }

    private static void epochInName(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                if (checkpoint.scan().isEmpty()) {
                    // A download comes from the leader's log, and the copy's own log may have left that.
                    continue;
                }
                OptionalInt inLog = copy.held().epochAt(checkpoint.id().endOffset() - 1);
                OptionalInt inside = checkpoint.scan().get().runs().stream().mapToInt(Run::epoch).findFirst();
                OptionalInt epoch = inLog.isPresent() ? inLog : inside;
                if (epoch.isPresent()) {
                    verdict.examined();
                    if (epoch.getAsInt() != checkpoint.id().epoch()) {
                        verdict.broken(checkpointAt(copy, checkpoint), "checkpoint name",
                            "epoch " + epoch.getAsInt() + (inLog.isPresent()
                            ? ", that of record " + (checkpoint.id().endOffset() - 1) : ", that of its own batches"),
                            "epoch " + checkpoint.id().epoch());
                    }
                }
            }
        }
        verdict.otherwise("no checkpoint is complete");
    }

    private static void insideLog(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            for (CheckpointFacts checkpoint : copy.checkpoints()) {
                verdict.examined();
                long end = copy.held().endOffset();
                // It is normal that the log is empty after a download and starts where the checkpoint ends.
                if (!copy.held().isEmpty() && checkpoint.id().endOffset() > end && checkpoint.scan().isPresent()) {
                    verdict.broken(checkpointAt(copy, checkpoint), "checkpoint end " + checkpoint.id().endOffset(),
                        end + " or below, the end of its log", (checkpoint.id().endOffset() - end)
                            + " beyond the end of its log; the next start would empty the log");
                }
            }
        }
    }

    private static void bootstrapLevel(ClusterInput input, Verdict verdict) {
        int highest = -1;
        for (CopyHistory copy : input.cluster().copies()) {
            Optional<Integer> inLog = copy.state().metadataVersion().values().reduce((a, b) -> b);
            for (CheckpointFacts bootstrap : copy.bootstraps()) {
                Integer level = bootstrap.features().get(LogState.METADATA_VERSION);
                if (level == null) {
                    continue;
                }
                verdict.examined();
                highest = Math.max(highest, level);
                if (level < MetadataVersions.LEAST_READ) {
                    String least = MetadataVersions.shown(MetadataVersions.LEAST_READ)
                        + " or above, the least that Kafka 4.0 and later accept";
                    String found = MetadataVersions.shown(level)
                        + inLog.map(l -> "; stale, the log is at " + MetadataVersions.shown(l))
                        .orElse("; the next start would begin at it");
                    verdict.broken(inLog.isPresent() ? NOTE : IRREGULAR, Where.file(copy.id().name(), bootstrap.file()),
                        "metadata.version", least, found);
                }
            }
        }
        // Predicting a start replays all metadata, which the commands about the voters do not need otherwise.
        if (isAheadOfLog(highest, input.cluster())) {
            StartRules.report(RuleId.C07, input.analysis(), verdict);
        }
        verdict.otherwise("no bootstrap file records a metadata.version");
    }

    /** A node's release supports the levels of its cluster's log, so only a higher one can prevent its start. */
    private static boolean isAheadOfLog(int level, CaptureHistory cluster) {
        return cluster.main().stream().flatMap(main -> main.state().metadataVersion().values()).anyMatch(inLog -> level > inLog);
    }

    private static void bootstrapsAgree(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            List<CheckpointFacts> leveled = copy.bootstraps().stream()
                .filter(b -> b.features().containsKey(LogState.METADATA_VERSION)).toList();
            verdict.examined(leveled.size());
            Optional<CheckpointFacts> zero = leveled.stream().filter(b -> b.file().isZeroCheckpoint())
                .findFirst();
            Optional<CheckpointFacts> file = leveled.stream().filter(b -> b.file().kind() == FileKind.BOOTSTRAP_CHECKPOINT)
                .findFirst();
            if (zero.isPresent() && file.isPresent()) {
                int inZero = zero.get().features().get(LogState.METADATA_VERSION);
                int inFile = file.get().features().get(LogState.METADATA_VERSION);
                if (inZero != inFile) {
                    verdict.broken(Where.file(copy.id().name(), file.get().file()), "metadata.version",
                        MetadataVersions.shown(inZero) + ", as in the zero checkpoint", MetadataVersions.shown(inFile)
                            + "; releases up to 4.3 read only bootstrap.checkpoint, and 4.4 still reads one that was left over");
                }
            }
        }
        verdict.otherwise("no bootstrap file records a metadata.version");
    }
}
