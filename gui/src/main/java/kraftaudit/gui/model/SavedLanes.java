package kraftaudit.gui.model;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Layout;

/** A saved window state names rows by their titles, and some had other titles in earlier releases. */
final class SavedLanes {
    private static final Pattern BRANCH = Pattern.compile(", branch of (.+)");
    private static final Pattern DIRECTORY = Pattern.compile("^(VOTERS/(?:voter|observer) [0-9]+) [\\w-]{22}$");
    private static final Pattern NODE = Pattern.compile("^(?:VOTERS/voter|VOTERS/observer|CLUSTER/node) ([0-9]+)( .*)?$");

    private SavedLanes() {
    }

    /** The same arrangement, with the keys that the rows of this timeline have. */
    static Layout.Choice in(Timeline timeline, Layout.Choice saved) {
        Set<String> rows = timeline.lanes().stream().map(lane -> lane.group() + "/" + lane.row()).collect(Collectors.toSet());
        return new Layout.Choice(today(saved.pinned(), rows), today(saved.order(), rows), folded(today(saved.folded(), rows)),
            Set.copyOf(today(saved.hidden(), rows)));
    }

    /** In earlier releases, two rows stood for the others of their groups. */
    private static Set<String> folded(List<String> keys) {
        return keys.stream().map(key -> key.equals("VOTERS/voters") ? Group.VOTERS.name()
            : key.equals("QUORUM/leader") ? Group.QUORUM.name() : key).collect(Collectors.toSet());
    }

    private static List<String> today(Collection<String> keys, Set<String> rows) {
        return keys.stream().map(key -> titles(key).filter(rows::contains).findFirst().orElse(key)).distinct().toList();
    }

    private static Stream<String> titles(String key) {
        return Stream.of(key, key.replace("LEVELS/proven", "QUORUM/proven"), DIRECTORY.matcher(key).replaceFirst("$1"),
            NODE.matcher(key).replaceFirst("VOTERS/controller $1"),
            BRANCH.matcher(key).replaceFirst(branch ->
                Matcher.quoteReplacement(", only on " + English.and(List.of(branch.group(1).split(" "))))));
    }
}
