package kraftaudit.replay.textlog.lives;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every text log among the fixtures gives the same events with and without the fast paths. */
@Slow
class FastPathsTest {
    static Stream<String> fixtures() throws IOException {
        return Stream.concat(Captures.archives().filter(Sweep.quarter(FastPathsTest.class)), Stream.of("audit/src/test/logs"));
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void giveTheEventsOfThePlainPath(String name) throws IOException {
        Path fixture = Samples.all().resolveSibling(name);
        try (Stream<Path> all = Files.walk(Files.isDirectory(fixture) ? fixture : Captures.unpacked(fixture))) {
            for (Path log : all.filter(FastPathsTest::isTextLog).toList()) {
                String text = text(log);
                // Only ASCII is parsed as bytes, so the same text in UTF-16 takes the plain path of the reader.
                assertEquals(events(text.getBytes(StandardCharsets.UTF_16LE), false),
                    events(text.getBytes(StandardCharsets.UTF_8), true), log.toString());
            }
        }
    }

    private static boolean isTextLog(Path file) {
        return file.getFileName().toString().matches("[^0-9].*\\.(log|out).*") && Files.isRegularFile(file);
    }

    private static String text(Path log) throws IOException {
        try (InputStream in = Decompressed.of(Files.newInputStream(log))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static TextLogs events(byte[] log, boolean skipsRoutine) {
        return NodeLogs.of(List.of(LogScanner.scan("server.log", new ByteArrayInputStream(log), 1, skipsRoutine)), LogZones.NONE,
            new RecordedTimes(List.of()), NodeFolders.of(List.of()), List.of());
    }
}
