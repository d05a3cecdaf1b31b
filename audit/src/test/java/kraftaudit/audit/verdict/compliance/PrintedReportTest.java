package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.output.casefile.Pages;
import kraftaudit.production.Agenda;
import kraftaudit.production.Production;
import kraftaudit.production.SharedLog;
import kraftaudit.production.Week;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Page one of the quarterly report of a production week, as Chromium or Chrome prints it. */
@Slow
class PrintedReportTest {
    private static final List<String> ADMINS = IntStream.range(0, 5).mapToObj(i -> "User:admin-" + i).toList();
    /** What limits its lines, with the text inside. */
    private static final Pattern CLAMPED = Pattern.compile("(?s)(<(\\w+) class=\"clamped\"[^>]*>).*?(</\\2>)");

    @TempDir
    static Path folder;
    private static String quarter;

    @BeforeAll
    static void audit() throws IOException {
        Path capture = folder.resolve("week");
        Production.write(capture, Production.settings("small", "noOpMs=600000"), week -> {
            week.planOutage();
            week.agenda.after(6 * Agenda.DAY, () -> ADMINS.forEach(admin -> grantControl(week, admin)));
        });
        quarter = report(List.of(capture.toString(), "--since", "2026-10-01", "--until", "2026-12-31"));
    }

    private static void grantControl(Week week, String principal) {
        AccessControlEntryRecord acl = (AccessControlEntryRecord) week.admin.acl("kafka-cluster", 1).message();
        week.log.append(SharedLog.record(acl.setPrincipal(principal).setResourceType(ResourceType.CLUSTER.code())
            .setOperation(AclOperation.ALTER.code()), 0));
    }

    private static String report(List<String> arguments) throws IOException {
        Path written = Files.createTempDirectory(folder, "case");
        Ran.run(Stream.concat(Stream.of("audit", "--case", "Q4", "--examiner", "W".repeat(24), "--output", written.toString()),
            arguments.stream()).toArray(String[]::new));
        return Files.readString(written.resolve("report.html"));
    }

    /** These grants come last, after dozens of others, and are more than page one usually names. */
    @Test
    void everybodyWhoGainedControlIsNamedFirst() {
        String gained = Pages.text(quarter, "<dt>Gained access", "; and ");
        assertEquals(ADMINS, Pattern.compile("User:\\S+").matcher(gained).results().map(name -> name.group()).toList());
    }

    @Test
    void pageOneIsOnePageOfSeveral() throws Exception {
        assertEquals(1, pages(pageOne(quarter)));
        assertTrue(pages(quarter) > 1);
    }

    @Test
    void noTextCanPushTheSignaturesOffThePage() throws Exception {
        // Besides those of the week: the rows that only some captures have, and many further diagnoses.
        String fullest = pageOne(quarter)
            .replace("<dt>Findings", "<dt>Temporary</dt><dd class=\"clamped\" style=\"--lines: 2\"></dd><dt>Findings")
            .replace("<dt>Findings", "<dt>Unknown</dt><dd class=\"clamped\" style=\"--lines: 1\"></dd><dt>Findings")
            .replaceFirst("(?s)(<div class=\"also\">).*?(</div>)",
                "$1" + "<p class=\"clamped\" style=\"--lines: 2\"></p>".repeat(20) + "<p>" + "note ".repeat(35) + "</p>$2");
        assertEquals(1, pages(endless(fullest)));
        assertTrue(pages(endless(fullest).replace("class=\"clamped\"", "")) > 1, "the browser shows when it does not fit");
    }

    @Test
    void manyClustersFitToo() throws Exception {
        String many = report(Stream.of("split-quorum", "night-of-trouble", "static-3.9", "static-3.3.2", "dynamic-3.9",
            "dynamic-4.1", "mv-upgrade", "reconfiguration", "snapshots").map(name -> Samples.folder(name).toString()).toList());
        assertEquals(1, pages(endless(pageOne(many))));
    }

    /** The page of the verdict. A post-mortem can stand before it, on pages of its own. */
    private static String pageOne(String html) {
        return html.substring(0, html.indexOf("</header>")).replaceFirst("(?s)<section[^>]*id=\"post-mortem\".*</section>", "")
            + "</header></body></html>";
    }

    private static String endless(String html) {
        return CLAMPED.matcher(html).replaceAll("$1" + "WWWWWWWW ".repeat(200) + "$3");
    }

    private static long pages(String html) throws Exception {
        Optional<Path> browser = Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(bin -> Stream.of("chromium", "google-chrome").map(name -> Path.of(bin, name))).filter(Files::isExecutable)
            .findFirst();
        assumeTrue(browser.isPresent(), "no browser is installed");
        Path work = Files.createTempDirectory(folder, "print");
        Path pdf = work.resolve("report.pdf");
        List<String> command = new ArrayList<>(List.of(browser.get().toString(), "--headless", "--disable-gpu", "--disable-quic",
            "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--user-data-dir=" + work.resolve("profile"), "--no-pdf-header-footer", "--print-to-pdf=" + pdf));
        if (System.getProperty("user.name").equals("root")) {
            // It refuses to start as root otherwise.
            command.add("--no-sandbox");
        }
        command.add(Files.writeString(work.resolve("report.html"), html).toUri().toString());
        Path log = work.resolve("browser.log");
        Process printing = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(printing.waitFor(5, TimeUnit.MINUTES) && Files.exists(pdf), Files.readString(log));
        } finally {
            printing.destroy();
        }
        return Pattern.compile("/Type /Page\\b").matcher(Files.readString(pdf, StandardCharsets.ISO_8859_1)).results().count();
    }
}
