package kraftaudit.audit.cli;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import kraftaudit.audit.print.Quote;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.node.VerifiedListing;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Runs the script of {@code collect} on this machine, and passes its archive on with verified partition listings. */
record NodeArchive(PrintWriter err) {
    private static final String LISTING = "kraft-audit-partitions.txt";
    private static final long TELL_EVERY_NANOS = 2_000_000_000L;

    /** Returns the exit code of the script. */
    int write(String script, List<String> arguments, OutputStream out) throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(Stream.concat(Stream.of("sh", "-s", "--"), arguments.stream()).toList());
        command.environment().put("KRAFT_AUDIT_LISTS", "yes");
        Process shell = command.start();
        Thread complaints = new Thread(() -> shell.errorReader(StandardCharsets.UTF_8).lines().forEach(this::tell));
        complaints.start();
        try (TarArchiveInputStream in = new TarArchiveInputStream(shell.getInputStream(), StandardCharsets.UTF_8.name())) {
            // The script does nothing before its last line, so the shell reads all of it first.
            try (OutputStream input = shell.getOutputStream()) {
                input.write(script.getBytes(StandardCharsets.UTF_8));
            }
            copy(in, out);
            shell.getInputStream().transferTo(OutputStream.nullOutputStream());
            return shell.waitFor();
        } catch (IOException failure) {
            Failures.problem(err, "the archive is incomplete: " + SystemReason.of(failure));
            return ExitCode.INPUT;
        } finally {
            shell.destroy();
            complaints.join();
        }
    }

    private void copy(TarArchiveInputStream in, OutputStream out) throws IOException {
        TarArchiveEntry entry = in.getNextEntry();
        if (entry == null) {
            return;
        }
        OutputStream buffered = new BufferedOutputStream(out, 1 << 16);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(buffered, StandardCharsets.UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
        for (; entry != null; entry = in.getNextEntry()) {
            // The entry that was read keeps its size, because the reader finds the next one by it.
            TarArchiveEntry written = new TarArchiveEntry(entry.getName());
            written.setMode(entry.getMode());
            written.setModTime(entry.getModTime());
            written.setSize(entry.getSize());
            InputStream content = in;
            if (entry.getName().endsWith("/" + LISTING)) {
                byte[] listing = verified(entry.getName());
                written.setSize(listing.length);
                content = new ByteArrayInputStream(listing);
            }
            tar.putArchiveEntry(written);
            content.transferTo(tar);
            tar.closeArchiveEntry();
        }
        tar.finish();
        buffered.flush();
    }

    private byte[] verified(String name) throws IOException {
        Path directory = real(Path.of("/" + name).getParent());
        AtomicLong told = new AtomicLong(System.nanoTime());
        return VerifiedListing.of(directory, percent -> {
            long last = told.get();
            long now = System.nanoTime();
            if (now - last > TELL_EVERY_NANOS && told.compareAndSet(last, now)) {
                tell("verifying the partitions in " + Quote.visible(directory.toString()) + ": " + percent + "%");
            }
        }).getBytes(StandardCharsets.UTF_8);
    }

    /** The script writes a question mark for each backslash and control character in a name. */
    private static Path real(Path written) throws IOException {
        if (Files.exists(written) || written.getParent() == null) {
            return written;
        }
        try (Stream<Path> entries = Files.list(real(written.getParent()))) {
            List<Path> alike = entries.filter(entry -> entry.getFileName().toString().replaceAll("[\\p{Cntrl}\\\\]", "?")
                .equals(written.getFileName().toString())).toList();
            return alike.size() == 1 ? alike.get(0) : written;
        }
    }

    private synchronized void tell(String line) {
        err.println(line);
        err.flush();
    }
}
