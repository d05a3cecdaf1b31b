package kraftaudit.reader.identity;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.identity.FileReading.Kind;
import kraftaudit.reader.identity.FileReading.Oddity;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;

/** The bytes of a small text file, and the oddities found while decoding them. */
final class SmallFile {
    static final String READABLE = "a file that can be read";
    /**
     * The longest file that is read, in bytes: enough for tens of thousands of leader epochs, and small enough for a file
     * that has the name but not the contents.
     */
    static final int LONGEST = 4 << 20;

    private static final int LONGEST_SHOWN = 120;

    private final byte[] bytes;
    private final List<Oddity> oddities = new ArrayList<>();
    private final Map<String, String> says = new TreeMap<>();

    private SmallFile(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Kafka would refuse the file, for this reason. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Oddity oddity;

        Refused(OptionalInt line, String field, String expected, String found) {
            this(new Oddity(Kind.UNREADABLE, line, field, expected, shorten(found)));
        }

        private Refused(Oddity oddity) {
            super(oddity.field() + ": " + oddity.expected(), null, false, false);
            this.oddity = oddity;
        }

        /** Kafka may accept the file, but it is too large to be read here. */
        static Refused tooLarge(String expected, String found) {
            return new Refused(new Oddity(Kind.NOT_READ, OptionalInt.empty(), "", expected, found));
        }

        Refused(String field, String expected, String found) {
            this(OptionalInt.empty(), field, expected, found);
        }
    }

    /** Decodes the value that Kafka would read. */
    interface Decoder<T> {
        T decode(SmallFile file) throws Refused;
    }

    static <T> FileReading<T> read(CapturedFile file, Decoder<T> decoder) {
        byte[] bytes;
        try (InputStream in = StoredFiles.open(file.path())) {
            bytes = in.readNBytes(LONGEST + 1);
        } catch (IOException failure) {
            return notRead(file, READABLE, SystemReason.of(failure));
        }
        return read(file, bytes, decoder);
    }

    static <T> FileReading<T> read(CapturedFile file, byte[] bytes, Decoder<T> decoder) {
        if (bytes.length > LONGEST) {
            return notRead(file, "at most " + LONGEST + " bytes", "a longer file");
        }
        if (ByteOrderMarks.of(bytes).orElse(StandardCharsets.UTF_8) == StandardCharsets.UTF_8) {
            return decode(file, new SmallFile(bytes), decoder);
        }
        SmallFile text = new SmallFile(ByteOrderMarks.decode(bytes).getBytes(StandardCharsets.UTF_8));
        text.wrong("", "UTF-8", "UTF-16, as > writes it in PowerShell; Kafka cannot read that, so check the file on the node");
        return decode(file, text, decoder);
    }

    private static <T> FileReading<T> decode(CapturedFile file, SmallFile small, Decoder<T> decoder) {
        try {
            T value = decoder.decode(small);
            return new FileReading<>(file, Optional.of(value), small.oddities, new TreeMap<>(small.says));
        } catch (Refused refused) {
            Oddity why = refused.oddity;
            small.oddities.add(0, ByteOrderMarks.of(small.bytes).isEmpty() ? why : new Oddity(why.kind(), why.line(), why.field(),
                why.expected(), why.found() + ", in a file that begins with a byte order mark"));
            return new FileReading<>(file, Optional.empty(), small.oddities, new TreeMap<>(small.says));
        }
    }

    static <T> FileReading<T> notRead(CapturedFile file, String expected, String found) {
        Oddity oddity = new Oddity(Kind.NOT_READ, OptionalInt.empty(), "", expected, found);
        return new FileReading<>(file, Optional.empty(), List.of(oddity), new TreeMap<>());
    }

    byte[] bytes() {
        return bytes;
    }

    /** Describes the bytes, for a file that has nothing else to show. */
    String content() {
        boolean zeros = bytes.length > 0;
        for (byte b : bytes) {
            zeros &= b == 0;
        }
        return bytes.length + (bytes.length == 1 ? " byte" : " bytes") + (zeros ? " 00" : "");
    }

    boolean isEmptyOrZeros() {
        return bytes.length == 0 || content().endsWith(" 00");
    }

    /**
     * Lines like those of {@code Files.newBufferedReader}, which Kafka uses: reading fails at the first bytes that are not
     * UTF-8.
     */
    BufferedReader lines() {
        String text = new String(bytes, StandardCharsets.US_ASCII);
        if (text.indexOf(0xfffd) < 0) {
            // A broker has thousands of files of a few bytes, for each of which a decoder would allocate 24 KiB.
            return new BufferedReader(new StringReader(text), bytes.length + 1);
        }
        return new BufferedReader(new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8.newDecoder()));
    }

    /** The next of those lines; null at the end. */
    static String nextLine(BufferedReader lines) throws Refused {
        try {
            return lines.readLine();
        } catch (IOException malformed) {
            throw new Refused("", "UTF-8", "invalid bytes");
        }
    }

    void odd(Kind kind, OptionalInt line, String field, String expected, String found) {
        oddities.add(new Oddity(kind, line, field, expected, shorten(found)));
    }

    void wrong(String field, String expected, String found) {
        odd(Kind.WRONG, OptionalInt.empty(), field, expected, found);
    }

    void unusual(String field, String expected, String found) {
        odd(Kind.UNUSUAL, OptionalInt.empty(), field, expected, found);
    }

    boolean hasOddities() {
        return !oddities.isEmpty();
    }

    void says(String field, String text) {
        says.put(shorten(field), shorten(text));
    }

    /** A field of a hostile file can be as long as the file. */
    static String shorten(String text) {
        return text.length() <= LONGEST_SHOWN ? text : text.substring(0, LONGEST_SHOWN) + "... (" + text.length()
            + " characters)";
    }
}
