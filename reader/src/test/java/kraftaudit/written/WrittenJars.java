package kraftaudit.written;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.server.common.MetadataVersion;

/** The two jars of the Kafka that the tests use, and those of later releases that are made from them. */
public final class WrittenJars {
    private static final String CLASS = "org/apache/kafka/server/common/MetadataVersion";
    private static final ClassDesc ENUM = ClassDesc.ofInternalName(CLASS);

    private final Map<String, byte[]> definitions = new TreeMap<>();
    private final Map<Integer, String> levels = new TreeMap<>();
    private final Map<String, Integer> methods = new TreeMap<>();
    private int stable = MetadataVersion.LATEST_PRODUCTION.featureLevel();

    /** Begins with the records and the levels of that Kafka. */
    public WrittenJars() throws IOException {
        try (ZipFile jar = new ZipFile(jarOf(MetadataRecordType.class).toFile())) {
            for (ZipEntry entry : jar.stream().filter(one -> one.getName().endsWith(".json")).toList()) {
                definitions.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
            }
        }
    }

    /** Copies the jars as they were released. */
    public static Path released(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Path jar : new Path[] {jarOf(MetadataRecordType.class), jarOf(MetadataVersion.class)}) {
            Files.copy(jar, folder.resolve(jar.getFileName()));
        }
        return folder;
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** @param fields in JSON, with ' for " */
    public WrittenJars record(String name, int key, String fields) {
        return definition(name, ("{'apiKey': %d, 'type': 'metadata', 'name': '%s', 'validVersions': '0', "
            + "'flexibleVersions': '0+', 'fields': [%s]}").formatted(key, name, fields).replace('\'', '"'));
    }

    /** Gives a record a further version, with fields at its beginning. */
    public WrittenJars version(String name, int version, String fields) {
        return definition(name, new String(definitions.get("common/metadata/" + name + ".json"), StandardCharsets.UTF_8)
            .replaceFirst("\"validVersions\": \"[^\"]*\"", "\"validVersions\": \"0-" + version + "\"")
            .replaceFirst("\"fields\": \\[", "$0" + fields.replace('\'', '"') + ","));
    }

    public WrittenJars definition(String name, String json) {
        definitions.put("common/metadata/" + name + ".json", json.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    public WrittenJars level(int level, String name) {
        levels.put(level, name);
        return this;
    }

    /** Sets the highest level for production. */
    public WrittenJars stable(int level) {
        stable = level;
        return this;
    }

    /** Adds KIP-1262. A level above 34 has to be added too. */
    public WrittenJars clusterId(int key, int level) {
        return method("isClusterIdSupported", level).clusterIdRecord(key);
    }

    /** Adds a method that is true from that level on. */
    public WrittenJars method(String name, int level) {
        methods.put(name, level);
        return this;
    }

    public WrittenJars clusterIdRecord(int key) {
        return record("ClusterIdRecord", key, "{'name': 'ClusterId', 'type': 'string', 'versions': '0+'}");
    }

    public Path write(Path folder, String version) throws IOException {
        Files.createDirectories(folder);
        zip(folder.resolve("kafka-metadata-" + version + ".jar"), definitions);
        zip(folder.resolve("kafka-server-common-" + version + ".jar"), Map.of(CLASS + ".class", patchedClass()));
        return folder;
    }

    public static void zip(Path file, Map<String, byte[]> entries) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
    }

    /** The additions have the instructions that javac gives to Kafka's own constants and methods. */
    private byte[] patchedClass() throws IOException {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        ClassModel model = files.parse(MetadataVersion.class.getResourceAsStream("MetadataVersion.class").readAllBytes());
        return files.build(ENUM, type -> {
            model.forEach(element -> {
                if (element instanceof MethodModel method && method.methodName().equalsString("<clinit>")) {
                    type.withMethodBody("<clinit>", method.methodTypeSymbol(), ClassFile.ACC_STATIC, code -> {
                        levels.forEach((level, name) -> create(code, level, name));
                        method.code().orElseThrow().elementStream().filter(one -> !(one instanceof ReturnInstruction))
                            .forEach(code);
                        code.getstatic(ENUM, constant(stable), ENUM).putstatic(ENUM, "LATEST_PRODUCTION", ENUM).return_();
                    });
                } else {
                    type.with(element);
                }
            });
            methods.forEach((name, level) -> type.withMethodBody(name, MethodTypeDesc.of(CD_boolean), ClassFile.ACC_PUBLIC,
                code -> code.aload(0).getstatic(ENUM, constant(level), ENUM)
                    .invokevirtual(ENUM, "isAtLeast", MethodTypeDesc.of(CD_boolean, ENUM)).ireturn()));
        });
    }

    private void create(CodeBuilder code, int level, String name) {
        code.new_(ENUM).dup().ldc(constant(level)).loadConstant(level - 7).loadConstant(level).ldc(name.split("-")[0])
            .ldc(name.split("-")[1]).iconst_1()
            .invokespecial(ENUM, "<init>",
                MethodTypeDesc.of(CD_void, CD_String, CD_int, CD_int, CD_String, CD_String, CD_boolean))
            .putstatic(ENUM, constant(level), ENUM);
    }

    private String constant(int level) {
        return levels.containsKey(level) ? "IBP_" + levels.get(level).replaceAll("[.-]", "_")
            : MetadataVersion.fromFeatureLevel((short) level).name();
    }
}
