package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.cli.Ran;
import kraftaudit.gui.exports.CaseFolder;
import kraftaudit.gui.exports.Export;
import kraftaudit.gui.model.Session;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher runs the window on the module path, where reflection needs permission. The other tests use the class path. */
class LaunchedExportsTest {
    private static final String MODULE = "kraftaudit.gui";
    private static final Class<?> AGENT = ExportingAgent.class;

    @TempDir
    Path folder;

    @Slow
    @Test
    void everyActionRunsAndEveryExportIsThatOfItsCommand() throws Exception {
        Path exports = Files.createDirectory(folder.resolve("exports"));
        String capture = "src/test/resources/change-lost-unseen.tar.xz";
        Path said = folder.resolve("said");
        ProcessBuilder launcher = new ProcessBuilder("src/package/bin/kraft-audit", "gui", capture).redirectErrorStream(true)
            .redirectOutput(said.toFile());
        launcher.environment().remove("DISPLAY");
        // No folder can be made inside a file, so the launcher builds no class cache.
        launcher.environment().putAll(Map.of("KRAFT_AUDIT_BUILD", said.resolve("build").toString(), "KRAFT_AUDIT_CLASS_PATH", "",
            "KRAFT_AUDIT_MODULE_PATH", modulePath(), "JAVA_HOME", System.getProperty("java.home"),
            "XDG_CONFIG_HOME", folder.toString(), "JDK_JAVA_OPTIONS", String.join(" ", withAgent(exports))));
        Process window = launcher.start();
        try {
            assertTrue(window.waitFor(5, TimeUnit.MINUTES), Files.readString(said));
        } finally {
            window.destroy();
        }
        assertEquals(0, window.exitValue(), Files.readString(said));
        assertFalse(Files.readString(said).contains("Exception"), Files.readString(said));
        List<String> pressed = Files.readAllLines(exports.resolve("pressed"));
        assertTrue(pressed.containsAll(List.of("theme", "chronology-export", "apply-period", "export-report", "Save the note")),
            pressed::toString);

        for (Export export : Export.values()) {
            assertTrue(Files.size(exports.resolve("view." + export.extension())) > 100, export.name());
        }
        assertEquals(List.of(Path.of(capture).toAbsolutePath().normalize()),
            Session.read(exports.resolve("session.json")).paths());
        assertTrue(Files.readString(exports.resolve("table.csv")).contains("offset"));
        for (CaseFolder.Content content : CaseFolder.Content.values()) {
            StringWriter answer = new StringWriter();
            String[] verify = {"verify", exports.resolve(content.name()).toString(), capture};
            assertEquals(0, InProcess.run(verify, new PrintWriter(answer), new PrintWriter(answer)), answer::toString);
            assertSameTables(content, exports, capture);
        }
        assertTrue(Files.readString(exports.resolve("CHECK/report.html")).contains("Verdict: ✎ PASS by statement"));
        List<String> ofCommand = Ran.run("timeline", "--format", "csv", capture).out().lines().toList();
        List<String> inView = Files.readAllLines(exports.resolve("view.csv"));
        assertEquals(List.of(), inView.stream().filter(row -> !ofCommand.contains(row)).toList());
    }

    /** The command gets the period that the window chose, and the two reasons that were typed there. */
    private void assertSameTables(CaseFolder.Content content, Path exports, String capture) throws IOException {
        Path expected = folder.resolve("expected-" + content);
        boolean isCheck = content == CaseFolder.Content.CHECK;
        List<String> words = new ArrayList<>(List.of(isCheck ? "check" : "audit", "--output", expected.toString(), capture));
        words.addAll(Files.readAllLines(exports.resolve("period")));
        words.addAll(isCheck ? List.of("--accept", "blackout-at-26=no backup", "--accept", "election-at-26=no ticket")
            : List.of());
        Ran ran = Ran.run(words.toArray(String[]::new));
        assertTrue(!isCheck || ran.code() == 0, ran.out() + ran.err());
        for (String table : isCheck ? List.of("controls.csv", "witnesses.csv", "quorum-history.csv")
            : List.of("diagnoses.csv", "incidents.csv", "quorum.csv", "timeline.csv")) {
            assertEquals(Files.readString(expected.resolve(table)), Files.readString(exports.resolve(content + "/" + table)),
                table);
        }
    }

    /** Java's options for a window without a display. They put the agent into the window's module, and open nothing. */
    private List<String> withAgent(Path exports) throws IOException {
        String file = AGENT.getName().replace('.', '/') + ".class";
        Path patch = folder.resolve("patch");
        Files.createDirectories(patch.resolve(file).getParent());
        try (var bytes = AGENT.getResourceAsStream("/" + file)) {
            Files.copy(bytes, patch.resolve(file));
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", AGENT.getName());
        Path jar = folder.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return List.of("-Dglass.platform=Headless", "-Dprism.order=sw", "'--patch-module=" + MODULE + "=" + patch + "'",
            "--add-exports=" + MODULE + "/" + AGENT.getPackageName() + "=java.instrument",
            "'-javaagent:" + jar + "=" + exports + "'");
    }

    /** The window's module and those that it requires, without the libraries of the tests. */
    private static String modulePath() {
        Map<String, ModuleReference> modules = new HashMap<>();
        String all = System.getProperty("jdk.module.path", "") + File.pathSeparator + System.getProperty("java.class.path");
        for (String entry : all.split(File.pathSeparator)) {
            if (entry.endsWith(".jar") || Files.exists(Path.of(entry, "module-info.class"))) {
                modulesIn(Path.of(entry)).forEach(module -> modules.putIfAbsent(module.descriptor().name(), module));
            }
        }
        Set<String> path = new TreeSet<>();
        addRequired(MODULE, modules, path);
        return String.join(File.pathSeparator, path);
    }

    private static Set<ModuleReference> modulesIn(Path entry) {
        try {
            return ModuleFinder.of(entry).findAll();
        } catch (FindException _) {
            return Set.of();
        }
    }

    private static void addRequired(String name, Map<String, ModuleReference> modules, Set<String> path) {
        ModuleReference module = modules.get(name);
        if (module != null && path.add(Path.of(module.location().orElseThrow()).toString())) {
            module.descriptor().requires().stream()
                .filter(required -> !required.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
                .forEach(required -> addRequired(required.name(), modules, path));
        }
    }
}
