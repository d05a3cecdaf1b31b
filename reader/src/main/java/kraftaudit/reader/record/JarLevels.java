package kraftaudit.reader.record;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the enum MetadataVersion of a release says. It is read from the instructions of the class, which is never loaded.
 *
 * @param names    of the levels, such as {@code 4.4-IV2} for 33
 * @param supports for each method such as {@code isElrSupported} that compares with one constant, the level of that constant
 * @param stable   the highest level for production, which each node of the release supports; 0 if the class does not say
 * @param features the names of features in the class, such as {@code metadata.version}
 */
public record JarLevels(Map<Integer, String> names, Map<String, Integer> supports, int stable, Set<String> features) {
    public JarLevels {
        names = Map.copyOf(names);
        supports = Map.copyOf(supports);
        features = Set.copyOf(features);
    }

    private record Level(int number, String name) {
    }

    public static JarLevels of(KafkaJar jar) throws KafkaJar.Unusable {
        JarLevels levels;
        try {
            levels = of(ClassFile.of().parse(jar.contents().getFirst()));
        } catch (RuntimeException _) {
            // The parser is lazy, and throws several kinds of exception.
            throw new KafkaJar.Unusable("its class MetadataVersion cannot be parsed");
        }
        if (levels.names.isEmpty()) {
            throw new KafkaJar.Unusable("its class MetadataVersion does not list the levels in the way that Kafka does");
        }
        return levels;
    }

    public int highest() {
        return Collections.max(names.keySet());
    }

    private static JarLevels of(ClassModel model) {
        Map<String, Level> constants = new HashMap<>();
        model.methods().stream().filter(method -> method.methodName().equalsString("<clinit>"))
            .forEach(initializer -> constants.putAll(constants(initializer)));
        Map<Integer, String> names = new HashMap<>();
        constants.values().forEach(level -> names.put(level.number, level.name));
        Map<String, Integer> supports = new HashMap<>();
        for (MethodModel method : model.methods()) {
            String name = method.methodName().stringValue();
            if (name.startsWith("is") && name.endsWith("Supported")) {
                onlyConstant(method).map(constants::get).ifPresent(level -> supports.put(name, level.number));
            }
        }
        Set<String> features = new HashSet<>();
        for (PoolEntry entry : model.constantPool()) {
            if (entry instanceof StringEntry text && text.stringValue().matches("[a-z.]+\\.version")) {
                features.add(text.stringValue());
            }
        }
        Level stable = constants.get("LATEST_PRODUCTION");
        return new JarLevels(names, supports, stable == null ? 0 : stable.number, features);
    }

    /**
     * Each constant is created with its name, its ordinal, its level, the release and the part such as {@code IV2}. Other fields
     * are set to one of the constants.
     */
    private static Map<String, Level> constants(MethodModel initializer) {
        Map<String, Level> constants = new HashMap<>();
        List<Object> arguments = new ArrayList<>();
        CodeElement previous = null;
        for (CodeElement element : code(initializer)) {
            if (element instanceof NewObjectInstruction) {
                arguments.clear();
            } else if (element instanceof ConstantInstruction constant) {
                arguments.add(constant.constantValue());
            } else if (element instanceof FieldInstruction field && field.opcode() == Opcode.PUTSTATIC) {
                Optional<Level> value = previous instanceof FieldInstruction other
                    ? Optional.ofNullable(constants.get(other.name().stringValue())) : level(arguments);
                value.ifPresent(level -> constants.put(field.name().stringValue(), level));
                arguments.clear();
            }
            previous = element;
        }
        return constants;
    }

    /** The constants from before KRaft have no level. A distribution can add further numbers before the release. */
    private static Optional<Level> level(List<Object> arguments) {
        List<String> texts = arguments.stream().filter(String.class::isInstance).map(String.class::cast).toList();
        if (texts.size() < 3 || !(arguments.get(2) instanceof Integer number) || number < 1 || number >= Short.MAX_VALUE) {
            return Optional.empty();
        }
        String name = texts.get(1) + (texts.get(2).isEmpty() ? "" : "-" + texts.get(2));
        return name.matches("[0-9][\\w.-]{0,19}") ? Optional.of(new Level(number, name)) : Optional.empty();
    }

    private static Optional<String> onlyConstant(MethodModel method) {
        List<String> loaded = new ArrayList<>();
        for (CodeElement element : code(method)) {
            if (element instanceof FieldInstruction field && field.opcode() == Opcode.GETSTATIC) {
                loaded.add(field.name().stringValue());
            }
        }
        return loaded.size() == 1 ? Optional.of(loaded.getFirst()) : Optional.empty();
    }

    private static List<CodeElement> code(MethodModel method) {
        return method.code().map(code -> code.elementList()).orElse(List.of());
    }
}
