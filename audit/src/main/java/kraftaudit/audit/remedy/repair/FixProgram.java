package kraftaudit.audit.remedy.repair;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import kraftaudit.audit.remedy.Attachment;

/** The repair program, which goes to the nodes with the plan. The build makes it from the files in fix-sources.txt. */
public final class FixProgram {
    private static final String NAME = "fix.jar";
    private static final Attachment JAR = new Attachment(NAME, "", List.of(), ByteBuffer.wrap(bytes()));

    private FixProgram() {
    }

    public static Attachment jar() {
        return JAR;
    }

    public static byte[] bytes() {
        try (InputStream in = FixProgram.class.getResourceAsStream(NAME)) {
            return in.readAllBytes();
        } catch (IOException unread) {
            throw new UncheckedIOException(unread);
        }
    }
}
