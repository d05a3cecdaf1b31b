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
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program can rely on in a class, as lines. A compatible change only adds lines. */
final class PublicApi {
    private PublicApi() {
    }

    /** Prints the baseline of a release, given the folder of its classes and its exported packages. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        for (String exported : List.of(arguments).subList(1, arguments.length)) {
            try (Stream<Path> files = Files.list(Path.of(arguments[0], exported.split("\\.")))) {
                for (String name : files.map(file -> file.getFileName().toString()).sorted().toList()) {
                    if (name.endsWith(".class")) {
                        print(exported + "." + name.replace(".class", ""));
                    }
                }
            }
        }
    }

    private static void print(String name) throws ClassNotFoundException {
        SortedSet<String> lines = of(name);
        if (!lines.isEmpty()) {
            System.out.println(name);
            lines.forEach(line -> System.out.println("  " + line));
        }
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
