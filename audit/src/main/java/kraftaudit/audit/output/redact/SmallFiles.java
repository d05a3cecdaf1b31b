package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.ByteOrderMarks;

/**
 * Copies the small text files of Kafka and of {@code collect}. Damage can put anything into them, so a line of another form
 * becomes a question mark, which Kafka and our readers refuse as well.
 */
final class SmallFiles {
    private static final String JSON = "(?:[\\s{}\\[\\],0-9-]|null|\"clusterId\"\\s*:\\s*\"[\\w-]{0,64}\"|\"\\w{1,40}\"\\s*:"
        + "|\"(?:[\\w-]{22}|-?[0-9]{1,19})\")*+";
    private static final String NUMBERS = "[0-9\\s+-]*";
    private static final String TOPIC_ID = "version: *[0-9]+\\s*|topic_id: *[\\w+/=-]{0,24}\\s*";
    private static final Map<FileKind, Pattern> HARMLESS = Map.of(
        FileKind.META_PROPERTIES, line("\\s*(?:version|node\\.id|broker\\.id|cluster\\.id|directory\\.id)[\\s=:]+\\S{0,64}\\s*"
            + "|#(?:\\w{3} \\w{3} [0-9]{2} [0-9:]{8} [\\w+:-]{1,9} [0-9]{4})?"),
        FileKind.QUORUM_STATE, line(JSON),
        FileKind.CLEAN_SHUTDOWN, line(JSON),
        FileKind.LEADER_EPOCH_CHECKPOINT, line(NUMBERS),
        FileKind.PARTITION_METADATA, line(TOPIC_ID),
        FileKind.BROKER_CHECKPOINT, line(NUMBERS + "|[\\w.-]{1,249}(?:\\s+-?[0-9]+){2}\\s*"),
        FileKind.PARTITION_LISTING, line("kraft-audit partitions [0-9]+|end|(?:folder|file|owner|sums|verified|flaw|unread|head"
            + "|tail) .*|(?:partition\\.metadata|leader-epoch-checkpoint) (?:(?:" + TOPIC_ID + "|[0-9 ?]*)\\|)*+"),
        FileKind.COPY_NOTES, line("kraft-audit collect [0-9]+|(?:host|directory) .*|/.* read \\S+| (?:at|lock|file|failed|space"
            + "|inodes|user|up-since|top|log|folder|empty|missing|unformatted|followed-since|newest-record"
            + "|quorum-state-written|watched|term-end)(?: .*)?"));
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]+");
    private static final Pattern NOTED_LENGTH = Pattern.compile("( (?:log |top )?file )([0-9]{1,18}) ([^/]+)");
    private static final int LONGEST = 256 << 20;

    private SmallFiles() {
    }

    /** Any file can begin with a byte order mark, or consist of zeros. */
    private static Pattern line(String forms) {
        return Pattern.compile("(?:\ufeff|\u00ef\u00bb\u00bf)?(?:" + forms + "|\\s*)\\x00*", Pattern.DOTALL);
    }

    static boolean copies(FileKind kind) {
        return HARMLESS.containsKey(kind);
    }

    /** The other files of its log directory must have been copied. */
    static void copy(CapturedFile file, Copy copy) throws IOException, OutputRefused {
        byte[] bytes;
        try (InputStream in = StoredFiles.open(file.path())) {
            bytes = in.readNBytes(LONGEST);
        }
        boolean isWide = ByteOrderMarks.of(bytes).filter(mark -> mark != StandardCharsets.UTF_8).isPresent();
        Charset wide = bytes.length > 0 && bytes[0] == -1 ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
        Charset charset = isWide ? wide : StandardCharsets.ISO_8859_1;
        String text = eachLine(new String(bytes, charset), line -> harmless(line, file.kind()));
        String kept = file.kind() == FileKind.COPY_NOTES ? withNewLengths(text, file.path().getParent(), copy) : text;
        copy.write(file, (out, positions) -> out.write(kept.getBytes(charset)));
    }

    private static String eachLine(String text, UnaryOperator<String> change) {
        return LINE.matcher(text).replaceAll(line -> Matcher.quoteReplacement(change.apply(line.group())));
    }

    private static String harmless(String line, FileKind kind) {
        if (HARMLESS.get(kind).matcher(line).matches()) {
            return line;
        }
        if (kind == FileKind.META_PROPERTIES && line.matches("(?s)\\s*[#!].*")) {
            return "#";
        }
        // Our own readers skip a line of several words that a later release may write.
        if (line.startsWith(" ")) {
            return " ?";
        }
        return line.contains(" ") ? "? ?" : "?";
    }

    /** The notes have the length of each file before and after it was copied. A file that became shorter still does. */
    private static String withNewLengths(String notes, Path directory, Copy copy) {
        Map<String, Long> after = new HashMap<>();
        notes.lines().map(NOTED_LENGTH::matcher).filter(noted -> noted.matches() && noted.group(1).equals(" file "))
            .forEach(noted -> after.put(noted.group(3), Long.parseLong(noted.group(2))));
        return eachLine(notes, line -> {
            Matcher noted = NOTED_LENGTH.matcher(line);
            if (!noted.matches() || !noted.group(3).matches("[\\w.-]+")) {
                // The sums include the checkpoints.
                return line.replaceFirst("^( (?:log|top) sums) .*", "$1 0 0 0 0");
            }
            Path folder = noted.group(1).startsWith(" top") ? directory : directory.resolve(FileNames.METADATA_FOLDER);
            Path file = folder.resolve(noted.group(3));
            long length = Long.parseLong(noted.group(2));
            long last = noted.group(1).equals(" file ") ? after.get(noted.group(3)) : length;
            long least = length > last ? copy.length(file, last) + 1 : 0;
            return noted.group(1) + Math.max(copy.length(file, length), least) + " " + noted.group(3);
        });
    }
}
