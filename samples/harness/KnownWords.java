import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** See known-words. It prints the words of jars, native libraries and text files, and those of the JDK that runs it. */
public final class KnownWords {
    private static final List<String> MODULES = List.of("java.base", "java.management", "java.naming", "java.rmi",
        "java.security.jgss", "java.security.sasl", "jdk.management.agent", "jdk.security.auth");
    /** These have translations, tables, and the names of places and characters. */
    private static final Pattern NO_MESSAGES = Pattern.compile("/(shaded|util/resources|text/resources|nio/cs|icu|cldr|locale)/"
        + "|Locale|Character|Currency|ZoneInfo|Calendar|Chrono|_[a-z]{2}(_[A-Z]{2})?\\.class");
    /** Keys and checksums change between letters and digits more often. */
    private static final Pattern WORD = Pattern.compile("[0-9]{0,3}[A-Za-z]+(?:[0-9]{1,4}[A-Za-z]*){0,2}");
    private static final Pattern LETTERS_AND_DIGITS = Pattern.compile("[A-Za-z0-9]+");
    private static final Pattern TEXT = Pattern.compile("[\\x01\\x02\\s\\x20-\\x7e]*");
    private static final Pattern NATIVE_SENTENCE = Pattern.compile("(?=.*(?:[A-Za-z]{3} +[A-Za-z%]|^[A-Z][a-z]{4,}$))[\\s -~]+");
    private static final Pattern CONVERSION = Pattern.compile("%[-#+0-9.*]*[lhz]*[A-Za-z]");

    private final Set<String> words = new TreeSet<>();

    private KnownWords() {
    }

    public static void main(String[] args) throws IOException {
        KnownWords known = new KnownWords();
        for (String module : MODULES) {
            known.addClasses(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", module), false);
        }
        for (String source : args) {
            known.addFile(Path.of(source));
        }
        known.words.forEach(System.out::println);
    }

    private void addFile(Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(".jar")) {
            try (FileSystem jar = FileSystems.newFileSystem(file)) {
                addClasses(jar.getPath("/"), name.startsWith("kafka"));
            }
        } else if (name.contains(".so")) {
            Stream.of(Files.readString(file, StandardCharsets.ISO_8859_1).split("\0"))
                .filter(text -> text.length() < 1000 && NATIVE_SENTENCE.matcher(text).matches())
                .forEach(text -> add(CONVERSION.matcher(text).replaceAll(" ")));
        } else {
            Files.readAllLines(file).stream().filter(line -> !line.startsWith("#"))
                .filter(line -> !name.equals("messages.txt") || line.matches(" +(log|thrown|type) .*")).forEach(this::add);
        }
    }

    private void addClasses(Path top, boolean withMembers) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            for (Path file : tree.filter(one -> one.toString().endsWith(".class")).toList()) {
                if (!NO_MESSAGES.matcher(file.toString()).find()) {
                    add(file.toString());
                    addConstants(new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file))), withMembers);
                }
            }
        }
    }

    /** Reads the constant pool for its strings and, if asked, for the names of the fields and methods that the class uses. */
    private void addConstants(DataInputStream in, boolean withMembers) throws IOException {
        in.skipNBytes(8);
        String[] texts = new String[in.readUnsignedShort()];
        List<Integer> wanted = new ArrayList<>();
        for (int index = 1; index < texts.length; index++) {
            switch (in.readUnsignedByte()) {
                case 1 -> texts[index] = in.readUTF();
                case 8 -> wanted.add(in.readUnsignedShort());
                case 12 -> wanted.addAll(Stream.of(in.readInt() >>> 16).filter(name -> withMembers).toList());
                case 7, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 5, 6 -> {
                    in.skipNBytes(8);
                    index++;
                }
                default -> in.skipNBytes(4);
            }
        }
        wanted.stream().map(index -> texts[index]).filter(TEXT.asMatchPredicate()).forEach(this::add);
    }

    /** Only a word in camel case keeps its capitals, because all other spellings count as one. */
    private void add(String text) {
        LETTERS_AND_DIGITS.matcher(text).results().map(MatchResult::group).filter(WORD.asMatchPredicate())
            .map(word -> word.matches(".+[A-Z].*") && word.matches(".*[a-z].*") ? word : word.toLowerCase(Locale.ROOT))
            .forEach(words::add);
    }
}
