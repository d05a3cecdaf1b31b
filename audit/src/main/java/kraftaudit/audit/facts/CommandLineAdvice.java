package kraftaudit.audit.facts;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.Names;

/** Puts {@link Advice} into words that name commands and options. */
public final class CommandLineAdvice {
    private CommandLineAdvice() {
    }

    static String words(Advice advice) {
        return switch (advice) {
            case Advice.Plain(String text) -> text;
            case Advice.SeeAudit audit -> words(audit);
            case Advice.Input input -> words(input);
            case Advice.Collect.IF_DISK_EXISTS -> "If its disk still exists, copy it with `kraft-audit collect` instead, which "
                + "dates the copy.";
            case Advice.Collect.IF_STILL_DOWN -> "Add its later files, or if it has been down since, copy it with "
                + "`kraft-audit collect`, which dates the copy.";
            case Advice.AuditWithIdentity(List<Integer> controllers) -> "Copy " + Names.controllers(controllers)
                + " with meta.properties, and run `kraft-audit audit`.";
            case Advice.PlanVoters(List<Integer> voters) -> "For the steps to those voters, run `kraft-audit plan --voters "
                + voters.stream().map(String::valueOf).collect(Collectors.joining(",")) + "` on current copies.";
            case Advice.BeginAt begin -> "To check the time after it, begin with --since " + begin.time() + ".";
            case Advice.ShorterPeriod _ -> "A shorter period passes: " + typed(advice);
            case Advice.AcceptLoss _ -> "If it was given up on purpose, record that with " + typed(advice) + ".";
            case Advice.StateMoments state -> "If you know that " + state.claim() + ", state that with " + typed(advice) + ".";
        };
    }

    private static String words(Advice.SeeAudit advice) {
        return switch (advice) {
            case FOLLOW_PLAN -> "Run `kraft-audit audit` on these copies before you restart any node, and follow its steps.";
            case OTHERWISE_FOLLOW_PLAN -> "Otherwise, follow the steps of `kraft-audit audit`.";
            case SAFE_STEPS -> "`kraft-audit audit` prints the safe steps.";
            case RESTORE_QUORUM -> "Bring the quorum back with the steps of `kraft-audit audit`, and then copy all "
                + "controllers again.";
            case WHAT_WAS_LOST -> "`kraft-audit audit` shows what is known about the loss.";
            case WHY_NO_LEADER -> "But the quorum has no leader at the end; `kraft-audit audit` shows why.";
            case OF_CURRENT_COPIES -> "Run `kraft-audit audit` on current copies of all nodes, with their server.log.";
            case OF_OWN_FILES -> "If the node's own files have the problem, run `kraft-audit audit` on them.";
            case UNLESS_SEPARATE_CLUSTERS -> "If these are separate clusters, put each into a folder of its own and check them "
                + "with --each. Otherwise, run `kraft-audit audit` on these copies.";
            case REPORT_BUG -> "Report the bug with the output of `kraft-audit audit --details`.";
        };
    }

    private static String words(Advice.Input advice) {
        return switch (advice) {
            case GIVE_LOG_ZONE -> "Give the time zone of the text logs with --log-zone.";
            case END_LATER -> "End the period after that change, or leave out --until.";
            case STATE_STOPPED -> "If every node was stopped when it was copied, add --stopped.";
            case STATE_STATIC_VOTERS -> "If that does not help, you can state the voters with --static-voters.";
            case CORRECT_STATIC_VOTERS -> "Correct --static-voters, or leave it out.";
            case STATE_NO_RECORD -> "If you cannot get them, and this Kafka does not implement KIP-1262, state that with "
                + "--profile none.";
            case STATE_RECORD_NUMBERS -> "Ask the maintainers of this Kafka for the key and the first level of its "
                + "ClusterIdRecord, and give them with --profile key=KEY,level=LEVEL. If it does not implement KIP-1262, state "
                + "that with --profile none.";
            case STATE_OTHER_KEY -> "If it writes the record under another key, see `kraft-audit explain profile`.";
            case NO_RECORD_AS_STATED -> "No record is needed according to the operator's statement (--profile none).";
        };
    }

    private static String typed(Advice advice) {
        return String.join(" ", options(advice).toList());
    }

    /** The options that carry the advice out, if a script can use them without looking anything up. */
    public static Stream<String> options(Advice advice) {
        return switch (advice) {
            case Advice.Input.STATE_STOPPED -> Stream.of("--stopped");
            case Advice.Input.STATE_NO_RECORD -> Stream.of("--profile", "none");
            case Advice.AcceptLoss(String id) -> accepting(id);
            case Advice.StateMoments state -> state.ids().stream().flatMap(CommandLineAdvice::accepting);
            case Advice.ShorterPeriod period -> Stream.concat(period.since().stream().flatMap(at -> Stream.of("--since", at)),
                period.until().stream().flatMap(at -> Stream.of("--until", at)));
            case Advice.Plain _, Advice.SeeAudit _, Advice.Input _, Advice.Collect _, Advice.AuditWithIdentity _,
                Advice.PlanVoters _, Advice.BeginAt _ -> Stream.empty();
        };
    }

    private static Stream<String> accepting(String id) {
        return Stream.of("--accept", id + "=REASON");
    }
}
