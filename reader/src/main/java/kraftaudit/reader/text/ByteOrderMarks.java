package kraftaudit.reader.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.io.input.BOMInputStream;

/** The marks that Windows editors and PowerShell put before text. */
public final class ByteOrderMarks {
    private static final ByteOrderMark[] MARKS = {ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE};

    private ByteOrderMarks() {
    }

    /** The bytes after the mark. */
    static BOMInputStream skipped(InputStream in) throws IOException {
        return BOMInputStream.builder().setInputStream(in).setByteOrderMarks(MARKS).get();
    }

    /** The encoding of the mark that these bytes begin with. */
    public static Optional<Charset> of(byte[] bytes) {
        for (ByteOrderMark mark : MARKS) {
            if (bytes.length >= mark.length() && Arrays.equals(bytes, 0, mark.length(), mark.getBytes(), 0, mark.length())) {
                return Optional.of(Charset.forName(mark.getCharsetName()));
            }
        }
        return Optional.empty();
    }

    /** The text after the mark; UTF-8 if there is none. */
    public static String decode(byte[] bytes) {
        return new String(Uncheck.get(() -> skipped(new ByteArrayInputStream(bytes)).readAllBytes()),
            of(bytes).orElse(StandardCharsets.UTF_8));
    }
}
