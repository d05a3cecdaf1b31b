package kraftaudit.reader.settings;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The public members of a class, in the form that {@code released/library.txt} has. */
final class LibraryContract {
    private LibraryContract() {
    }

    /** Types have their simple names here, because only those with a heading in the contract keep their package. */
    static Set<String> membersOf(Class<?> type) {
        Set<String> members = new TreeSet<>();
        for (Field field : type.getFields()) {
            members.add(member(field, field.getGenericType()));
        }
        for (Method method : type.getMethods()) {
            members.add(member(method, method.getGenericReturnType()) + parameters(method.getGenericParameterTypes()));
        }
        Stream.of(type.getConstructors()).forEach(made -> members.add("new" + parameters(made.getGenericParameterTypes())));
        return members;
    }

    private static String member(Member member, Type type) {
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + name(type) + " " + member.getName();
    }

    private static String parameters(Type[] types) {
        return Stream.of(types).map(LibraryContract::name).collect(Collectors.joining(", ", "(", ")"));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("\\b[a-z][a-z.]*\\.", "").replace('$', '.');
    }
}
