package kraftaudit.audit.facts;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.directory.DirectoryScan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.threads.SecondThread;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.catalogue.Secret;
import kraftaudit.replay.textlog.lives.LogScanner;
import kraftaudit.replay.textlog.lives.NodeFolders;
import kraftaudit.replay.textlog.lives.NodeLogs;
import kraftaudit.replay.textlog.lives.RecordedTimes;
import kraftaudit.replay.textlog.lives.ScannedFile;

/** Reads the text logs of a capture, several at a time. */
final class TextLogReading {
    private TextLogReading() {
    }

    /** @param records those of the same capture, which can show the time zone of a node */
    static TextLogs read(Capture capture, List<DirectoryScan> scans, RecordedTimes records, NodeFolders folders,
            Schemas schemas, Pipe.Settings settings, LongConsumer progress) {
        List<CapturedFile> files = capture.textLogs();
        ExecutorService threads = Executors.newFixedThreadPool(Math.min(settings.threads(), files.size()));
        try {
            List<Future<ScannedFile>> pending = files.stream()
                .map(file -> threads.submit(() -> scan(file, files.size(), progress))).toList();
            Set<String> names = NamesInFiles.of(capture);
            scans.forEach(scan -> names.addAll(hostsIn(scan)));
            Set<Secret> secrets = CaptureSecrets.inFiles(capture);
            secrets.addAll(CaptureSecrets.inRecords(scans.stream()
                .flatMap(scan -> Stream.concat(scan.segments().stream(), scan.checkpoints().stream())).toList(), schemas));
            return NodeLogs.of(pending.stream().map(SecondThread::await).toList(), settings.logZones(), records, folders, names,
                secrets);
        } finally {
            threads.shutdownNow();
        }
    }

    /** The hosts with which voters and brokers are registered. */
    private static Set<String> hostsIn(DirectoryScan directory) {
        return Stream.concat(directory.segments().stream(), directory.checkpoints().stream())
            .flatMap(scan -> scan.events().stream()).flatMap(TextLogReading::endpointsOf).map(Endpoint::host)
            .collect(Collectors.toSet());
    }

    private static Stream<Endpoint> endpointsOf(Event event) {
        return switch (event) {
            case Event.Voters record -> record.voters().stream().flatMap(voter -> voter.endpoints().stream());
            case Event.RegisterBroker broker -> broker.endpoints().stream();
            case Event.Control _, Event.OfCluster _, Event.OfTransaction _, Event.OfBroker _, Event.OfController _,
                Event.Unusable _ -> Stream.empty();
        };
    }

    private static ScannedFile scan(CapturedFile file, int files, LongConsumer progress) {
        try (InputStream in = Decompressed.of(new Counted(StoredFiles.open(file.path()), progress))) {
            return LogScanner.scan(file.name(), in, files);
        } catch (IOException unreadable) {
            return LogScanner.unreadable(file.name(), SystemReason.of(unreadable));
        }
    }

    /** Reports how many bytes of the file were read. */
    private static final class Counted extends FilterInputStream {
        private final LongConsumer progress;

        Counted(InputStream in, LongConsumer progress) {
            super(in);
            this.progress = progress;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = super.read(bytes, from, length);
            progress.accept(Math.max(0, count));
            return count;
        }
    }
}
