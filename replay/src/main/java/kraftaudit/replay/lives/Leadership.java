package kraftaudit.replay.lives;

import kraftaudit.reader.text.QuorumPhrases;

/**
 * Follows the transitions of one process. Each names the state before it, so lines are missing if a leader's next transition is
 * from another state. Those lines would show the voter changes that it wrote last, which are the ones that can be lost.
 */
final class Leadership {
    private static final String FROM = ") from ";
    private static final String LEADER = "Leader(";

    private boolean leads;
    private boolean lacksEnd;

    /**
     * @param from        where the text of the transition begins, after its context
     * @param mayBeForged whether it can be part of a text that a client chose
     */
    void accept(String transition, int from, boolean mayBeForged) {
        if (leads && !mayBeForged) {
            int previous = transition.indexOf(FROM, from);
            boolean namesState = previous >= 0 && transition.indexOf('(', previous) > 0
                && !transition.startsWith("null", previous + FROM.length());
            lacksEnd |= namesState && !transition.startsWith(LEADER, previous + FROM.length());
        }
        leads = !mayBeForged && transition.startsWith(LEADER, from + QuorumPhrases.TRANSITION.length());
    }

    boolean lacksEnd() {
        return lacksEnd;
    }
}
