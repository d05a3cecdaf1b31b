package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Examined;
import kraftaudit.audit.Examined.Source;
import kraftaudit.audit.screen.AuditedFixtures;
import kraftaudit.audit.screen.Screen;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.reader.NothingFound;
import kraftaudit.replay.cluster.Coverage.Extent;
import kraftaudit.written.Captures;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Taking evidence away never turns what was not examined into an all-clear. */
class RemovedSourceTest {

    @TempDir
    private Path folder;

    static Stream<String> captures() throws IOException {
        return Sweep.share(Stream.concat(Samples.names().stream(), Captures.names().stream()))
            .filter(Sweep.quarter(RemovedSourceTest.class));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("captures")
    void whatIsRemovedIsNamedAsNotExamined(String name) throws Exception {
        Path whole = Captures.folder(name);
        Optional<Answers> before = AuditedFixtures.of(whole).map(Screen::answers);
        List<Source> present = before.stream().flatMap(answers -> answers.triage().examined().stream())
            .filter(one -> one.extent() != Extent.NOT_EXAMINED).map(Examined::source).distinct().toList();
        if (present.isEmpty()) {
            assertFalse(before.filter(answers -> answers.lead().startsWith("No problem")).isPresent());
            return;
        }
        Source removed = present.get(new Random(name.hashCode() * 31L + Long.getLong("seed", 1)).nextInt(present.size()));
        copyWithout(whole, removed);
        Optional<Answers> after = answers(folder);
        for (Examined now : after.map(answers -> answers.triage().examined()).orElse(List.of())) {
            boolean allClear = after.get().triage().diagnoses().isEmpty();
            if (now.source() == removed && removed != Source.SETTINGS || extent(before.get(), now) == Extent.NOT_EXAMINED) {
                assertNotEquals(Extent.COMPLETE, now.extent(), () -> "without " + removed + ": " + now);
            }
            if (now.extent() != Extent.COMPLETE) {
                assertFalse(now.missing().isEmpty(), now::toString);
            }
            assertFalse(allClear && now.extent() == Extent.NOT_EXAMINED && after.get().lead().contains(now.source().words()),
                after.get()::lead);
        }
    }

    /** The most that any cluster had of the same source. */
    private static Extent extent(Answers answers, Examined like) {
        return answers.triage().examined().stream().filter(one -> one.source() == like.source()).map(Examined::extent)
            .min(Comparator.naturalOrder()).orElseThrow();
    }

    private static Optional<Answers> answers(Path capture) throws Exception {
        try (KraftAudit read = KraftAudit.read(capture)) {
            return Optional.of(Inside.answers(read));
        } catch (NothingFound nothing) {
            return Optional.empty();
        }
    }

    private void copyWithout(Path whole, Source source) throws IOException {
        String pattern = switch (source) {
            case METADATA_LOG -> ".*__cluster_metadata-0/.*|.*\\.(tar|tgz|gz|zip)";
            case PARTITION_FOLDERS -> "(.*/)?(?!__cluster_metadata)[^/]+-\\d+(\\.[^/]+)?/[^/]*|.*-checkpoint"
                + "|.*\\.(tar|tgz|gz|zip)|.*partitions[^/]*";
            case TEXT_LOGS -> "(.*/)?(logs/.*|[a-z][^/]*\\.log[^/]*)";
            case SETTINGS -> "(.*/)?(?!meta\\.)[^/]*\\.properties";
            case DISK_SPACE, NETWORK -> throw new IllegalArgumentException("no test capture has " + source);
        };
        try (Stream<Path> files = Files.walk(whole)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = whole.relativize(file).toString().replace(File.separatorChar, '/');
                if (!name.matches(pattern)) {
                    Files.createDirectories(folder.resolve(name).getParent());
                    Files.copy(file, folder.resolve(name));
                }
            }
        }
    }
}
