package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;

import java.nio.file.Files;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.collect.CollectedNotes;
import kraftaudit.reader.collect.Inventory;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.VoterKey;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.MissingRecords.Trace;
import kraftaudit.replay.copy.MissingRecords.Weight;
import kraftaudit.replay.copy.Steps;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.watermark.Leader;
import kraftaudit.replay.quorum.watermark.Leaders;

/** F01 and F14: files that were not read, and files which show that a log is missing or ends too early. */
public final class MissingFiles {
    /** Number of files named in a finding. The others are only counted. */
    private static final int NAMED = 3;
    private static final String READABLE = "a file or folder that can be read";

    private MissingFiles() {
    }

    // ---- F01 ----

    static void readable(CaptureInput input, Verdict verdict) {
        Set<CapturedFile> reported = new HashSet<>();
        for (CaptureHistory cluster : input.clusters()) {
            for (FormattedIds.Node node : FormattedIds.nodes(cluster)) {
                for (DirectoryScan.Failure failure : node.scan().unread()) {
                    if (reported.add(failure.file())) {
                        verdict.broken(Where.file(node.id().name(), failure.file()), failure.file().ownName(),
                            expected(failure.file()), failure.reason());
                    }
                }
                Stream.of(node.scan().metaProperties(), node.scan().quorumState(), node.scan().leaderEpochs(),
                        node.scan().partitionMetadata(), node.scan().cleanShutdown()).flatMap(Optional::stream)
                    .filter(FileReading::isDenied).forEach(file -> denied(node.id().name(), file, verdict));
                node.scan().notCopied().forEach(name -> verdict.broken(Where.copy(node.id().name()), name, "",
                    "the node had it, but it is missing or incomplete in the archive of collect"));
                verdict.examined(node.scan().directory().files().size());
                node.scan().directory().files().stream().filter(file -> file.kind() == FileKind.UNREADABLE && reported.add(file))
                    .forEach(file -> verdict.broken(NOTE, Where.file(node.id().name(), file), file.ownName(), READABLE,
                        notRead(file)));
            }
        }
        input.capture().files().stream().filter(file -> file.kind() == FileKind.SERVER_SETTINGS && !Files.isReadable(file.path()))
                    .map(IdentityFiles::settings)
            .filter(FileReading::isDenied).forEach(file -> denied("", file, verdict));
        input.jars().unused().forEach((jar, why) ->
            verdict.broken(NOTE, Where.file(copy(input, jar), jar), "", "", "a jar was not used: " + why));
        unexplainedChanges(input).forEach((file, how) ->
            verdict.broken(Where.file(copy(input, file), file), "", "", "changed while it was read: " + how));
        // A link or an empty folder may be all that was copied of a voter.
        Severity inPlaceOfCopy = !input.capture().others().isEmpty() && input.clusters().stream()
            .anyMatch(cluster -> !Recovering.recovery(cluster).missing().isEmpty()) ? IRREGULAR : NOTE;
        for (CapturedFile file : input.capture().others()) {
            verdict.examined();
            if (file.kind() == FileKind.UNREADABLE) {
                // Such a folder can contain a whole copy, unless it is the one that file systems create for themselves.
                verdict.broken(file.ownName().equals("lost+found") ? NOTE : IRREGULAR, Where.file("", file), file.name(),
                    READABLE, notRead(file));
            } else if (file.isEmptyFolder() && !file.name().contains("/")) {
                verdict.broken(inPlaceOfCopy, Where.file("", file), file.name(), "a log directory",
                    "empty folder: nothing was copied to it");
            } else if (file.kind() == FileKind.SYMBOLIC_LINK) {
                verdict.broken(inPlaceOfCopy, Where.file("", file), file.name(), "", notRead(file));
            }
        }
    }

    private static void denied(String copy, FileReading<?> file, Verdict verdict) {
        verdict.broken(Where.file(copy, file.file()), file.file().ownName(), READABLE, file.oddities().get(0).found());
    }

    private static String notRead(CapturedFile file) {
        return file.kind() == FileKind.SYMBOLIC_LINK ? file.kind().description()
            : file.note().isEmpty() ? "could not be read" : file.note();
    }

    private static String expected(CapturedFile unread) {
        return unread.kind() == FileKind.SYMBOLIC_LINK ? "" : READABLE;
    }

    /** The copy to which a file belongs; empty if it belongs to none. */
    private static String copy(CaptureInput input, CapturedFile file) {
        return input.clusters().stream().flatMap(cluster -> cluster.copies().stream())
            .filter(r -> r.scan().directory().files().contains(file))
            .map(r -> r.id().name()).findFirst().orElse("");
    }

    // ---- F14 ----

    static void complete(ClusterInput input, Verdict verdict) {
        for (CopyHistory copy : input.cluster().copies()) {
            DirectoryScan scan = copy.scan();
            if (scan.directory().files().size() < 2 || !scan.hadLog()) {
                continue;
            }
            verdict.examined();
            MissingRecords missing = MissingRecords.of(copy, input.cluster().copies());
            // F01 reports files that exist but were not read.
            if (!scan.readWholeLog()) {
                verdict.undecided("how far the log of " + copy.id().name() + " goes, as a part of it was not read (F01)");
            } else if (scan.segments().isEmpty()) {
                List<Trace> traces = missing.after();
                verdict.broken(Where.copy(copy.id().name()), "metadata log",
                    "the segments that every node has after its first start",
                    traces.isEmpty() ? "the folder of the log is empty; nothing is known of its records"
                        : "no segment is here, but " + named(traces) + (traces.size() == 1 ? " shows" : " show")
                        + " that the node had a log" + reached(missing)
                            + "; nothing is known of its records");
            } else {
                endsEarly(input, verdict, copy, missing);
                beginsLate(input, verdict, copy, missing.before());
            }
        }
        neverCopied(input, verdict);
        verdict.otherwise("single files were given");
    }

    private static void endsEarly(ClusterInput input, Verdict verdict, CopyHistory copy, MissingRecords missing) {
        long end = missing.end();
        List<Trace> beyond = missing.after();
        // A node goes on after an earlier capture.
        boolean stopped = input.cluster().options().stopped() && input.cluster().series().isCurrent(copy.id().name());
        if (beyond.isEmpty()) {
            if (stopped && !CopyRules.isOutdated(copy.id().name(), input.cluster())) {
                ledLater(input.cluster(), copy).ifPresent(leader -> verdict.broken(Where.copy(copy.id().name()).atOffset(end),
                    Unread.LOG_END, "the records from " + end + " on", "the log ends at offset " + end + ", but node "
                    + leader.id() + " led epoch " + leader.epoch() + ": its disk was lost, or replaced by an older one"));
            }
            return;
        }
        Weight weight = beyond.stream().map(Trace::weight).min(Weight::compareTo).orElseThrow();
        // If a running node's log was copied before its leader-epoch-checkpoint, it can be one election behind.
        boolean certain = weight == Weight.CERTAIN || weight == Weight.UNLESS_RUNNING && stopped;
        String rest = certain ? "was not copied or is lost" : weight == Weight.LIKELY ? "was not copied, or the node dropped it"
            : "was written after the log was copied, or is lost";
        verdict.broken(certain ? IRREGULAR : NOTE, Where.file(copy.id().name(), beyond.get(0).file()).atOffset(end),
            Unread.LOG_END, "the records from " + end + " on", "the log ends at offset " + end + ", but " + named(beyond)
            + (beyond.size() == 1 ? " shows" : " show") + " that it continued" + reached(missing) + ". The rest " + rest);
    }

    /** The last epoch that a node led with this directory, if its log has nothing of it and must have. */
    private static Optional<Leader> ledLater(CaptureHistory cluster, CopyHistory copy) {
        int last = Math.max(copy.held().lastEpoch().orElse(-1),
            copy.checkpoints().stream().mapToInt(checkpoint -> checkpoint.id().epoch()).max().orElse(-1));
        return cluster.main().stream().flatMap(main -> Leaders.all(cluster, main).values().stream()
            .filter(leader -> leader.epoch() > last && leader.offset().isPresent()
                && copy.id().nodeId().equals(OptionalInt.of(leader.id())) && isDirectoryOf(leader, copy, main)
                && !mayHaveTruncated(leader, copy, main)))
            .max(Comparator.comparingInt(Leader::epoch));
    }

    /** By the voters at the election or, before there were any in the log, by the first ones. */
    private static boolean isDirectoryOf(Leader leader, CopyHistory copy, Branch main) {
        Steps<VoterSet> sets = main.state().voters();
        return sets.at(leader.offset().getAsLong()).value().or(() -> sets.values().findFirst()).stream()
            .flatMap(set -> set.voters().stream()).allMatch(voter -> voter.id() != leader.id()
                || voter.directoryId().isZero() || copy.id().directoryId().equals(Optional.of(voter.directoryId())));
    }

    /** A leader that has not committed its first record truncates it if it follows a later leader without that record. */
    private static boolean mayHaveTruncated(Leader leader, CopyHistory copy, Branch main) {
        return copy.quorumState().filter(state -> state.leaderEpoch() > leader.epoch())
            .isPresent() && main.proofs().stream().noneMatch(proof -> proof.kind() == ProofKind.EPOCH_DATA
            && proof.epoch().equals(OptionalInt.of(leader.epoch()))
            && main.held().epochAt(proof.shownAt()).equals(proof.epoch()));
    }

    private static void beginsLate(ClusterInput input, Verdict verdict, CopyHistory copy, List<Trace> before) {
        List<Trace> indexes = before.stream().filter(trace -> trace.weight() == Weight.CERTAIN).toList();
        String files = indexes.isEmpty() ? "Kafka has not cleaned up " + English.count(before.size(), "checkpoint")
            : "there are indexes of " + English.count(indexes.stream().map(Trace::offset).distinct().count(), "segment");
        (indexes.isEmpty() ? before : indexes).stream().findFirst().ifPresent(first -> verdict.broken(
            indexes.isEmpty() ? NOTE : IRREGULAR, Where.file(copy.id().name(), first.file()).atOffset(first.offset()),
            "beginning of the log", "the records from " + first.offset() + " on", "the log begins at offset "
            + copy.scan().segments().get(0).file().offset().orElse(-1) + ", but " + files
            + " before it: not copied, or deleted by hand", indexes.isEmpty() ? List.of() : onlyHistory(input, copy)));
    }

    /** Kafka starts from its newest checkpoint and the log after it. Empty unless the copy has both. */
    private static List<Assessment> onlyHistory(ClusterInput input, CopyHistory copy) {
        List<Integer> node = copy.id().nodeId().stream().boxed().toList();
        long start = copy.held().startOffset();
        String owner = Copies.owners(input.analysis(), List.of(copy.id().name()));
        return copy.checkpoints().stream().max(Comparator.comparingLong(checkpoint -> checkpoint.id().endOffset()))
            .filter(CheckpointFacts::usable).map(checkpoint -> checkpoint.id().endOffset())
            .filter(end -> start <= end && end <= copy.held().endOffset())
            .map(end -> Assessment.of(Urgency.AT_RISK, MissingFiles.class, "The older history of " + owner + " is missing from "
                    + "the files that you copied: its metadata log begins at offset " + start + ".").about(node)
                .because("Kafka needs only the checkpoint at offset " + end + " and the log after it, so this is no reason to "
                    + "recover the quorum.")
                .needs(Action.of(Action.Type.FOLLOW_UP, node, "To audit the earlier time too, copy the directory again with all "
                    + "its segments."))).stream().toList();
    }

    private static String named(List<Trace> traces) {
        List<String> names = traces.stream().limit(traces.size() > NAMED + 1 ? NAMED : traces.size()).map(Trace::name).toList();
        int more = traces.size() - names.size();
        return more > 0 ? String.join(", ", names) + " and " + more + " more files" : English.and(names);
    }

    private static String reached(MissingRecords missing) {
        return missing.reached() > 0 ? " up to at least offset " + missing.reached() : "";
    }

    /** A broker that has run, and a voter that has voted, must have a metadata log in one of its log directories. */
    private static void neverCopied(ClusterInput input, Verdict verdict) {
        Set<Integer> reported = new HashSet<>();
        Set<Integer> voted = input.cluster().branches().stream().flatMap(branch -> branch.state().elections())
            .flatMap(change -> change.grantingVoters().stream()).map(VoterKey::id).collect(Collectors.toSet());
        for (CaptureHistory.OtherDirectory other : input.cluster().others()) {
            int id = other.id().nodeId().orElse(-1);
            boolean voter = voted.contains(id) || QuorumSigns.atEnd(input.analysis()).forgetful().contains(id);
            Optional<CapturedFile> ran = other.scan().directory().files().stream()
                .filter(file -> file.kind() == FileKind.BROKER_CHECKPOINT || file.kind() == FileKind.CLEAN_SHUTDOWN).findFirst();
            boolean elsewhere = input.cluster().copies().stream()
                .anyMatch(copy -> copy.id().nodeId().equals(other.id().nodeId()))
                || input.analysis().nodes().stream().anyMatch(node -> node.disks().get(0).hasMetadataLog()
                    && other.id().nodeId().equals(OptionalInt.of(node.id())));
            if (voter && !elsewhere && reported.add(other.id().nodeId().getAsInt())) {
                voterWithoutLog(input, verdict, id, other.id().name());
            } else if (ran.isPresent() && !input.analysis().precedesImport()
                && other.id().nodeId().isPresent() && !elsewhere
                && reported.add(other.id().nodeId().getAsInt())) {
                verdict.examined();
                verdict.broken(NOTE, Where.file(other.id().name(), ran.get()), "node " + other.id().nodeId().getAsInt(),
                    "a __cluster_metadata-0 in one of its log directories",
                    "the node has run, and none of its log directories here has a metadata log");
            }
        }
        // An unformatted disk has no meta.properties, so the loop above misses it. The settings beside it name its node.
        for (NodeCopy node : input.analysis().nodes()) {
            boolean lacksLog = QuorumSigns.hasNoLog(input.analysis(), node.id());
            if (lacksLog && QuorumSigns.atEnd(input.analysis()).voters().contains(node.id()) && reported.add(node.id())) {
                voterWithoutLog(input, verdict, node.id(), node.disks().get(0).label());
            }
        }
    }

    private static void voterWithoutLog(ClusterInput input, Verdict verdict, int node, String copy) {
        verdict.examined();
        verdict.broken(IRREGULAR, Where.copy(copy), "node " + node, "a __cluster_metadata-0 in one of its log directories",
            "is a voter, and none of its log directories here has a metadata log: it was not copied, or is lost",
            VotersWithoutLog.assess(input.analysis(), node));
    }

    /** A folder of {@code collect --follow} grows while it is read. */
    private static Map<CapturedFile, String> unexplainedChanges(CaptureInput input) {
        Map<CapturedFile, String> changed = new LinkedHashMap<>(input.files().changed());
        if (!changed.isEmpty()) {
            List<DirectoryScan> copies = input.clusters().stream().flatMap(cluster -> cluster.copies().stream())
                .map(CopyHistory::scan).toList();
            changed.keySet().removeIf(file -> {
                long length = input.files().after().get(input.files().files().indexOf(file)).length();
                boolean isBesideCopies = file.kind() == FileKind.TEXT_LOG || Inventory.isJournal(file);
                return copies.stream().filter(copy -> isBesideCopies || copy.directory().files().contains(file))
                    .anyMatch(copy -> CollectedNotes.explainsChange(copy, file, file.length(), length));
            });
        }
        return changed;
    }
}
