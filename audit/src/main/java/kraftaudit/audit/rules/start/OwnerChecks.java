package kraftaudit.audit.rules.start;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.Problem.Effect;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.space.Account;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.Ownership;

/** D03: Kafka's user has to write its folders, segments and indexes, and to read its other files. */
final class OwnerChecks {
    static final RuleId RULE = RuleId.D03;

    private OwnerChecks() {
    }

    static List<Problem> of(Analysis analysis, BrokerCopy node) {
        return node.node().disks().stream().flatMap(disk -> of(analysis, node, Disks.of(analysis).files(disk)).stream()).toList();
    }

    private static Optional<Problem> of(Analysis analysis, BrokerCopy node, DirectoryFiles files) {
        List<Ownership> owners = files.owners();
        Optional<Account> account = files.runningAs().or(() -> presumed(owners));
        List<Ownership> closed = owners.stream().filter(owner -> account.filter(owner::shutsOut).isPresent()).toList();
        if (closed.isEmpty()) {
            return Optional.empty();
        }
        Disk disk = files.disk();
        String directory = node.node().path(disk).orElse(disk.label());
        long user = account.get().user();
        Ownership first = closed.get(0);
        String what = "user " + user + " may not " + (first.isWritten() ? "write " : "read ") + directory
            + (first.path().isEmpty() ? "" : "/" + first.path()) + " (" + first.mode() + ", owner " + first.user() + ")"
            + (closed.size() == 1 ? "" : " and at least " + Names.count(closed.size() - 1, "more file"));
        Action repair = Action.of(Action.Type.REPAIR_FILES, "As root, give the log directory to the user that runs Kafka.")
            .run("chown -R " + user + " " + Quote.shell(directory)).run("chmod -R u+rwX " + Quote.shell(directory));
        if (files.runningAs().isPresent()) {
            return Optional.of(Problem.of(RULE, DirectoryFailure.needs(node, disk) ? Effect.REFUSES : Effect.BROKEN, node,
                Clause.it("runs now, but its " + what), repair));
        } else if (DirectoryFailure.endedWith(analysis, node, "PERMISSION_DENIED")) {
            return Optional.of(Problem.of(RULE, Effect.REFUSES, node, what, repair, Action.start(List.of(node.id()))));
        }
        return Optional.of(Problem.of(RULE, Effect.AT_RISK, node, what + ", so the start fails if Kafka runs as that user",
            repair));
    }

    /** The owner of the directory, or else of something in it. A run as root leaves files that belong to root. */
    private static Optional<Account> presumed(List<Ownership> owners) {
        Optional<Ownership> ofDirectory = owners.stream().filter(owner -> owner.path().isEmpty() && owner.user() != 0)
            .findFirst();
        return ofDirectory.or(() -> owners.stream().filter(owner -> owner.user() != 0).findFirst())
            .map(owner -> new Account(owner.user(), List.of()));
    }
}
