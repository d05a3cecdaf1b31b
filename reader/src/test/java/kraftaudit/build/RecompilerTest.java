package kraftaudit.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import kraftaudit.written.Slow;

/** The script {@code test} never runs a stale class. Each case has a library, and a test in another module that uses it. */
@Slow
class RecompilerTest {
    @TempDir
    private Path root;
    private String messages;

    @BeforeEach
    void build() throws IOException {
        library("Limits", "public class Limits { public static final int MOST = 1; public static int twice() { return 2; } }");
        library("Base", "public class Base { public String of(Object any) { return \"object\"; } }");
        library("Derived", "public class Derived extends Base { }");
        write("user/src/test/java/user/User.java", "package user; public class User { public static String all() { "
            + "return lib.Limits.MOST + \" \" + lib.Limits.twice() + \" \" + new lib.Derived().of(\"text\"); } }");
        write("out/lib/libraries", "");
        write("out/user/libraries", "");
        assertTrue(update(), messages);
    }

    @Test
    void aChangeWithinAMethodCompilesOneFileEvenIfItsTimeIsOld() throws Exception {
        library("Limits", "public class Limits { public static final int MOST = 1; public static int twice() { return 4; } }");
        Files.setLastModifiedTime(root.resolve("lib/src/main/java/lib/Limits.java"), FileTime.fromMillis(0));

        assertEquals("1 4 object", answer());
        assertEquals(List.of("Compiling 1 of 3 files in " + root.resolve("lib/src/main/java")), messages.lines().toList());
    }

    @Test
    void anInlinedConstantReachesItsUsers() throws Exception {
        library("Limits", "public class Limits { public static final int MOST = 7; public static int twice() { return 2; } }");

        assertEquals("7 2 object", answer());
    }

    /** The class file of such a user does not name the class of the constant. */
    @Test
    void aConstantInTheLabelOfASwitchReachesItsUsers() throws Exception {
        write("user/src/test/java/user/User.java", "package user; public class User { public static String all() { "
            + "switch (7) { case lib.Limits.MOST: return \"seven\"; default: return \"other\"; } } }");
        assertEquals("other", answer());

        library("Limits", "public class Limits { public static final int MOST = 7; }");
        assertEquals("seven", answer());

        Files.delete(root.resolve("lib/src/main/java/lib/Limits.java"));
        assertFalse(update());
    }

    @Test
    void anInheritedOverloadReachesTheUsersOfASubclass() throws Exception {
        library("Base", "public class Base { public String of(Object any) { return \"object\"; } "
            + "public String of(String text) { return text; } }");

        assertEquals("1 2 text", answer());
    }

    @Test
    void aDeletedClassFailsUntilItIsBack() throws Exception {
        Files.delete(root.resolve("lib/src/main/java/lib/Derived.java"));
        assertFalse(update());
        assertFalse(update());

        library("Derived", "public class Derived { public String of(String text) { return \"back\"; } }");
        assertEquals("1 2 back", answer());
    }

    @Test
    void resourcesFollowTheirSources() throws Exception {
        write("lib/src/main/resources/words.txt", "one");
        assertTrue(update());
        assertEquals("one", Files.readString(root.resolve("out/lib/target/classes/words.txt")));

        Files.delete(root.resolve("lib/src/main/resources/words.txt"));
        assertTrue(update());
        assertFalse(Files.exists(root.resolve("out/lib/target/classes/words.txt")));
    }

    private String answer() throws Exception {
        assertTrue(update(), messages);
        URL[] classes = {root.resolve("out/lib/target/classes").toUri().toURL(),
            root.resolve("out/user/target/test-classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(classes, null)) {
            return (String) loader.loadClass("user.User").getMethod("all").invoke(null);
        }
    }

    private boolean update() throws IOException {
        StringWriter text = new StringWriter();
        boolean compiled = new Recompiler(root, root.resolve("out"), List.of("lib", "user")).update(new PrintWriter(text, true));
        messages = text.toString();
        return compiled;
    }

    private void library(String name, String source) throws IOException {
        write("lib/src/main/java/lib/" + name + ".java", "package lib; " + source);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }
}
