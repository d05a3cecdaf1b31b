package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.threads.SecondThread;

/**
 * Computes the SHA-256 of files while they are read. A scanned file is hashed from the same open file at the same time, so
 * its bytes come from the disk once, and the hash covers the bytes that the scan saw unless somebody wrote in between. Safe
 * for use by several threads.
 */
public final class Hashes {
    private static final int BLOCK = 1 << 16;
    /** For shorter files a separate thread costs more than it saves. */
    private static final long LONG = 1 << 20;

    private final List<CapturedFile> files;
    private final LongConsumer progress;
    private final Map<CapturedFile, String> taken = new ConcurrentHashMap<>();
    private final Map<CapturedFile, String> refused = new ConcurrentHashMap<>();

    /**
     * @param files    files to hash, scanned or not; each a regular file
     * @param progress called with the number of bytes just hashed, from several threads
     */
    public Hashes(List<CapturedFile> files, LongConsumer progress) {
        this.files = List.copyOf(files);
        this.progress = progress;
    }

    public List<CapturedFile> files() {
        return files;
    }

    /** The hash in lower-case hex; empty if the file could not be read. */
    public Optional<String> of(CapturedFile file) {
        return Optional.ofNullable(taken.get(file));
    }

    /** Why a file has no hash, in the system's words; empty if it has one or was not read. */
    public Optional<String> problem(CapturedFile file) {
        return taken.containsKey(file) ? Optional.empty() : Optional.ofNullable(refused.get(file));
    }

    public void refuse(CapturedFile file, String reason) {
        refused.put(file, reason);
    }

    /** Hashes a file that is not scanned. */
    public void take(CapturedFile file) {
        try {
            taken.put(file, sha256(file.path(), progress));
        } catch (IOException failure) {
            refuse(file, SystemReason.of(failure));
        }
    }

    private void take(CapturedFile file, FileChannel channel) {
        try {
            taken.put(file, sha256(file.path(), channel, progress));
        } catch (IOException failure) {
            refuse(file, SystemReason.of(failure));
        }
    }

    /** Reads a file. */
    public interface Reading<T> {
        T get() throws IOException;
    }

    /** Hashes an open file while {@code reading} reads it, and returns when both are done. */
    public <T> T beside(CapturedFile file, FileChannel channel, Reading<T> reading) throws IOException {
        if (channel.size() < LONG) {
            T read = reading.get();
            take(file, channel);
            return read;
        }
        FutureTask<Void> hashing = new FutureTask<>(() -> take(file, channel), null);
        SecondThread.daemons("hash").newThread(hashing).start();
        try {
            return reading.get();
        } finally {
            SecondThread.await(hashing);
        }
    }

    /**
     * SHA-256 of a file in lower-case hex. Never follows a link.
     *
     * @param hashed called with the number of bytes just hashed
     */
    public static String sha256(Path path, LongConsumer hashed) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            return sha256(path, channel, hashed);
        }
    }

    /** Does not move the channel's position. */
    private static String sha256(Path path, FileChannel channel, LongConsumer hashed) throws IOException {
        MessageDigest digest = digest();
        Optional<ByteBuffer> stored = StoredFiles.bytesOf(path);
        if (stored.isPresent()) {
            digest.update(stored.get());
            hashed.accept(stored.get().limit());
            return HexFormat.of().formatHex(digest.digest());
        }
        ByteBuffer buffer = ByteBuffer.allocate(BLOCK);
        long at = 0;
        for (int read = channel.read(buffer, at); read >= 0; read = channel.read(buffer, at)) {
            at += read;
            digest.update(buffer.flip());
            buffer.clear();
            hashed.accept(read);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** SHA-256 of bytes in lower-case hex. */
    public static String sha256(byte[] bytes) {
        return HexFormat.of().formatHex(digest().digest(bytes));
    }

    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
