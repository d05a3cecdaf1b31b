package kraftaudit.audit.screen;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first screen counts what changed, and points out what was undone or repeated. */
class ChangesRowTest {
    private static final String NIGHT = "../samples/night-of-trouble";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "acls-come-and-go | 16 ACLs added and 12 removed | 4 ACLs were removed and added again (3 times)",
        "acl-not-revoked | `kraft-audit access` | 1 ACL was added and removed again",
        "endless-roll | 5 shutdowns of all brokers | Node 1 was stopped 5 times within 1 min 56 s"})
    void changesAreNotes(String capture, String fact, String note) throws IOException {
        Ran ran = Ran.run("audit", Audits.input(folder, capture));
        assertHas(ran.flat(), "`kraft-audit changes`", fact, note);
        assertEquals(0, ran.code());
    }

    @Slow
    @Test
    void everyOutputHasTheTopicThatCameBack() throws Exception {
        String note = "The topic legacy was deleted and created again with a new id";
        assertHas(Ran.run("audit", NIGHT).flat(), note);
        assertHas(Ran.run("audit", "--details", NIGHT).flat(), note);
        Ran.run("audit", "--output", folder.resolve("case").toString(), NIGHT);
        assertHas(Files.readString(folder.resolve("case/report.html")), note);
        String changes = Audits.audit(NIGHT).at("/answers/clusters/0/changes").toString().replace("\"", "");
        assertHas(changes, "{kind:TOPIC,name:legacy,how:CREATED_AGAIN,times:1}", "how:SET_BACK", "repeatedStops:[]");
        assertFalse(changes.contains("throttled"), changes);
    }
}
