package kraftaudit.replay.textlog.catalogue;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Hides the secrets of a capture in the text of its logs. One that is also a name stays: the name is shown anyway, and hiding it
 * in some places would tell which name it is.
 */
public final class HiddenValues {
    private final ValueFinder everywhere;
    private final ValueFinder inExceptions;

    public HiddenValues(Collection<Secret> secrets, Collection<String> names) {
        Set<String> named = new HashSet<>();
        ValueFinder all = new ValueFinder(secrets.stream().map(Secret::text).toList());
        names.forEach(name -> all.forEachIn(name, named::add));
        everywhere = finder(secrets, Secret.Reach.EVERYWHERE, named);
        inExceptions = finder(secrets, Secret.Reach.EXCEPTIONS, named);
    }

    private static ValueFinder finder(Collection<Secret> secrets, Secret.Reach reach, Set<String> named) {
        return new ValueFinder(secrets.stream().filter(one -> one.reach() == reach && !named.contains(one.text()))
            .map(Secret::text).collect(Collectors.toSet()));
    }

    public String inLine(String text) {
        return everywhere.replaceAll(text, _ -> Cleaner.HIDDEN);
    }

    public String inException(String message) {
        return inExceptions.replaceAll(inLine(message), _ -> Cleaner.HIDDEN);
    }

    /** The message of an error, also without what stands in its {@link SecretPlaces}. */
    public String inReport(String message) {
        return SecretPlaces.replace(message, SecretPlaces.in(message), _ -> Cleaner.HIDDEN, this::inException);
    }
}
