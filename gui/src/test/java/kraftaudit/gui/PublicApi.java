package kraftaudit.gui;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program can rely on in a class, as lines. A compatible change only adds lines. */
final class PublicApi {
    private static final List<String> MODULES = List.of("reader", "replay", "audit", "gui");
    private static final Pattern OUR_TYPE = Pattern.compile("kraftaudit\\.[\\w.$]+");

    private PublicApi() {
    }

    /** Prints the baseline of a release. Run it in the folder {@code gui}. */
    public static void main(String[] none) throws IOException, ClassNotFoundException {
        Set<String> exported = exportedPackages();
        for (String type : offeredTypes()) {
            System.out.println(type);
            boolean isExported = exported.contains(packageOf(type));
            of(type).stream().filter(line -> isExported || isForReading(line)).forEach(line -> System.out.println("  " + line));
        }
    }

    /** Programs only read the types that they are handed. They do not create or implement them, and an enum can grow. */
    private static boolean isForReading(String line) {
        return Stream.of("new(", "open, to implement: ", "constants: ").noneMatch(line::startsWith);
    }

    static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    /** The packages that the modules export to everyone. */
    static SortedSet<String> exportedPackages() throws IOException {
        SortedSet<String> exported = new TreeSet<>();
        for (String module : MODULES) {
            Pattern.compile("exports\\s+([\\w.]+)\\s*;")
                .matcher(Files.readString(Path.of("..", module, "src/main/java/module-info.java"))).results()
                .forEach(export -> exported.add(export.group(1)));
        }
        return exported;
    }

    /** The public types of those packages, and every type of ours that these hand out, directly or through one another. */
    static SortedSet<String> offeredTypes() throws IOException, ClassNotFoundException {
        Deque<String> found = new ArrayDeque<>();
        for (String exported : exportedPackages()) {
            for (String module : MODULES) {
                String[] files = Path.of("..", module, "src/main/java", exported.replace('.', '/')).toFile().list();
                Stream.ofNullable(files).flatMap(Stream::of).filter(file -> file.matches("\\w+\\.java"))
                    .forEach(file -> found.add(exported + "." + file.replace(".java", "")));
            }
        }
        SortedSet<String> offered = new TreeSet<>();
        while (!found.isEmpty()) {
            String name = found.remove();
            if (!offered.contains(name) && !of(name).isEmpty()) {
                offered.add(name);
                handedOutBy(Class.forName(name, false, PublicApi.class.getClassLoader())).forEach(found::add);
            }
        }
        return offered;
    }

    private static Stream<String> handedOutBy(Class<?> type) {
        Stream<Type> results = Stream.of(type.getMethods()).filter(PublicApi::isVisible).map(Method::getGenericReturnType);
        Stream<Type> fields = Stream.of(type.getFields()).map(Field::getGenericType);
        Stream<Type> cases = Stream.ofNullable(type.getPermittedSubclasses()).flatMap(Stream::of);
        Stream<Type> nested = Stream.of(type.getDeclaredClasses());
        return Stream.of(results, fields, cases, nested).flatMap(types -> types)
            .flatMap(one -> OUR_TYPE.matcher(one.getTypeName()).results()).map(MatchResult::group);
    }

    /** Empty for a class that is not public. */
    static SortedSet<String> of(String name) throws ClassNotFoundException {
        Class<?> type = Class.forName(name, false, PublicApi.class.getClassLoader());
        SortedSet<String> lines = new TreeSet<>();
        for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
            if (!Modifier.isPublic(outer.getModifiers())) {
                return lines;
            }
        }
        lines.add(type.isInterface() ? "interface" : "class");
        if (!Modifier.isFinal(type.getModifiers()) && !type.isSealed()) {
            // One line for all of them, because one more abstract method breaks every implementation.
            lines.add("open, to implement: " + Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers())).map(Method::getName).sorted().toList());
        }
        if (type.isEnum()) {
            // One line for all of them, because one more constant breaks a switch that has no default.
            lines.add("constants: " + Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName).sorted()
                .toList());
        }
        Stream.of(type.getDeclaredConstructors()).filter(PublicApi::isVisible).forEach(made -> lines.add("new" + call(made)));
        members(type, lines);
        return lines;
    }

    private static void members(Class<?> type, Set<String> lines) {
        for (Field field : type.getDeclaredFields()) {
            if (isVisible(field)) {
                lines.add(member(field, field.getGenericType()));
            }
        }
        for (Method method : type.getDeclaredMethods()) {
            if (isVisible(method) && !Set.of("equals", "hashCode", "toString").contains(method.getName())) {
                lines.add(member(method, method.getGenericReturnType()) + call(method));
            }
        }
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .filter(parent -> parent != Object.class).forEach(parent -> {
                lines.add("is " + name(parent));
                if (parent.getName().startsWith("kraftaudit.")) {
                    members(parent, lines);
                }
            });
    }

    private static boolean isVisible(Member member) {
        return !member.isSynthetic() && (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    private static String member(Member member, Type type) {
        String modifiers = Modifier.toString(member.getModifiers() & (Modifier.STATIC | Modifier.PROTECTED));
        return (modifiers + " " + name(type) + " " + member.getName()).strip();
    }

    private static String call(Executable called) {
        return Stream.of(called.getGenericParameterTypes()).map(PublicApi::name)
            .collect(Collectors.joining(", ", "(", called.isVarArgs() ? "...)" : ")"))
            + Stream.of(called.getExceptionTypes()).map(type -> " throws " + name(type)).sorted().collect(Collectors.joining());
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("java\\.(lang|util)\\.|kraftaudit\\.", "");
    }
}
