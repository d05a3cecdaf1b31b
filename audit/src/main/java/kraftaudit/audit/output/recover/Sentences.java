package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.trouble.UnreadLog;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.Status;

/** Sentences about a plan, for the command line and for PLAN.md. */
public final class Sentences {
    /** The level of metadata.version that came with quorums whose voters are in the log. */
    private static final int DYNAMIC = 21;

    private Sentences() {
    }

    /** What the new quorum is and what it starts from. {@code quote} is applied to text from the capture. */
    public static String result(RecoveryPlan plan, UnaryOperator<String> quote) {
        RecoveryPlan.Source source = plan.source();
        List<Integer> ids = plan.voters().stream().map(NewVoter::voter).map(Voter::id).toList();
        return (ids.size() == 1 ? "The new voter is controller %s. It starts" : "The new voters are controllers %s. They start")
            .formatted(English.and(ids))
            + " from the log of %s up to offset %s (epoch %s%s). ".formatted(quote.apply(source.copy()),
                source.endOffset(), source.lastEpoch(), Times.local(source.timestamp()).map(time -> ", " + time).orElse(""))
            + releases(plan);
    }

    /** The records that allow for nodes that nobody copied; empty if there are none. */
    static Optional<String> margin(RecoveryPlan plan) {
        RecoveryPlan.Addition addition = plan.addition();
        long ahead = addition.votersOffset() - addition.seenEnd();
        return ahead <= 0 || !plan.dynamic() ? Optional.empty() : Optional.of("""
            Metadata offsets will jump to %s. The new log is padded by %s records and skips %s epochs, to get ahead of
            nodes that were not copied.""".replace('\n', ' ')
            .formatted(addition.votersOffset(), ahead, addition.epoch() - addition.seenEpoch()));
    }

    /** Which releases of Kafka can start from it. */
    private static String releases(RecoveryPlan plan) {
        int level = plan.metadataVersion().orElse(0);
        if (!MetadataVersions.isKnown(level)) {
            return "Start it with the Kafka release that the cluster ran before.";
        }
        // Voters in the log came with 3.9, whose level is 21.
        String release = MetadataVersions.name(plan.dynamic() ? Math.max(level, DYNAMIC) : level).replaceFirst("-.*", "");
        return "This needs Kafka %s or later%s, and metadata.version is %s.".formatted(release,
            level < MetadataVersions.LEAST_READ ? ", below 4.0" : "", MetadataVersions.shown(level));
    }

    /** What is lost, or may be, a paragraph each. {@code quote} is applied to text from the capture. */
    public static List<String> loss(RecoveryPlan plan, UnaryOperator<String> quote) {
        String copy = quote.apply(plan.source().copy());
        Loss loss = plan.loss();
        RecoveryPlan.Source source = plan.source();
        List<String> lines = new ArrayList<>();
        RecoveryPlan.Circumstances circumstances = plan.circumstances();
        plan.preparation().givenUp().map(OtherCluster::warning).ifPresent(lines::add);
        if (!circumstances.abandoned().isEmpty()) {
            lines.add("""
                STOP THE CONTROLLERS NOW. Another history with this cluster id is on %s, as after formatting again. While
                either quorum runs, one log can overwrite the other. Every change in that other history is LOST%s."""
                .formatted(Names.nodes("node", circumstances.abandoned()),
                    circumstances.lost().isEmpty() ? "" : ", and with it " + quote.apply(Names.theTopics(circumstances.lost())))
                + namesakes(plan, quote));
        }
        if (circumstances.migrating()) {
            lines.add("""
                A MIGRATION FROM ZOOKEEPER is under way. Every controller needs `zookeeper.metadata.migration.enable=true` and
                `zookeeper.connect`, and a release below 4.0: one start without these settings ends the migration for good. A
                broker in ZooKeeper mode deletes its metadata log at every start, so copy it first.""");
        }
        circumstances.before().ifPresent(offset -> lines.add("As you asked, the batch with offset " + offset
            + " and all later ones are left out."));
        source.openFrom().ifPresent(from -> lines.add("""
            A metadata transaction was open at the end of the log, since offset %s. It will be aborted, and
            none of its changes take effect.""".formatted(from)));
        source.brokenAt().ifPresent(offset -> lines.add("""
            The log of %s is damaged at offset %s. What it holds from there on is left out, as Kafka would do."""
            .formatted(copy, offset)));
        source.wrongState().ifPresent(wrong -> lines.add("""
            WRONG STATE: the newest checkpoint of %s %s. The new quorum starts with that. Recover from another copy if you can;
            otherwise correct it with Kafka's tools (`kafka-configs` for users and settings) as soon as there is a leader.
            `kraft-audit state` shows what the log holds.""".formatted(copy, quote.apply(wrong))));
        if (loss.none()) {
            lines.add("No metadata that was committed before the copies were taken is lost.");
        } else {
            losses(loss, source, circumstances.before().isPresent() ? "the kept log" : copy, quote, lines);
            if (plan.preparation().hasCollected()) {
                lines.add("""
                    A collected folder is not a copy of a disk: it ends when its collector last ran. If the cluster went on after
                    that, the later metadata is lost. The plan expects a new, empty disk on each of those nodes.""");
            }
        }
        return lines.stream().map(line -> line.replace('\n', ' ')).toList();
    }

    private static void losses(Loss loss, RecoveryPlan.Source source, String copy, UnaryOperator<String> quote,
        List<String> lines) {
        int before = lines.size();
        String harmless = loss.changes().isEmpty() ? " The copies show no difference in the metadata." : "";
        if (loss.conflict()) {
            lines.add("""
                LOST: the copies have two histories that were both committed, so the quorum was split,
                a controller was restored from an older disk, or files were edited.
                Whatever you start from, the other history is lost; `kraft-audit compare` shows both.""" + harmless);
        }
        if (!loss.stale().isEmpty()) {
            lines.add("""
                LOST: the committed metadata that a restore or a wipe undid. It may still be on %s, and so may the messages of
                lost topics. Copy the whole log directories there, and run `recover` again before you decide."""
                .formatted(Names.nodes("node", loss.stale())));
        }
        loss.minority().ifPresent(leader -> lines.add("""
            MAY BE LOST: %s, whose log this is. The other voters may have elected another leader and continued without what it
            wrote. Copy them all and run `recover` again before you decide.""".formatted(leader)));
        if (loss.proven() > 0 && loss.waiting().isPresent()) {
            lines.add("""
                LOST: %s does not have %s that the quorum would have kept.
                The records from offset %s on were still waiting behind a voter change.%s"""
                .formatted(copy, English.count(loss.proven(), "record"), loss.waiting().getAsLong(), harmless));
        } else if (loss.proven() > 0) {
            lines.add("LOST: %s does not have %s that had been committed.%s".formatted(copy,
                English.count(loss.proven(), "record"), harmless));
        }
        if (loss.beyond() > 0) {
            lines.add("LOST: %s. The high watermark that you gave shows that there was more than any copy holds."
                .formatted(English.count(loss.beyond(), "committed record")));
        }
        if (loss.unproven() > 0) {
            lines.add("MAY BE LOST: %s does not have %s that may have been committed; the copies do not show it.%s"
                .formatted(copy, English.count(loss.unproven(), "record"), harmless));
        }
        if (!loss.unseen().isEmpty()) {
            boolean one = loss.unseen().size() == 1;
            lines.add("""
                MAY BE LOST: any metadata change after %s. There is no %s copy of %s %s, which may have newer
                committed records. If %s can still be read, copy it and run `recover` again.""".formatted(
                Times.local(source.timestamp()).orElse("offset " + source.endOffset()),
                loss.old().isEmpty() ? "intact" : "current", one ? "controller" : "controllers",
                English.and(loss.unseen().stream().map(Voter::id).toList()), one ? "its disk" : "one of their disks"));
        }
        if (!loss.unread().isEmpty()) {
            UnreadLog first = new UnreadLog(loss.unread().get(0));
            int more = loss.unread().size() - 1;
            lines.add("MAY BE LOST: any metadata that a restore undid. Only the text logs may show a restore, and %s. %s%s"
                .formatted(quote.apply(first.problem()), quote.apply(first.remedy()), more == 0 ? ""
                    : " `kraft-audit logs` lists " + English.count(more, "more such file") + ".")
                + " Then run `recover` again.");
        }
        if (lines.size() == before && !loss.isWhole()) {
            lines.add("""
                MAY BE LOST: the copies do not show who the last voters were, so nobody can say whether other nodes hold more
                committed changes.""");
        }
        if (loss.leaders() + loss.isrs() > 0) {
            lines.add("%s and %s are lost.".formatted(English.count(loss.leaders(), "leader change"),
                English.count(loss.isrs(), "ISR change")));
        }
    }

    /** What the loss means for the partitions on the brokers, a paragraph each. */
    static List<String> consequences(RecoveryPlan plan) {
        int repaired = plan.preparation().repair().elections().size();
        List<String> repair = repaired == 0 ? List.of() : List.of("The new log lets only the complete replicas of "
            + English.count(repaired, "partition") + " lead, and switches unclean leader election off for their topics.");
        if (plan.loss().none()) {
            return repair;
        }
        Corrections corrections = plan.preparation().corrections();
        String raised = corrections.raises().isEmpty() ? ""
            : " It also raises the leader epoch of " + English.count(corrections.raises().size(), "partition")
                + ", so that no epoch on a broker's disk is reused.";
        List<String> skipped = corrections.nextProducerId().isEmpty() ? List.of()
            : List.of("The new log skips all producer ids that the old quorum may have assigned." + raised);
        String settings = plan.loss().isWhole()
            ? "The settings, users and ACLs of the other history are lost too, and those of the kept log apply on all brokers."
            : "Settings are rolled back too. If a lost change raised a retention limit, the brokers apply the old, lower limit "
                + "again.";
        return Stream.of(List.of(settings + " A broker renames the folders of lost topics to `*-stray`; up to Kafka "
            + Behaviour.DELETES_STRAY_FOLDERS.last() + " it deletes them."), skipped, repair).flatMap(List::stream).toList();
    }

    /** What stands before all else, a paragraph each: that no recovery is needed, and what a start would destroy. */
    public static List<String> warnings(RecoveryPlan plan) {
        List<String> warnings = new ArrayList<>();
        if (!plan.preparation().isNeeded()) {
            warnings.add("THE QUORUM NEEDS NO RECOVERY, as far as the copies show: a majority of its voters have intact logs. "
                + "Follow the plan of `kraft-audit audit` instead, unless those disks or their addresses are gone.");
        }
        if (!plan.loss().old().isEmpty()) {
            warnings.add("THE QUORUM MAY NEED NO RECOVERY: the copies of controllers " + English.and(plan.loss().old())
                    + " are old, and "
                + "it went on after they were taken. Copy them again, and run `kraft-audit audit` on the new copies.");
        }
        if (plan.preparation().isUntried()) {
            warnings.add("UNTESTED ON THIS KAFKA RELEASE: the metadata log has record types or a feature level that kraft-audit "
                + "does not know.");
        }
        warnings.addAll(dangers(plan));
        return warnings;
    }

    /** What a start would do without the steps of the plan. */
    static List<String> dangers(RecoveryPlan plan) {
        return plan.preparation().obstacles().diagnoses().stream().filter(one -> one.urgency().compareTo(Urgency.LOST) <= 0)
            .map(one -> one.urgency().label() + ": " + one.summary()).toList();
    }

    /** The lost changes as rows of a table, the first {@code most} of them. */
    public static List<List<String>> changes(Loss loss, int most) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("offset", "time", "committed", "lost change"));
        loss.changes().stream().limit(most).forEach(change -> rows.add(List.of(Long.toString(change.offset()),
            Times.local(change.timestamp()).orElse(""), committed(change, loss), change.what())));
        long left = loss.changes().size() + loss.more() - rows.size() + 1;
        if (left > 0) {
            rows.add(List.of("", "", "", "and " + left + " more; kraft-audit changes --since " + loss.changes().get(0).offset()
                + " lists them"));
        }
        return rows;
    }

    private static String committed(LostChange change, Loss loss) {
        if (change.offset() >= loss.waiting().orElse(Long.MAX_VALUE)) {
            return "waiting";
        }
        return change.status() == Status.PROVEN ? "yes" : "unknown";
    }

    /** A name that is still there afterwards could make the operator think that its messages are too. */
    private static String namesakes(RecoveryPlan plan, UnaryOperator<String> quote) {
        Set<String> kept = plan.circumstances().topicIds().stream().map(plan.preparation().topicNames()::get)
            .collect(Collectors.toSet());
        List<String> both = plan.circumstances().lost().stream().filter(kept::contains).toList();
        return both.isEmpty() ? ""
            : " The kept log also has " + quote.apply(Names.theTopics(both)) + ", but with other messages.";
    }
}
