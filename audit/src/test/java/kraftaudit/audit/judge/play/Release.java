package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The jars of a release of Kafka, and how to run them cheaply.
 *
 * @param classes an archive of its classes, which halves the cost of a start. {@link Player} makes it once
 */
record Release(String version, String classPath, Path classes) {
    /** The loggers that Kafka's own configuration keeps out of server.log, and their files. */
    private static final Map<String, String> OWN_FILES = new TreeMap<>(Map.of(
        "org.apache.kafka.controller", "controller",
        "state.change.logger", "state-change",
        "kafka.log.LogCleaner", "log-cleaner",
        "org.apache.kafka.storage.internals.log.LogCleaner", "log-cleaner",
        "kafka.authorizer.logger", "kafka-authorizer"));
    private static final List<String> FILES = List.of("server", "controller", "state-change", "log-cleaner", "kafka-authorizer");
    private static final String PATTERN = "[%d] %p %m (%c)%n";

    /** Runs a class of Kafka. */
    ProcessBuilder java(List<String> options, String... mainAndArguments) {
        List<String> command = new ArrayList<>(List.of("java", "-Xms96m", "-Xmx320m", "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Duser.timezone=UTC"));
        if (Files.exists(classes)) {
            command.add("-XX:SharedArchiveFile=" + classes);
        }
        command.addAll(options);
        command.addAll(List.of(mainAndArguments));
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().put("CLASSPATH", classPath);
        return process;
    }

    /** The options with which a node has the files, levels, layout and hourly rotation that Kafka ships. */
    List<String> logging(Path node) throws IOException {
        boolean isOld = version.startsWith("3.");
        Path file = Files.writeString(node.resolve("logging.conf.properties"), isOld ? forLog4j() : forLog4j2());
        return List.of((isOld ? "-Dlog4j.configuration=file:" : "-Dlog4j2.configurationFile=") + file,
            "-Dkafka.logs.dir=" + node.resolve("logs"));
    }

    private static String forLog4j() {
        StringBuilder text = new StringBuilder("""
            log4j.rootLogger=INFO, stdout, server
            log4j.appender.stdout=org.apache.log4j.ConsoleAppender
            log4j.appender.stdout.layout=org.apache.log4j.SimpleLayout
            """);
        FILES.forEach(file -> text.append("""
            log4j.appender.%1$s=org.apache.log4j.DailyRollingFileAppender
            log4j.appender.%1$s.DatePattern='.'yyyy-MM-dd-HH
            log4j.appender.%1$s.File=${kafka.logs.dir}/%1$s.log
            log4j.appender.%1$s.layout=org.apache.log4j.PatternLayout
            log4j.appender.%1$s.layout.ConversionPattern=%2$s
            """.formatted(file, PATTERN)));
        OWN_FILES.forEach((logger, file) -> text.append("""
            log4j.logger.%1$s=INFO, %2$s
            log4j.additivity.%1$s=false
            """.formatted(logger, file)));
        return text.toString();
    }

    private static String forLog4j2() {
        StringBuilder text = new StringBuilder("""
            rootLogger.level=INFO
            rootLogger.appenderRef.stdout.ref=stdout
            rootLogger.appenderRef.server.ref=server
            appender.stdout.type=Console
            appender.stdout.name=stdout
            """);
        FILES.forEach(file -> text.append("""
            appender.%1$s.type=RollingFile
            appender.%1$s.name=%1$s
            appender.%1$s.fileName=${sys:kafka.logs.dir}/%1$s.log
            appender.%1$s.filePattern=${sys:kafka.logs.dir}/%1$s.log.%%d{yyyy-MM-dd-HH}
            appender.%1$s.policy.type=TimeBasedTriggeringPolicy
            appender.%1$s.layout.type=PatternLayout
            appender.%1$s.layout.pattern=%2$s
            """.formatted(file, PATTERN)));
        OWN_FILES.forEach((logger, file) -> text.append("""
            logger.%1$s.name=%2$s
            logger.%1$s.level=INFO
            logger.%1$s.additivity=false
            logger.%1$s.appenderRef.own.ref=%3$s
            """.formatted(logger.replace(".", ""), logger, file)));
        return text.toString();
    }
}
