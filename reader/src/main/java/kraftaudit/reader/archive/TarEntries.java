package kraftaudit.reader.archive;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.Unpacker;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * The entries of a tar, in their order. If more tars follow in the same file, as {@code cat} and {@code kraft-audit collect}
 * write them, their entries are unpacked too. Text between and after them is skipped.
 */
final class TarEntries {
    /** Most bytes allowed for the headers of one entry, since long names and attributes are kept in memory. */
    private static final long LONGEST_HEADERS = 1 << 20;
    /** Most bytes allowed after the last entry. Programs fill up the last block, which has at most 1 MiB by their defaults. */
    private static final long LONGEST_END = 1 << 26;
    private static final int BLOCK = Packing.TAR_BLOCK;
    /** Blocks of a tiny entry. */
    private static final int TINY = 16;
    private static final byte[] ZEROS = new byte[BLOCK];

    private TarEntries() {
    }

    /** @param suspect whether the file shows signs of damage in transit; then it must end exactly at the end of a block */
    static void unpack(BufferedInputStream in, UnpackedFolder target, boolean suspect) throws ArchiveRefused, IOException {
        String last = "";
        Bounded bounded = new Bounded(in);
        try {
            do {
                Tar tar = new Tar(bounded);
                for (TarArchiveEntry entry = next(tar, bounded); entry != null; entry = next(tar, bounded)) {
                    last = entry.getName();
                    unpack(tar, entry, target);
                }
                if (!tar.ended) {
                    throw new IOException("the end is missing");
                }
            } while (anotherFollows(in, suspect));
        } catch (IOException | StackOverflowError failure) {
            // The library calls itself for each extended header of an entry.
            throw new IOException((last.isEmpty() ? "not a tar, or damaged: " : "damaged in or after entry " + last + ": ")
                + (failure instanceof IOException io ? ArchiveRefused.reason(io) : "too many headers"), failure);
        }
    }

    /**
     * Refuses a tar of too many tiny files by counting headers, which is far quicker than creating the files. Gives up as soon as
     * the entries turn out to have content; those are counted while they are unpacked.
     */
    static void countAhead(InputStream in, ArchiveLimits limits) throws ArchiveRefused {
        byte[] block = new byte[BLOCK];
        long entries = 0;
        try {
            for (long blocks = 0; blocks < TINY * (entries + TINY) && in.readNBytes(block, 0, BLOCK) == BLOCK; blocks++) {
                if (TarArchiveInputStream.matches(block, BLOCK) && Character.isDigit(block[TarConstants.LF_OFFSET])
                    && ++entries > limits.entries()) {
                    throw new ArchiveRefused(Budget.tooManyEntries(limits));
                }
            }
        } catch (IOException damaged) {
            // Unpacking names the entry.
        }
    }

    /** Moves to the next tar, or else to the very end, where a compression has its checksum. */
    private static boolean anotherFollows(BufferedInputStream in, boolean suspect) throws IOException {
        byte[] block = ZEROS;
        for (long skipped = 0; Arrays.equals(block, ZEROS); skipped += BLOCK) {
            if (skipped > LONGEST_END) {
                throw new IOException("more than " + LONGEST_END + " bytes after the end of the tar");
            }
            in.mark(BLOCK);
            block = in.readNBytes(BLOCK);
        }
        in.reset();
        byte[] rest = Packing.peek(in);
        Optional<Packing.Start> next = Packing.find(rest).filter(start -> start.packing() == Packing.TAR);
        if (next.isPresent()) {
            in.skipNBytes(next.get().position());
            return true;
        }
        boolean text = rest.length < Packing.HEAD && IntStream.range(0, rest.length).noneMatch(i -> rest[i] == 0);
        if (!text && (suspect || !Arrays.equals(rest, new byte[rest.length]))) {
            throw new IOException("unexpected bytes after the end of the tar; if messages got into it, copy it again without "
                + "2>&1 and -t");
        }
        return false;
    }

    private static TarArchiveEntry next(Tar tar, Bounded bounded) throws IOException {
        bounded.left = LONGEST_HEADERS;
        TarArchiveEntry entry = tar.getNextEntry();
        bounded.left = Long.MAX_VALUE;
        if (entry != null && !entry.isCheckSumOK()) {
            throw new IOException("a header whose checksum does not match");
        }
        return entry;
    }

    private static void unpack(Tar tar, TarArchiveEntry entry, UnpackedFolder target) throws ArchiveRefused, IOException {
        String name = entry.getName();
        if (entry.isSymbolicLink()) {
            target.omit(name, Unpacker.Omitted.LINK);
        } else if (entry.isLink()) {
            target.hardLink(name, entry.getLinkName());
        } else if (entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
            target.omit(name, Unpacker.Omitted.DEVICE);
        } else if (entry.isDirectory()) {
            target.folder(name);
            // In an incremental backup a folder has content, which the library only skips if the name is not a folder's.
            entry.setName("listing");
            target.budget().spend(name, entry.getSize());
        } else {
            target.file(name, entry.getRealSize(), tar::read, entry.getLastModifiedTime());
        }
    }

    /** Notes the block of zeros that ends a tar. Without it, the tar was cut off between two entries. */
    private static final class Tar extends TarArchiveInputStream {
        private boolean ended;

        Tar(InputStream in) {
            // Blocks are read one by one: if a program does not fill up its last ones, the next tar may begin right after them.
            super(in, BLOCK, BLOCK, StandardCharsets.UTF_8.name());
        }

        @Override
        protected byte[] readRecord() throws IOException {
            byte[] block = super.readRecord();
            ended |= Arrays.equals(block, ZEROS);
            return block;
        }
    }

    /** Fails if more bytes are read than are allowed. */
    private static final class Bounded extends FilterInputStream {
        private long left = Long.MAX_VALUE;

        Bounded(InputStream in) {
            super(in);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int from, int length) throws IOException {
            if (left <= 0) {
                throw new IOException("headers of more than " + LONGEST_HEADERS + " bytes");
            }
            int read = in.read(buffer, from, (int) Math.min(length, left));
            left -= Math.max(0, read);
            return read;
        }

        @Override
        public long skip(long count) throws IOException {
            byte[] buffer = new byte[(int) Math.min(8192, Math.max(0, count))];
            return Math.max(0, read(buffer, 0, buffer.length));
        }
    }
}
