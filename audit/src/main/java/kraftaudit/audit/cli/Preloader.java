package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.rules.Rules;
import kraftaudit.reader.record.Schemas;

/**
 * Most of a short run is spent loading classes, on one processor. While the arguments are parsed, this thread loads what an audit
 * will need. It changes no result.
 */
final class Preloader extends Thread {
    /** The launcher names the file that lists the classes. */
    private static final String LIST = "kraftaudit.classes";
    /** The keys of the records that nearly every log has. */
    private static final int[] USUAL_RECORDS = {-3, -6, -7, -4, -5, 23, 12, 24, 20, 27, 0, 17, 4, 2, 3, 5};

    private Preloader() {
        super("preload");
        setDaemon(true);
    }

    static void startIfUseful() {
        if (System.getProperty(LIST) != null && Runtime.getRuntime().availableProcessors() > 1) {
            new Preloader().start();
        }
    }

    @Override
    public void run() {
        for (int key : USUAL_RECORDS) {
            Schemas.builtIn().layouts(key, 0);
        }
        Rules.find("F01");
        try {
            for (String line : Files.readAllLines(Path.of(System.getProperty(LIST)))) {
                if (line.startsWith("kraftaudit/") || line.startsWith("java/util/stream/")) {
                    Class.forName(line.split(" ")[0].replace('/', '.'), false, getContextClassLoader());
                }
            }
        } catch (IOException | ClassNotFoundException outdated) {
            // The audit loads the rest itself.
        }
    }
}
