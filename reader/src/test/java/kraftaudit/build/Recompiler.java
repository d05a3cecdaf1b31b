package kraftaudit.build;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Keeps the classes of the script {@code test} up to date. It compiles the sources whose content has changed. If that changes
 * what a class offers, it also compiles every source that uses this class or one of its subtypes, until nothing changes any more.
 * The script runs this file as source, so it depends only on the JDK.
 */
public final class Recompiler {
    private static final List<String> OPTIONS = List.of("-g", "-proc:none", "-implicit:none", "-encoding", "UTF-8", "-Werror",
        "-XDstringConcat=inline", "-Xlint:all,-classfile,-exports,-path");
    private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern DESCRIBED = Pattern.compile("L([a-z]\\w*/[\\w/$]+)[;<]");

    private final Path output;
    private final List<SourceSet> sets = new ArrayList<>();
    /** The checksum of each file at the time when it was last compiled or copied. */
    private final Map<Path, String> current = new TreeMap<>();

    /** The main or the test sources of a module. */
    private record SourceSet(Path java, Path resources, Path classes, Path libraries) {
        Path sourceOf(Path classFile) {
            return java.resolve(classes.relativize(classFile).toString().replaceFirst("(\\$.*)?\\.class$", ".java"));
        }
    }

    Recompiler(Path root, Path output, List<String> modules) throws IOException {
        this.output = output;
        for (String module : modules) {
            Path libraries = output.resolve(module).resolve("libraries");
            for (String kind : List.of("main", "test")) {
                Path sources = root.resolve(module).resolve("src").resolve(kind);
                Path classes = output.resolve(module).resolve(kind.equals("main") ? "target/classes" : "target/test-classes");
                sets.add(new SourceSet(sources.resolve("java"), sources.resolve("resources"), classes, libraries));
            }
        }
        if (Files.exists(output.resolve("checksums"))) {
            for (String line : Files.readAllLines(output.resolve("checksums"))) {
                String[] fields = line.split(" ", 2);
                current.put(Path.of(fields[1]), fields[0]);
            }
        }
    }

    /** Takes {@code record} or {@code update}, the checkout, the folder of the classes, and the modules in their order. */
    public static void main(String[] arguments) throws IOException {
        List<String> modules = List.of(arguments).subList(3, arguments.length);
        Recompiler recompiler = new Recompiler(Path.of(arguments[1]), Path.of(arguments[2]), modules);
        if (arguments[0].equals("record")) {
            recompiler.recordSources();
        } else if (!recompiler.update(new PrintWriter(System.err, true))) {
            System.exit(1);
        }
    }

    /** Notes the content of all sources, before Maven compiles them. */
    void recordSources() throws IOException {
        for (SourceSet set : sets) {
            current.putAll(checksums(set.java()));
            current.putAll(checksums(set.resources()));
        }
        save();
    }

    /** Returns false if a source does not compile. */
    boolean update(PrintWriter messages) throws IOException {
        for (SourceSet set : sets) {
            copyResources(set);
            Map<Path, String> found = checksums(set.java());
            for (Set<Path> due = outdated(set.java(), found); !due.isEmpty(); due = outdated(set.java(), found)) {
                if (!compile(set, due, found, messages)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void copyResources(SourceSet set) throws IOException {
        Map<Path, String> found = checksums(set.resources());
        for (Path resource : outdated(set.resources(), found)) {
            Path copy = set.classes().resolve(set.resources().relativize(resource));
            Files.deleteIfExists(copy);
            if (found.containsKey(resource)) {
                Files.createDirectories(copy.getParent());
                Files.copy(resource, copy);
            }
            current.compute(resource, (file, earlier) -> found.get(file));
        }
        save();
    }

    /** The files that were changed, added or deleted. */
    private Set<Path> outdated(Path folder, Map<Path, String> found) {
        return Stream.concat(found.keySet().stream(), current.keySet().stream().filter(file -> file.startsWith(folder)))
            .filter(file -> !found.getOrDefault(file, "deleted").equals(current.get(file)))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean compile(SourceSet set, Set<Path> due, Map<Path, String> found, PrintWriter messages) throws IOException {
        Path fresh = output.resolve("fresh");
        for (Path left : files(fresh)) {
            Files.delete(left);
        }
        List<String> present = due.stream().filter(found::containsKey).map(Path::toString).toList();
        if (!present.isEmpty()) {
            messages.println("Compiling " + present.size() + " of " + found.size() + " files in " + set.java());
            List<String> arguments = new ArrayList<>(OPTIONS);
            arguments.addAll(List.of("-d", fresh.toString(), "-cp", classPath(set)));
            arguments.addAll(present);
            if (ToolProvider.findFirst("javac").orElseThrow().run(messages, messages, arguments.toArray(String[]::new)) != 0) {
                return false;
            }
        }
        List<Path> replaced = files(set.classes()).stream().filter(file -> due.contains(set.sourceOf(file))).toList();
        Map<String, String> before = signatures(set.classes(), replaced);
        Map<String, String> after = signatures(fresh, files(fresh));
        // The users are marked first, so that an interrupted run leaves nothing stale.
        outdateUsersOf(changedTypes(before, after), !constants(before).equals(constants(after)));
        due.forEach(source -> current.put(source, "due"));
        save();
        for (Path old : replaced) {
            Files.delete(old);
        }
        for (Path made : files(fresh)) {
            Path place = set.classes().resolve(fresh.relativize(made));
            Files.createDirectories(place.getParent());
            Files.move(made, place, StandardCopyOption.REPLACE_EXISTING);
        }
        // What was compiled together with a deleted source could still see its class.
        boolean sawDeleted = present.size() < due.size();
        due.forEach(source -> current.compute(source, (file, earlier) -> found.get(file)));
        if (sawDeleted) {
            present.forEach(source -> current.put(Path.of(source), "due"));
        }
        save();
        return true;
    }

    private String classPath(SourceSet set) throws IOException {
        List<String> entries = new ArrayList<>();
        sets.subList(0, sets.indexOf(set) + 1).stream().filter(earlier -> isTest(set) || !isTest(earlier))
            .forEach(earlier -> entries.add(earlier.classes().toString()));
        entries.add(Files.readString(set.libraries()).strip());
        return String.join(File.pathSeparator, entries);
    }

    private static boolean isTest(SourceSet set) {
        return set.classes().endsWith("test-classes");
    }

    /** What each class offers to other files, with the values of its constants, by the name that class files use for it. */
    private static Map<String, String> signatures(Path folder, List<Path> classFiles) {
        Map<String, String> signatures = new HashMap<>();
        for (Path file : classFiles) {
            String type = typeOf(folder, file);
            if (!LOCAL_CLASS.matcher(type).find()) {
                StringWriter text = new StringWriter();
                PrintWriter out = new PrintWriter(text);
                ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-package", "-constants", file.toString());
                signatures.put(type, text.toString());
            }
        }
        return signatures;
    }

    private static String typeOf(Path folder, Path classFile) {
        return folder.relativize(classFile).toString().replace(File.separatorChar, '/').replace(".class", "");
    }

    private static Set<String> changedTypes(Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
            .filter(type -> !before.getOrDefault(type, "").equals(after.get(type))).collect(Collectors.toSet());
    }

    private static Set<String> constants(Map<String, String> signatures) {
        return signatures.entrySet().stream().flatMap(type -> type.getValue().lines().filter(line -> line.contains(" = "))
            .map(line -> type.getKey() + line)).collect(Collectors.toSet());
    }

    /** A class file names the classes that it uses, except for constants in annotations and in the labels of a switch. */
    private void outdateUsersOf(Set<String> changed, boolean haveConstantsChanged) throws IOException {
        if (changed.isEmpty()) {
            return;
        }
        List<Compiled> all = new ArrayList<>();
        for (SourceSet set : sets) {
            for (Path file : files(set.classes())) {
                if (file.toString().endsWith(".class")) {
                    all.add(Compiled.read(typeOf(set.classes(), file), set.sourceOf(file), file));
                }
            }
        }
        Set<String> affected = new TreeSet<>(changed);
        for (int known = 0; known < affected.size();) {
            known = affected.size();
            all.stream().filter(one -> one.parents().stream().anyMatch(affected::contains))
                .forEach(one -> affected.add(one.type()));
        }
        // A new class can hide another one of that name, such as one of java.lang, from the files beside it.
        Set<String> added = new TreeSet<>(changed);
        all.forEach(one -> added.remove(one.type()));
        Set<String> hiding = added.stream().map(Recompiler::simpleName).collect(Collectors.toSet());
        for (Compiled one : all) {
            if (one.named().stream().anyMatch(type -> affected.contains(type) || hiding.contains(simpleName(type)))) {
                current.computeIfPresent(one.source(), (source, checksum) -> "due");
            }
        }
        if (haveConstantsChanged) {
            outdateSourcesThatName(affected, all.stream().map(Compiled::source).collect(Collectors.toSet()));
        }
    }

    /** To use a constant, a source has to name its class or a subtype, if only in an import, unless it is a subtype itself. */
    private void outdateSourcesThatName(Set<String> types, Set<Path> sources) throws IOException {
        Set<String> names = types.stream().map(Recompiler::simpleName).collect(Collectors.toSet());
        for (Path source : sources) {
            if (Files.exists(source) && WORD.matcher(Files.readString(source)).results().map(MatchResult::group)
                .anyMatch(names::contains)) {
                current.computeIfPresent(source, (file, checksum) -> "due");
            }
        }
    }

    private static String simpleName(String type) {
        return type.substring(Math.max(type.lastIndexOf('/'), type.lastIndexOf('$')) + 1);
    }

    /** A class file, with the types that it extends or implements, and all that it names. */
    private record Compiled(String type, Path source, List<String> parents, Set<String> named) {
        static Compiled read(String type, Path source, Path file) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).position(8);
            String[] texts = new String[bytes.getChar()];
            int[] nameOfClass = new int[texts.length];
            Set<String> named = new HashSet<>();
            // The constant pool: section 4.4 of the specification of the Java virtual machine.
            for (int index = 1; index < texts.length; index++) {
                switch (bytes.get()) {
                    case 1 -> {
                        byte[] text = new byte[bytes.getChar()];
                        bytes.get(text);
                        texts[index] = new String(text, StandardCharsets.UTF_8);
                        addTypes(texts[index], named);
                    }
                    case 7 -> nameOfClass[index] = bytes.getChar();
                    case 8, 16, 19, 20 -> bytes.getChar();
                    case 15 -> bytes.position(bytes.position() + 3);
                    case 5, 6 -> {
                        bytes.getLong();
                        index++;
                    }
                    default -> bytes.getInt();
                }
            }
            bytes.getInt();
            List<String> parents = new ArrayList<>();
            parents.add(String.valueOf(texts[nameOfClass[bytes.getChar()]]));
            for (int left = bytes.getChar(); left > 0; left--) {
                parents.add(texts[nameOfClass[bytes.getChar()]]);
            }
            return new Compiled(type, source, parents, named);
        }

        /** The text is a name, or a descriptor in which each name has the form {@code Lname;} or {@code Lname<...>;}. */
        private static void addTypes(String text, Set<String> named) {
            if (text.indexOf('/') > 0) {
                named.add(text);
                DESCRIBED.matcher(text).results().forEach(found -> named.add(found.group(1)));
            }
        }
    }

    private static Map<Path, String> checksums(Path folder) throws IOException {
        Map<Path, String> found = new HashMap<>();
        for (Path file : files(folder)) {
            if (!file.endsWith("module-info.java")) {
                CRC32C checksum = new CRC32C();
                checksum.update(Files.readAllBytes(file));
                found.put(file, Files.size(file) + "-" + checksum.getValue());
            }
        }
        return found;
    }

    private static List<Path> files(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private void save() throws IOException {
        Path written = Files.write(Files.createDirectories(output).resolve("checksums.new"),
            current.entrySet().stream().map(entry -> entry.getValue() + " " + entry.getKey()).toList());
        Files.move(written, output.resolve("checksums"), StandardCopyOption.ATOMIC_MOVE);
    }
}
