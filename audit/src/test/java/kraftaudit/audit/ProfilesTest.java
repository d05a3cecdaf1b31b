package kraftaudit.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Built-in profiles, and profiles in files. */
class ProfilesTest {
    private static final String SCHEMA = "{'apiKey':31,'type':'metadata','name':'ClusterIdRecord','validVersions':'0',"
        + "'flexibleVersions':'0+',"
        + "'fields':[{'name':'ClusterId','type':'string','versions':'0+'}]}";

    @TempDir
    Path folder;

    @Test
    void builtIn() throws Exception {
        assertEquals(List.of("kip-1262 30 34 true", "kip-1262-draft 29 33 true"), Profiles.builtIn().stream()
            .map(p -> p.name() + " " + p.apiKey() + " " + p.firstLevel() + " " + p.provisional()).toList());
        for (Profile profile : Profiles.builtIn()) {
            assertEquals(profile.byChoice(), Profiles.find(profile.name()));
            Schemas.builtIn().with(profile);
        }
    }

    private String file(String json) throws Exception {
        return Files.writeString(folder.resolve("p.json"), json.replace('\'', '"')).toString();
    }

    @Test
    void theNameOfAProfileChangesNothing() throws Exception {
        String sample = Samples.folder("cluster-id-at-upgrade").toString();
        String renamed = file("{'name':'ours','provisional':true,'apiKey':29,'firstLevel':33,'schema':"
            + SCHEMA.replace("31", "29") + "}");
        assertEquals(Ran.run("voters", sample, "--profile", "kip-1262-draft"), Ran.run("voters", sample, "--profile", renamed));
        String fixed = Ran.run("voters", sample, "--profile", "key=29,level=33").flat();
        assertTrue(fixed.contains("there is none under key 29; the log has one under key 30"), fixed);
    }

    @Test
    void aFile() throws Exception {
        Profile profile = Profiles.find(file("// ours\n{'name':'ours','apiKey':31,'firstLevel':36,'schema':" + SCHEMA + "}"));
        assertEquals("ours", profile.name());
        assertEquals(31, profile.apiKey());
        assertEquals(36, profile.firstLevel());
        assertFalse(profile.provisional());
        Schemas.builtIn().with(profile);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "{'name':'x' | invalid JSON",
        "[] | expected a JSON object",
        "'' | expected a JSON object",
        "{'nam':'x'} | unknown key nam",
        "{'name':'','apiKey':31,'firstLevel':36} | name: expected a string",
        "{'name':'x','apiKey':'31','firstLevel':36} | apiKey: expected a whole number from 0 to 32767",
        "{'name':'x','apiKey':40000,'firstLevel':36} | apiKey: expected a whole number from 0 to 32767",
        "{'name':'x','apiKey':31,'firstLevel':36} | schema: expected a message definition with fields",
        "{'name':'x','apiKey':31,'firstLevel':36,'schema':{'fields':[]}} | schema: expected a field ClusterId of type string",
    })
    void filesThatAreNone(String json, String says) throws Exception {
        Profiles.BadProfile bad = assertThrows(Profiles.BadProfile.class, () -> Profiles.find(file(json)));
        assertTrue(bad.getMessage().contains(says), bad.getMessage());
        assertEquals(1, bad.getMessage().lines().count());
    }

    @Test
    void numbersAndKeysHaveToFit() throws Exception {
        for (String[] bad : new String[][] {
            {"{'name':'x','apiKey':32,'firstLevel':36,'schema':" + SCHEMA + "}", "apiKey 31 is not the profile's 32"},
            {"{'name':'x','apiKey':31,'firstLevel':0,'schema':" + SCHEMA + "}",
            "firstLevel: expected a whole number from 1 to 32767"},
            {"{'name':'x','apiKey':31,'firstLevel':36,'provisional':'yes','schema':" + SCHEMA + "}",
            "provisional: expected true or false"},
            {"{'name':'x','apiKey':31,'firstLevel':36,'schema':" + SCHEMA + "} more", "invalid JSON"}}) {
            Profiles.BadProfile thrown = assertThrows(Profiles.BadProfile.class, () -> Profiles.find(file(bad[0])));
            assertTrue(thrown.getMessage().contains(bad[1]), thrown.getMessage());
        }
        assertEquals("no profile or file nothere; the built-in profiles are kip-1262, kip-1262-draft",
            assertThrows(Profiles.BadProfile.class, () -> Profiles.find("nothere")).getMessage());
        assertThrows(Profiles.BadProfile.class, () -> Profiles.find("a\0b"));
        assertThrows(Profiles.BadProfile.class, () -> Profiles.find(folder.toString()));
    }
}
