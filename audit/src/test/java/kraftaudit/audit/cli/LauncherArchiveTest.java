package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.rules.Outcome;
import org.junit.jupiter.api.Test;

/** When the launcher makes, uses and removes its archive of classes. */
class LauncherArchiveTest extends LauncherProject {
    @Test
    void takesTheArchiveOfClassesOnlyWhereItCouldBeMade() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path archive = archive();
        Outcome outcome = run(project, Map.of(), "./kraft-audit");
        assertTrue(outcome.out().contains("[-XX:AOTCache=" + archive + "]"), outcome.out());
        Files.writeString(archive, "");
        assertFalse(run(project, Map.of(), "./kraft-audit").out().contains("AOTCache"));
    }

    /** Java ignores the archive without them, and would warn if they were asked for beside a heap of more than 32 GiB. */
    @Test
    void keepsCompressedPointersUnlessTheUserSizesTheHeap() throws Exception {
        assertTrue(run(project, Map.of(), "./kraft-audit", "gui").out().contains("[-XX:+UseCompressedOops]"));
        assertFalse(run(project, Map.of("JDK_JAVA_OPTIONS", "-Xmx40g"), "./kraft-audit", "gui").out().contains("Oops"));
    }

    /** Java ignores an archive of other jars, so that without a new one every later start would be slow. */
    @Test
    void anUpgradeInTheSamePlaceHasAnArchiveOfItsOwn() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path before = archive();
        Files.writeString(project.resolve("audit/target/launcher.version"), "the next version\n");
        String after = run(project, Map.of(), "./kraft-audit").out();
        assertTrue(after.contains("[-XX:AOTCache=") && !after.contains(before.toString()), after);
    }

    @Test
    void archivesThatNoBuildUsesAreRemoved() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path replaced = archive();
        Path recent = Files.writeString(replaced.resolveSibling("launcher.1-1.aot"), "");
        Path old = Files.writeString(replaced.resolveSibling("launcher.2-2.aot"), "");
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Files.writeString(replaced.resolveSibling("launcher.version"), "the next version\n");
        run(project, Map.of(), "./kraft-audit");
        assertEquals(List.of(recent), Stream.of(replaced, recent, old).filter(Files::exists).toList());
    }

    @Test
    void aJarThatWasWrittenAgainGetsANewArchive() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Files.setLastModifiedTime(Files.writeString(archive(), "of the old jar"), FileTime.from(Instant.now().minusSeconds(60)));
        run(project, Map.of(), "./kraft-audit");
        assertEquals("trained\n", Files.readString(archive()));
        assertEquals(1, builds());
    }

    @Test
    void anArchiveWithWhichJavaFailedIsMadeAgain() throws Exception {
        for (String code : List.of("1", "70", "134", "139")) {
            run(project, Map.of(), "./kraft-audit");
            Files.writeString(archive(), "damaged");
            run(project, Map.of("FAKE_EXIT", "101"), "./kraft-audit");
            assertEquals("damaged", Files.readString(archive()), "a finding is no failure");
            run(project, Map.of("FAKE_EXIT", code), "./kraft-audit");
            run(project, Map.of(), "./kraft-audit");
            assertEquals("trained\n", Files.readString(archive()), code);
        }
    }

    @Test
    void questionsAboutTheQuorumHaveTheirOwnArchiveAndElseTakeTheOther() throws Exception {
        run(project, Map.of(), "./kraft-audit");
        Path own = Path.of(archive().toString().replace(".aot", ".quorum"));
        assertTrue(run(project, Map.of(), "./kraft-audit", "voters").out().contains("[-XX:AOTCache=" + own + "]"));
        Files.delete(own);
        assertTrue(run(project, Map.of("KRAFT_AUDIT_WAIT_FOR_CACHE", ""), "./kraft-audit", "voters").out()
            .contains("[-XX:AOTCache=" + archive() + "]"));
        awaitBackground();
        assertTrue(Files.exists(own));
    }

    /** In a container of 512 MiB, Java would begin with a heap of 8 MiB, and refuse to start with the archive. */
    @Test
    void anArchiveIsOnlyUsedWithAHeapThatHasRoomForIt() throws Exception {
        for (String options : List.of("", "-XX:MaxRAM=512m", "-Xmx128m", "-Xms2g -Xmx2g", "-XX:+UseParallelGC")) {
            String out = run(project, Map.of("JDK_JAVA_OPTIONS", options), "./kraft-audit", "redact").out();
            assertTrue(out.contains("[-XX:AOTCache=") && out.contains("[-XX:MinHeapSize=64m]"), out);
        }
        for (String options : List.of("-Xmx32m", "-Xms8m", "-Xmx1g -Xmn900m", "@options")) {
            String out = run(project, Map.of("JDK_JAVA_OPTIONS", options), "./kraft-audit", "redact").out();
            assertFalse(out.contains("AOTCache") || out.contains("MinHeapSize"), out);
        }
    }

    @Test
    void aPackageArchivesTheClassesOfItsOwnListForTheWindow() throws Exception {
        write(project.resolve("gui/src/package/lib/launcher.classes"), "listed");
        Files.createDirectories(project.resolve("gui/src/package/window"));
        run(project, Map.of("XDG_CACHE_HOME", folder.toString()), "./gui/src/package/bin/kraft-audit", "gui");
        try (Stream<Path> cached = Files.list(folder.resolve("kraft-audit"))) {
            assertEquals("listed", Files.readString(cached.findFirst().orElseThrow()));
        }
    }

    @Test
    void askingACheckoutForTheVersionGetsTheArchiveReady() throws Exception {
        assertTrue(run(project, Map.of("KRAFT_AUDIT_WAIT_FOR_CACHE", ""), "./kraft-audit", "--version").out()
            .contains("[-XX:AOTCache="));
    }

    /** The one archive in the build's folder; its name tells the Java and the place that it is for. */
    private Path archive() throws IOException {
        try (Stream<Path> files = Files.list(project.toRealPath().resolve("audit/target"))) {
            List<Path> archives = files.filter(file -> file.toString().endsWith(".aot")).toList();
            assertEquals(1, archives.size(), archives::toString);
            return archives.get(0);
        }
    }
}
