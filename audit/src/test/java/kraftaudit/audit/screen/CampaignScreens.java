package kraftaudit.audit.screen;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kraftaudit.reader.ArchiveRefused;

/** Checks the first screen of every capture that a campaign takes. A violation fails the campaign, but does not end it early. */
public final class CampaignScreens {
    private static final Set<String> VIOLATIONS = ConcurrentHashMap.newKeySet();

    private CampaignScreens() {
    }

    /** Takes the command line with which the campaign calls the product. */
    public static void check(List<String> arguments) {
        List<Path> copies = arguments.stream().skip(1).filter(word -> word.contains("/")).map(Path::of).filter(Files::exists)
            .toList();
        check(copies, arguments.stream().filter(word -> word.matches("--(stopped|running)(=[0-9,]+)?")).toList());
    }

    public static void check(List<Path> copies, List<String> options) {
        try {
            Screen.of(copies, options).stream().flatMap(screen -> ScreenRules.check(screen).stream())
                .map(violation -> "The screen of " + copies + " " + options + " breaks " + violation)
                .filter(VIOLATIONS::add).forEach(System.out::println);
        } catch (ArchiveRefused refused) {
            throw new IllegalStateException(refused);
        }
    }

    /** @param own the exit code by the campaign's own checks */
    public static int exitCode(int own) {
        return own == 0 && !VIOLATIONS.isEmpty() ? 1 : own;
    }
}
