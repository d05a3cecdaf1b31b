package kraftaudit.audit.judge;

/** What the truth says about one fact. */
record Ruling(Outcome outcome, String fact, String reason) {
    enum Outcome {
        TRUE,
        FALSE,
        /** The player could not have seen it, because it is too short, or from before the clients began to write. */
        UNOBSERVED
    }

    static Ruling isTrue(String fact) {
        return new Ruling(Outcome.TRUE, fact, "");
    }

    static Ruling isFalse(String fact, String reason) {
        return new Ruling(Outcome.FALSE, fact, reason);
    }

    static Ruling unobserved(String fact, String reason) {
        return new Ruling(Outcome.UNOBSERVED, fact, reason);
    }

    @Override
    public String toString() {
        return fact + (reason.isEmpty() ? "" : ": " + reason);
    }
}
