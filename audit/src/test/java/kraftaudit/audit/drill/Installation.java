package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** A release of Kafka with the scripts that operators know, each of which starts a process of its own. */
record Installation(String version, Path home) {

    private static final Map<String, List<String>> TOOLS = Map.of(
        "storage", List.of("kafka.tools.StorageTool"),
        "topics", List.of("org.apache.kafka.tools.TopicCommand", "kafka.admin.TopicCommand"),
        "configs", List.of("org.apache.kafka.tools.ConfigCommand", "kafka.admin.ConfigCommand"),
        "transactions", List.of("org.apache.kafka.tools.TransactionsCommand"),
        "metadata-quorum", List.of("org.apache.kafka.tools.MetadataQuorumCommand"));
    private static final String JAVA = "java -Xmx400m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    static Installation of(String version, String classPath, Path home) throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Installation kafka = new Installation(version, home);
        Files.writeString(home.resolve("logging.properties"), kafka.logging());
        String environment = "#!/bin/sh\nexport CLASSPATH='" + classPath + "'\n";
        String logging = (version.startsWith("3.") ? " -Dlog4j.configuration=file:" : " -Dlog4j2.configurationFile=")
            + home.resolve("logging.properties");
        script(bin.resolve("kafka-server-start.sh"), environment + "folder=$(dirname \"$2\")\n" + JAVA + logging
            + " $KAFKA_OPTS -Dlogs=\"$folder/logs\" kafka.Kafka \"$2\" >/dev/null 2>&1 </dev/null &\necho $! >\"$folder.pid\"\n");
        for (Map.Entry<String, List<String>> tool : TOOLS.entrySet()) {
            String main = tool.getValue().get(kafka.hasOldClass(tool.getKey()) ? tool.getValue().size() - 1 : 0);
            script(bin.resolve("kafka-" + tool.getKey() + ".sh"), environment + "exec " + JAVA + " " + main + " \"$@\"\n");
        }
        return kafka;
    }

    private static void script(Path file, String text) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwx------"));
    }

    /** Such a release has neither a dynamic quorum nor directory ids. */
    boolean isBefore39() {
        return version.matches("3\\.[0-8]\\..*");
    }

    private boolean hasOldClass(String tool) {
        return tool.equals("configs") ? version.compareTo("4.4") < 0 : isBefore39();
    }

    private String logging() {
        if (version.startsWith("3.")) {
            return """
                log4j.rootLogger=INFO, kafka
                log4j.appender.kafka=org.apache.log4j.FileAppender
                log4j.appender.kafka.File=${logs}/server.log
                log4j.appender.kafka.layout=org.apache.log4j.PatternLayout
                log4j.appender.kafka.layout.ConversionPattern=[%d] %p %m (%c)%n
                """;
        }
        return """
            rootLogger.level=INFO
            rootLogger.appenderRef.kafka.ref=kafka
            appender.kafka.type=File
            appender.kafka.name=kafka
            appender.kafka.fileName=${sys:logs}/server.log
            appender.kafka.layout.type=PatternLayout
            appender.kafka.layout.pattern=[%d] %p %m (%c)%n
            """;
    }
}
