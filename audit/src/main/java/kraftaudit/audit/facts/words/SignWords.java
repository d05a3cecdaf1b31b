package kraftaudit.audit.facts.words;

import java.util.Optional;
import kraftaudit.audit.print.Names;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.CommitSign;

/** Turns a {@link CommitSign} into words. */
public final class SignWords {
    public static final String ONLY_VOTER = "its leader is the only voter, and commits a record by flushing it";

    private SignWords() {
    }

    /** What stands beside the voters that it shows to be committed. */
    public static String shownBy(CommitSign sign) {
        if (sign instanceof CommitSign.Acknowledged acknowledged) {
            return acknowledged.followers().isEmpty() ? "written by the only voter" : "acknowledged by a majority";
        }
        return "shown by a text log";
    }

    /** A clause without the files and the assumption. */
    public static String briefly(CommitSign sign) {
        if (sign instanceof CommitSign.Acknowledged acknowledged) {
            return acknowledged.followers().isEmpty() ? "its leader is the only voter" : "a majority acknowledged it";
        }
        return "a text log shows a higher high watermark";
    }

    /** Clauses on what shows the commit, and on what that assumes. */
    public static String evidence(CommitSign sign) {
        return switch (sign) {
            case CommitSign.Logged logged -> "high watermark " + Names.number(logged.highWatermark())
                + " was logged at " + logged.line();
            case CommitSign.Acknowledged acknowledged -> acknowledged.followers().isEmpty() ? ONLY_VOTER
                : "a majority acknowledged it, because " + Names.nodes("controller", acknowledged.followers())
                    + " also fetched later records from its leader"
                    + assumption(acknowledged).map("; this assumes that "::concat).orElse("");
        };
    }

    /** A sentence if the commit of a change rests on an assumption about its followers. */
    public static Optional<String> sentence(ChangeVerdict verdict) {
        return verdict.sign().filter(CommitSign.Acknowledged.class::isInstance).map(CommitSign.Acknowledged.class::cast)
            .flatMap(SignWords::assumption)
            .map(clause -> "The commit of these voters assumes that " + clause + ". A server.log would show that.");
    }

    /** A clause; empty if text logs rule that out. */
    private static Optional<String> assumption(CommitSign.Acknowledged sign) {
        if (sign.assumed().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Names.nodes("controller", sign.assumed())
            + " did not get the change and all later records in one last fetch");
    }
}
