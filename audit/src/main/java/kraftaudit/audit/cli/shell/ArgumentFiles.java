package kraftaudit.audit.cli.shell;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.text.ByteOrderMarks;

/** Replaces {@code @FILE} by the arguments in that file. Unlike picocli's own reader, it knows encodings and has limits. */
public final class ArgumentFiles {
    private static final int MOST_BYTES = 4 << 20;
    private static final int MOST_ARGUMENTS = 50_000;
    private static final int DEEPEST = 8;

    private final List<String> arguments = new ArrayList<>();
    private final List<Path> open = new ArrayList<>();
    private int bytesLeft = MOST_BYTES;
    private int count;

    private ArgumentFiles() {
    }

    /**
     * An {@code @NAME} without such a file stays as it is, and {@code @@} stands for {@code @}.
     *
     * @throws IOException with one line that names the file and the cause
     */
    public static String[] expand(String[] given) throws IOException {
        ArgumentFiles files = new ArgumentFiles();
        for (String argument : given) {
            files.add(argument);
        }
        return files.arguments.toArray(String[]::new);
    }

    private void add(String argument) throws IOException {
        if (!open.isEmpty() && ++count > MOST_ARGUMENTS) {
            throw new IOException("@" + open.get(0) + ": more than " + MOST_ARGUMENTS + " arguments; give the folder above them");
        }
        if (argument.startsWith("@@")) {
            arguments.add(argument.substring(1));
        } else if (argument.length() > 1 && argument.startsWith("@") && new File(argument.substring(1)).exists()) {
            read(argument, Path.of(argument.substring(1)));
        } else {
            arguments.add(argument);
        }
    }

    private void read(String argument, Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(argument + ": this is a folder, not a file with arguments; write a PATH that begins with @ "
                + "as ./" + argument);
        }
        if (open.contains(file)) {
            return;
        }
        if (open.size() == DEEPEST) {
            throw new IOException(argument + ": more than " + DEEPEST + " files of arguments inside each other");
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(bytesLeft + 1);
        } catch (IOException failure) {
            throw new IOException(argument + ": " + SystemReason.of(failure), failure);
        }
        bytesLeft -= bytes.length;
        String text = ByteOrderMarks.decode(bytes);
        if (bytesLeft < 0 || text.indexOf('\0') >= 0) {
            throw new IOException(argument + (bytesLeft < 0 ? ": more than " + MOST_BYTES + " bytes of arguments"
                : ": expected text in UTF-8, or in UTF-16 with a byte order mark"));
        }
        open.add(file);
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext();) {
            line(lines.next().strip());
        }
        open.remove(file);
    }

    /** A line that names a file is one argument, as {@code find} prints it. Any other is split into words. */
    private void line(String line) throws IOException {
        if (!line.isEmpty() && !line.startsWith("#") && new File(line).exists()) {
            add(line);
            return;
        }
        int at = 0;
        while (at < line.length() && line.charAt(at) != '#') {
            at = line.charAt(at) <= ' ' ? at + 1 : word(line, at);
        }
    }

    /** Adds the word at a position and returns its end. A backslash only escapes within quotes, so Windows paths stay whole. */
    private int word(String line, int from) throws IOException {
        StringBuilder word = new StringBuilder();
        char quote = 0;
        int at = from;
        while (at < line.length() && (quote != 0 || line.charAt(at) > ' ')) {
            char next = line.charAt(at++);
            if (quote == 0 ? next == '"' || next == '\'' : next == quote) {
                quote = quote == 0 ? next : 0;
            } else {
                boolean escape = quote != 0 && next == '\\' && at < line.length() && "\\\"'".indexOf(line.charAt(at)) >= 0;
                word.append(escape ? line.charAt(at++) : next);
            }
        }
        add(word.toString());
        return at;
    }
}
