package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Locator;

/**
 * The arguments of a command that takes {@code PATH... LOCATOR}. An argument that names a file or folder is a PATH, whatever it
 * looks like.
 */
record PathsAndLocator(List<Path> paths, Optional<Locator> locator) {
    static final String EXAMPLES = "node1:offset=1609 or node1:00000000000000000000.log@8543";

    PathsAndLocator {
        paths = List.copyOf(paths);
    }

    /** {@code 54} and {@code offset=54} mean this offset in every copy. */
    private static Optional<Locator> offset(String text) {
        String digits = MomentConverter.OffsetOnly.plain(text.replaceFirst("^offset=", ""));
        return digits.matches("[0-9]{1,18}") ? Optional.of(Locator.offset("", Long.parseLong(digits))) : Optional.empty();
    }

    /** Tells PATHs and locator apart. A locator without a PATH is wrong usage, and so are two locators. */
    static PathsAndLocator of(List<Path> arguments) throws WrongUsage {
        List<Path> paths = new ArrayList<>();
        Optional<Locator> locator = Optional.empty();
        for (Path argument : arguments) {
            Optional<Locator> parsed = Files.exists(argument) ? Optional.empty()
                : offset(argument.toString()).or(() -> Locator.parse(argument.toString()));
            if (parsed.isEmpty() && !Files.exists(argument) && Locator.isMeant(argument.toString())) {
                throw new WrongUsage("expected a locator such as " + EXAMPLES + ", got '" + argument + "'");
            }
            if (parsed.isPresent() && locator.isPresent()) {
                throw new WrongUsage("expected one locator, got two");
            } else if (parsed.isPresent()) {
                locator = parsed;
            } else {
                paths.add(argument);
            }
        }
        if (locator.isPresent() && paths.isEmpty()) {
            throw new WrongUsage("a locator needs the PATH of its capture before it");
        }
        return new PathsAndLocator(paths, locator);
    }
}
