package kraftaudit.gui.text;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads a list of node ids that the user has typed. */
public final class NodeIds {
    public static final String EXPECTED = "Give each node id once, such as 1,2,3.";

    private NodeIds() {
    }

    /** Empty if a word is not an id, or is there twice. */
    public static Optional<List<Integer>> read(String typed) {
        List<String> words = Stream.of(typed.split("[\\s,;]+")).filter(word -> !word.isEmpty()).toList();
        boolean areIds = words.stream().allMatch(word -> word.matches("[0-9]{1,9}")) && Set.copyOf(words).size() == words.size();
        return areIds ? Optional.of(words.stream().map(Integer::valueOf).toList()) : Optional.empty();
    }
}
