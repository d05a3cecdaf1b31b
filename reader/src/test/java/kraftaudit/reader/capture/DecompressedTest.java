package kraftaudit.reader.capture;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class DecompressedTest {
    private static final int RATIO_FROM = 1 << 20;

    @Test
    void refusesALargeFileThatIsPackedTooDensely() throws IOException {
        try (InputStream in = Decompressed.of(packed(new byte[64 * RATIO_FROM]), RATIO_FROM)) {
            assertEquals(RATIO_FROM, in.readNBytes(RATIO_FROM).length);
            IOException refused = assertThrows(IOException.class, () -> in.transferTo(OutputStream.nullOutputStream()));
            assertEquals("unpacks to more than 200 times its own length; unpack it yourself", refused.getMessage());
        }
    }

    @Test
    void readsALargeFileOfAnOrdinaryRatio() throws IOException {
        byte[] log = IntStream.range(0, 100_000).mapToObj(line -> "INFO Replayed the record at offset " + line + "\n")
            .collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
        try (InputStream in = Decompressed.of(packed(log), RATIO_FROM)) {
            assertArrayEquals(log, in.readAllBytes());
        }
    }

    private static InputStream packed(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }
}
