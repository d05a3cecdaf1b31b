package kraftaudit.reader.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.LongConsumer;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.event.EventDecoder;
import kraftaudit.reader.event.RemarkList;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;

/**
 * Scans segments and checkpoints in one pass, opening the file only for reading. Bad bytes never make a scan fail: its
 * regions, events and remarks say what is wrong. Safe for use by several threads.
 */
public final class LogScan {
    private final Schemas schemas;
    private final Schemas withProfile;
    private final Profile profile;
    private final Optional<LongConsumer> progress;
    private final Optional<Hashes> hashes;

    /**
     * @param progress called with the number of bytes just scanned
     * @param hashes   computes the hash of every file scanned
     */
    public LogScan(Schemas schemas, Profile profile, Optional<LongConsumer> progress, Optional<Hashes> hashes) {
        this.schemas = schemas;
        this.withProfile = schemas.with(profile);
        this.profile = profile;
        this.progress = progress;
        this.hashes = hashes;
    }

    /**
     * Scans one file. If it is longer than a segment can be (Kafka's positions have 32 bits), the rest is one region of
     * damage.
     *
     * @throws IOException if the system refuses to read it, or it becomes shorter during the scan
     */
    public Scan scan(CapturedFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
            long length = channel.size();
            ByteBuffer bytes = Batches.map(file, channel, length);
            long beyond = length - bytes.limit();
            return hashes.isEmpty() ? scan(file, bytes, beyond, true)
                : hashes.get().beside(file, channel, () -> scan(file, bytes, beyond, true));
        } catch (InternalError unmapped) {
            // The virtual machine throws this if a mapped page no longer exists.
            throw new IOException("became shorter while it was read", unmapped);
        }
    }

    /** @param fast whether to use the fast paths; the result must be the same */
    Scan scan(CapturedFile file, ByteBuffer bytes, long beyond, boolean fast) throws IOException {
        RemarkList remarks = new RemarkList();
        EventDecoder decoder = new EventDecoder(schemas, withProfile, profile, remarks);
        return new FileScan(file, bytes, beyond, decoder, remarks, fast, progress).scan();
    }
}
