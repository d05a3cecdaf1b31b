package kraftaudit.audit.recover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Attachment;
import kraftaudit.audit.advice.Script;
import kraftaudit.audit.files.OutputFolder;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.recover.RecoveryPlan.Addition;
import kraftaudit.audit.recover.RecoveryPlan.KeptFile;
import kraftaudit.audit.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.repair.BatchEncoder;
import kraftaudit.audit.report.Json;
import kraftaudit.audit.report.Product;
import kraftaudit.audit.report.Times;
import kraftaudit.audit.report.TriageTables;
import kraftaudit.reader.Hashes;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;

/**
 * Turns a plan into folders: one log directory for each new voter, the plan in words, and a manifest. Every voter gets the same
 * log, byte for byte. Until all is written and read back the metadata folders have another name, so that a run that was killed
 * leaves nothing that Kafka would start from.
 */
public final class RecoveredFolders {
    private static final String METADATA_FOLDER = "__cluster_metadata-0";
    private static final String UNFINISHED = "unfinished";
    private static final int NO_OPS_IN_BATCH = 2000;

    private final OutputFolder folder;
    private final RecoveryPlan plan;
    private final List<RecoveryManifest.File> files = new ArrayList<>();

    private RecoveredFolders(OutputFolder folder, RecoveryPlan plan) {
        this.folder = folder;
        this.plan = plan;
    }

    /** Writes everything and reads the logs back; the caller commits. */
    public static void write(OutputFolder folder, RecoveryPlan plan) throws OutputRefused, RecoveryRefused {
        write(folder, plan, List.of(Map.entry("PLAN.md", PlanText.markdown(plan))));
    }

    /** The same, but PLAN.md begins with the steps and stays short, and a second page has the whole text. */
    public static void writeWithShortPlan(OutputFolder folder, RecoveryPlan plan) throws OutputRefused, RecoveryRefused {
        write(folder, plan, List.of(Map.entry("PLAN.md", PlanText.onlySteps(plan)),
            Map.entry(PlanText.DETAILS, PlanText.markdown(plan))));
    }

    private static void write(OutputFolder folder, RecoveryPlan plan, List<Map.Entry<String, String>> pages)
        throws OutputRefused, RecoveryRefused {
        try {
            new RecoveredFolders(folder, plan).write(pages);
        } catch (SourceUnreadable failure) {
            throw RecoveryRefused.input(failure.getMessage());
        }
    }

    /** The name of a voter's folder in the output. */
    static String folderName(int nodeId) {
        return "node" + nodeId;
    }

    private void write(List<Map.Entry<String, String>> pages) throws OutputRefused, RecoveryRefused {
        for (NewVoter voter : plan.voters()) {
            log(voter);
        }
        for (NewVoter voter : plan.voters()) {
            ReadBack.check(folder.unfinished().resolve(unfinished(voter)), plan);
        }
        RecoveryManifest.Source source = source();
        // The slow part is done. The files that turn a folder into a log directory come last.
        for (NewVoter voter : plan.voters()) {
            file(folderName(voter.voter().id()) + "/meta.properties", identity(voter));
        }
        if (plan.circumstances().strays()) {
            file("topic-ids", text(plan.circumstances().topicIds().stream().map(id -> id + "\n").collect(Collectors.joining())));
        }
        file("topic-names", text(plan.preparation().topicNames().entrySet().stream()
            .map(topic -> topic.getKey() + " " + topic.getValue() + "\n").collect(Collectors.joining())));
        GuideBuilder guide = new GuideBuilder(plan);
        file(Script.NAME, text(guide.script()));
        for (Attachment needed : guide.files()) {
            file(needed.name(), needed::writeTo);
        }
        boolean saves = guide.steps().stream().anyMatch(step -> step.action().equals(Action.Type.SAVE.name()));
        if (saves || !plan.preparation().offsets().isEmpty()) {
            file("offsets.csv", text(TriageTables.offsetsCsv(Map.of(plan.clusterId(), plan.preparation().offsets()))));
        }
        for (Map.Entry<String, String> page : pages) {
            file(page.getKey(), text(page.getValue()));
        }
        file("manifest.json", text(Json.write(manifest(source))));
        for (NewVoter voter : plan.voters()) {
            folder.rename(unfinished(voter), folderName(voter.voter().id()) + "/" + METADATA_FOLDER);
        }
    }

    private static String unfinished(NewVoter voter) {
        return folderName(voter.voter().id()) + "/" + UNFINISHED;
    }

    private void log(NewVoter voter) throws OutputRefused {
        String log = unfinished(voter);
        // This one holds no secret. It comes first, so that the others are created in a folder that is closed already.
        file(log + "/partition.metadata", text("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAQ"));
        for (KeptFile kept : plan.source().files()) {
            file(log + "/" + kept.name(), out -> copy(kept.file(), kept.length(), out));
        }
        if (plan.dynamic() || plan.addition().votersOffset() > plan.source().endOffset()) {
            file(log + "/" + addedSegment(), this::added);
        }
        file(log + "/quorum-state", text(quorumState()));
    }

    private OutputFolder.Content identity(NewVoter voter) {
        return voter.identity().<OutputFolder.Content>map(file -> out -> copy(file, file.length(), out))
            .orElse(text(metaProperties(voter.voter())));
    }

    // ---- files ----

    private static OutputFolder.Content text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    private String metaProperties(Voter voter) {
        return "version=1\ncluster.id=" + Quote.property(plan.clusterId()) + "\nnode.id=" + voter.id()
            + (voter.directoryId().isZero() ? "" : "\ndirectory.id=" + voter.directoryId()) + "\n";
    }

    /** No leader and no vote yet, in an epoch above all that any node has seen. */
    private String quorumState() {
        int epoch = plan.addition().epoch();
        if (plan.dynamic()) {
            return "{\"leaderId\":-1,\"leaderEpoch\":" + epoch
                + ",\"votedId\":-1,\"votedDirectoryId\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"data_version\":1}";
        }
        return "{\"clusterId\":\"\",\"leaderId\":-1,\"leaderEpoch\":" + epoch
            + ",\"votedId\":-1,\"appliedOffset\":0,\"currentVoters\":["
            + plan.voters().stream().map(voter -> "{\"voterId\":" + voter.voter().id() + "}").collect(Collectors.joining(","))
            + "],\"data_version\":0}";
    }

    private String addedSegment() {
        String offset = Long.toString(plan.source().endOffset());
        return "0".repeat(20 - offset.length()) + offset + ".log";
    }

    private void added(OutputStream out) throws IOException {
        for (byte[] batch : correctionBatches(plan)) {
            out.write(batch);
        }
        Addition addition = plan.addition();
        for (long offset = firstNoOp(plan); offset < addition.votersOffset(); offset += NO_OPS_IN_BATCH) {
            int count = (int) Math.min(NO_OPS_IN_BATCH, addition.votersOffset() - offset);
            out.write(BatchEncoder.noOps(offset, count, addition.epoch(), addition.timestamp()));
        }
        if (plan.dynamic()) {
            out.write(votersBatch(plan));
        }
    }

    private static long firstNoOp(RecoveryPlan plan) {
        return plan.source().endOffset() + plan.preparation().corrections().records().size();
    }

    private static List<byte[]> correctionBatches(RecoveryPlan plan) {
        return BatchEncoder.batches(plan.source().endOffset(), plan.preparation().corrections().records(), plan.addition()
            .epoch(),
            plan.addition().timestamp());
    }

    /** Bytes of all segments and checkpoints that each voter gets. */
    static long length(RecoveryPlan plan) {
        long kept = plan.source().files().stream().mapToLong(KeptFile::length).sum()
            + correctionBatches(plan).stream().mapToLong(batch -> batch.length).sum();
        long noOps = plan.addition().votersOffset() - firstNoOp(plan);
        int rest = (int) (noOps % NO_OPS_IN_BATCH);
        return kept + (plan.dynamic() ? votersBatch(plan).length : 0)
            + noOps / NO_OPS_IN_BATCH * BatchEncoder.noOps(0, NO_OPS_IN_BATCH, 0, 0).length
            + (rest == 0 ? 0 : BatchEncoder.noOps(0, rest, 0, 0).length);
    }

    private static byte[] votersBatch(RecoveryPlan plan) {
        Addition addition = plan.addition();
        return BatchEncoder.voters(addition.votersOffset(), addition.epoch(), addition.timestamp(), addition.withVersion(),
            plan.voters().stream().map(NewVoter::voter).toList());
    }

    /** The input could not be read again, or is shorter than it was. */
    private static final class SourceUnreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SourceUnreadable(CapturedFile file, String reason) {
            super(file.name() + ": " + reason);
        }
    }

    private static void copy(CapturedFile file, long length, OutputStream out) throws IOException {
        byte[] block = new byte[1 << 16];
        try (InputStream in = Files.newInputStream(file.path())) {
            long left = length;
            while (left > 0) {
                int read = read(file, in, block, (int) Math.min(left, block.length));
                out.write(block, 0, read);
                left -= read;
            }
        } catch (java.nio.file.FileSystemException failure) {
            throw new SourceUnreadable(file, "could not be read: " + SystemReason.of(failure));
        }
    }

    private static int read(CapturedFile file, InputStream in, byte[] block, int length) {
        try {
            int read = in.read(block, 0, length);
            if (read > 0) {
                return read;
            }
        } catch (IOException failure) {
            throw new SourceUnreadable(file, "could not be read: " + SystemReason.of(failure));
        }
        throw new SourceUnreadable(file, "became shorter while it was read; is a Kafka process still running on it?");
    }

    private void file(String name, OutputFolder.Content content) throws OutputRefused {
        MessageDigest digest = sha256();
        long[] length = new long[1];
        folder.write(name, out -> {
            ownerOnly(folder.unfinished().resolve(name));
            DigestOutputStream counted = new DigestOutputStream(out, digest) {
                @Override
                public void write(byte[] bytes, int from, int count) throws IOException {
                    // Passes on whole arrays: the inherited method would write byte by byte.
                    out.write(bytes, from, count);
                    digest.update(bytes, from, count);
                    length[0] += count;
                }
            };
            content.writeTo(counted);
        });
        files.add(new RecoveryManifest.File(name.replace("/" + UNFINISHED + "/", "/" + METADATA_FOLDER + "/"), length[0],
            HexFormat.of().formatHex(digest.digest())));
    }

    /** The log holds SCRAM keys and passwords. A file and its folders are closed to others before its first byte is written. */
    private void ownerOnly(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (Path path = file; path.startsWith(folder.unfinished()); path = path.getParent()) {
                Files.setPosixFilePermissions(path,
                    PosixFilePermissions.fromString(path.equals(file) ? "rw-------" : "rwx------"));
            }
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    // ---- the manifest ----

    private RecoveryManifest.Source source() {
        RecoveryPlan.Source from = plan.source();
        return new RecoveryManifest.Source(from.copy(), from.lastEpoch(), from.endOffset(),
            from.files().stream().map(RecoveredFolders::source).toList());
    }

    private RecoveryManifest manifest(RecoveryManifest.Source source) {
        Addition addition = plan.addition();
        Optional<RecoveryManifest.Added> added = !plan.dynamic() ? Optional.empty()
            : Optional.of(new RecoveryManifest.Added(addedSegment(), addition.epoch(), addition.from(), addition.votersOffset(),
                HexFormat.of().formatHex(votersBatch(plan))));
        return new RecoveryManifest(RecoveryManifest.SCHEMA_VERSION, Product.THIS, Times.iso(addition.timestamp()).orElse(""),
            plan.clusterId(), source, added, plan.voters().stream().map(RecoveredFolders::voter).toList(), List.copyOf(files));
    }

    private static RecoveryManifest.NewVoter voter(NewVoter voter) {
        return new RecoveryManifest.NewVoter(voter.voter().id(), voter.voter().directoryId().toString(), voter.fresh(),
            voter.voter().endpoints().stream().map(Endpoint::toString).toList());
    }

    private static RecoveryManifest.SourceFile source(KeptFile kept) {
        try {
            return new RecoveryManifest.SourceFile(kept.file().name(), Files.size(kept.file().path()),
                Hashes.sha256(kept.file().path(), bytes -> { }), kept.length());
        } catch (IOException failure) {
            throw new SourceUnreadable(kept.file(), "could not be read: " + SystemReason.of(failure));
        }
    }
}
