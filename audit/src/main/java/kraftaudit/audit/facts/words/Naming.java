package kraftaudit.audit.facts.words;

import java.util.List;
import java.util.function.Function;
import kraftaudit.audit.print.Names;

/** Chooses the noun for some nodes. */
interface Naming {
    /** Calls nodes by the role that they have in the sentence. */
    Naming BY_ROLE = Names::nodes;

    /** Calls a node the same in every sentence, whichever of its roles the sentence is about. */
    static Naming always(Function<List<Integer>, String> names) {
        return (role, ids) -> names.apply(ids);
    }

    /** Such as {@code brokers 11 and 12}. */
    String of(String role, List<Integer> ids);
}
