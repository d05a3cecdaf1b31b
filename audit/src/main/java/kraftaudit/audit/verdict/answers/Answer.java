package kraftaudit.audit.verdict.answers;

/** A question that people ask about a cluster, with its answer in a few words and the reason. Neither ends with a full stop. */
public sealed interface Answer permits CommittedVoters, LastChange, RecoverFrom, PartitionLeaders, Readiness,
    Undecided, NodeAnswer {
    /** Two or three words, such as {@code Last change}. */
    String question();

    /** The answer, such as {@code adds 4}. */
    String answer();

    /** What it rests on, or what follows from it. */
    String reason();
}
