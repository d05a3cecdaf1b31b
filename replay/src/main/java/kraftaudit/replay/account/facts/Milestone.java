package kraftaudit.replay.account.facts;

/** A record that belongs into the chronology of an incident. */
public record Milestone(Kind kind, int node, long time, Evidence evidence) {
    public enum Kind { ELECTED, FENCED, UNFENCED }
}
