package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogRewriterTest {
    private static final String HEAD = "[2026-12-01 02:13:07,120] ";

    /** Shows what it is asked, and leaves the brackets around a logger as every editor has to. */
    private static final class Marking implements LogRewriter.Editor {
        @Override
        public String entry(long line, Entry.Origin origin, Level level, String logger, String message, boolean isWhole) {
            return List.of(line, origin, level, logger, message, isWhole).toString();
        }

        @Override
        public String exception(long line, String type, String message) {
            return List.of(line, type, message).toString();
        }

        @Override
        public String frame(String text) {
            return text;
        }

        @Override
        public String margin(String text) {
            return "<" + text + ">";
        }

        @Override
        public String logger(String text) {
            return text.toUpperCase(Locale.ROOT);
        }

        @Override
        public String other(long line, String text, boolean hasLogger) {
            return List.of(line, text, hasLogger).toString();
        }
    }

    /** A line that ends with a carriage return never takes the fast path. */
    @ParameterizedTest
    @ValueSource(ints = {1, 61_380, 61_400, 63_000})
    void theFastPathWritesWhatThePlainOneDoes(int length) throws IOException {
        List<String> lines = List.of(HEAD + "INFO Starting (kafka.Kafka$)",
            HEAD + "WARN " + "x".repeat(length) + " (state.change.logger)", HEAD + "ERROR Failed (epoch=3) (kafka.Kafka$)",
            "java.io.IOException: full", "\tat kafka.Kafka.main(Kafka.scala:1)", HEAD + "INFO Two", "lines (kafka.Kafka$)",
            "2026-12-01T02:13:08Z stdout P " + HEAD + "INFO Split", HEAD + "INFO Between (kafka.Kafka$)",
            "broker | " + HEAD + "INFO Of a container (kafka.Kafka$)", HEAD + "DEBUG Plain again (kafka.Kafka$)");

        List<String> fast = rewritten(String.join("\n", lines) + "\n");

        assertEquals(rewritten(String.join("\r\n", lines) + "\r\n"), fast);
        assertEquals("<" + HEAD + "ERROR >[3, LOGGER, ERROR, kafka.Kafka$, Failed (epoch=3), true] (KAFKA.KAFKA$)", fast.get(2));
    }

    private static List<String> rewritten(String log) throws IOException {
        List<String> lines = new ArrayList<>();
        LogRewriter.rewrite(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), Marking::new, lines::add);
        return lines;
    }
}
