package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.audit.output.recover.RecoveryPlan.Addition;
import kraftaudit.audit.output.recover.RecoveryPlan.KeptFile;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.print.Json;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.fix.Content;
import kraftaudit.audit.remedy.repair.AsCopied;
import kraftaudit.audit.remedy.repair.BatchEncoder;
import kraftaudit.audit.views.audit.TriageTables;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.identity.PartitionMetadata;
import kraftaudit.reader.stored.StoredFiles;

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
        write(folder, plan, () -> List.of(Map.entry("PLAN.md", PlanText.markdown(plan))));
    }

    /** The same, but PLAN.md begins with the steps and stays short, and a second page has the whole text. */
    public static void writeWithShortPlan(OutputFolder folder, RecoveryPlan plan) throws OutputRefused, RecoveryRefused {
        write(folder, plan, () -> List.of(Map.entry("PLAN.md", PlanText.onlySteps(plan)),
            Map.entry(PlanText.DETAILS, PlanText.markdown(plan))));
    }

    private static void write(OutputFolder folder, RecoveryPlan plan, Supplier<List<Map.Entry<String, String>>> pages)
        throws OutputRefused, RecoveryRefused {
        try {
            new RecoveredFolders(folder, plan).write(pages.get());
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
        boolean saves = guide.steps().stream().anyMatch(step -> Action.Type.of(step) == Action.Type.SAVE);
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
        file(log + "/partition.metadata", text("version: 0\ntopic_id: " + PartitionMetadata.METADATA_TOPIC_ID));
        for (KeptFile kept : plan.source().files()) {
            file(log + "/" + kept.name(), out -> copy(kept.file(), kept.length(), out));
        }
        if (addsSegment(plan)) {
            file(log + "/" + addedSegment(plan), out -> {
                for (byte[] batch : (Iterable<byte[]>) added(plan)::iterator) {
                    out.write(batch);
                }
            });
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

    private static boolean addsSegment(RecoveryPlan plan) {
        return plan.dynamic() || plan.addition().votersOffset() > plan.source().endOffset();
    }

    private static String addedSegment(RecoveryPlan plan) {
        return SegmentHeaders.name(plan.source().endOffset(), ".log");
    }

    /** The batches of that segment. There can be millions of no-ops, so they are made as they are needed. */
    private static Stream<byte[]> added(RecoveryPlan plan) {
        Addition addition = plan.addition();
        long end = addition.votersOffset();
        Stream<byte[]> noOps = Stream.iterate(firstNoOp(plan), offset -> offset < end,
                offset -> offset + Math.min(NO_OPS_IN_BATCH, end - offset))
            .map(offset -> BatchEncoder.noOps(offset, (int) Math.min(NO_OPS_IN_BATCH, end - offset), addition.epoch(),
                addition.timestamp()));
        return Stream.concat(Stream.concat(correctionBatches(plan).stream(), noOps),
            plan.dynamic() ? Stream.<byte[]>of(votersBatch(plan)) : Stream.empty());
    }

    private static long firstNoOp(RecoveryPlan plan) {
        return plan.source().endOffset() + plan.preparation().corrections().records().size();
    }

    private static List<byte[]> correctionBatches(RecoveryPlan plan) {
        return BatchEncoder.batches(plan.source().endOffset(), plan.preparation().corrections().records(), plan.addition()
            .epoch(),
            plan.addition().timestamp());
    }

    /** The segments and checkpoints that each voter gets. */
    static List<Content> contents(RecoveryPlan plan) {
        List<Content> contents = new ArrayList<>();
        for (KeptFile kept : plan.source().files()) {
            try {
                contents.add(new Content(kept.name(), kept.length(), AsCopied.start(kept.file(), kept.length()).checksum()));
            } catch (UncheckedIOException failure) {
                throw new SourceUnreadable(kept.file(), "could not be read: " + SystemReason.of(failure.getCause()));
            }
        }
        if (addsSegment(plan)) {
            CRC32C checksum = new CRC32C();
            long length = 0;
            for (byte[] batch : (Iterable<byte[]>) added(plan)::iterator) {
                checksum.update(batch);
                length += batch.length;
            }
            contents.add(new Content(addedSegment(plan), length, checksum.getValue()));
        }
        return contents;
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
        try (InputStream in = StoredFiles.open(file.path())) {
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
        MessageDigest digest = Hashes.digest();
        long[] length = new long[1];
        folder.write(name, out -> {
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

    // ---- the manifest ----

    private RecoveryManifest.Source source() {
        RecoveryPlan.Source from = plan.source();
        return new RecoveryManifest.Source(from.copy(), from.lastEpoch(), from.endOffset(),
            from.files().stream().map(RecoveredFolders::source).toList());
    }

    private RecoveryManifest manifest(RecoveryManifest.Source source) {
        Addition addition = plan.addition();
        Optional<RecoveryManifest.Added> added = !plan.dynamic() ? Optional.empty()
            : Optional.of(new RecoveryManifest.Added(addedSegment(plan), addition.epoch(), addition.from(),
                addition.votersOffset(), HexFormat.of().formatHex(votersBatch(plan))));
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
