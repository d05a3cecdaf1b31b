package kraftaudit.audit.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Severity;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.advice.Purpose;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.advice.SharedWords;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.meaning.RuleId;
import kraftaudit.audit.members.MemberAdvice;
import kraftaudit.audit.words.Names;

/** What it means for an operator that a rule about the quorum or the cluster id is broken: what happened, why, and what to do. */
final class QuorumFaults {
    private static final String CHECK_FAILS = "The cluster id check fails: ";
    private static final String NOT_KAFKA = "Kafka does not write this by itself. The record was edited, written by another "
        + "program, or copied in from another log.";

    private QuorumFaults() {
    }

    private record Fault(Urgency urgency, String what, String why, List<Action> steps) {
        Fault(String what, String why, Action... steps) {
            this(what, why, List.of(steps));
        }

        Fault(String what, String why, List<Action> steps) {
            this(Urgency.AT_RISK, what, why, steps);
        }

        Fault as(Urgency other) {
            return new Fault(other, what, why, steps);
        }
    }

    /**
     * Empty for most notes, and for a rule about something else.
     *
     * @param first whether it is the first finding of its rule. Only that one gets commands, as there can be hundreds
     */
    static Optional<Assessment> of(Scene scene, boolean first) {
        Finding finding = scene.finding();
        if (finding.severity() == Severity.NOTE) {
            return RuleId.R07.is(finding.ruleId()) ? Optional.of(observerIsAhead(scene)) : Optional.empty();
        }
        if (Corrections.isOutlived(scene)) {
            Fault fault = ofElections(scene);
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.ruleId()), fault.what())
                .about(scene.concerned()).at(finding.where().timestamp().orElse(-1)).because(fault.why())
                .because(scene.evidence())
                .because("All voters now follow one leader.").needs(RuleId.V22.is(finding.ruleId()) ? fault.steps() : List.of()));
        }
        if (Corrections.isSupersededCheckpoint(scene)) {
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.ruleId()), "An earlier "
                + "checkpoint of " + scene.nodeName() + " disagrees with the log about the voters or kraft.version.")
                .about(scene.concerned()).because("Kafka loads only the newest checkpoint, which has the right voters.")
                .because(scene.evidence()));
        }
        if (Corrections.isReplacedByRecovery(scene)) {
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.ruleId()), "A recovery has "
                + "replaced the voters of the last election.").about(scene.concerned())
                .because("Its PLAN.md says which nodes to start.").because(scene.evidence()));
        }
        OptionalLong corrected = Corrections.offset(scene);
        if (corrected.isPresent()) {
            return Optional.of(over(scene, corrected.getAsLong()));
        }
        return Optional.ofNullable(ofElections(scene))
            .map(fault -> Assessment.of(fault.urgency(), new RootCause.OfRule(finding.ruleId()), fault.what())
            .about(scene.concerned()).at(finding.where().timestamp().orElse(-1)).because(fault.why())
            .because(scene.evidence())
            .needs(fault.steps().stream().filter(step -> first || step.commands().isEmpty()).toList()));
    }

    /** A build that wrote the cluster id late will do so again, while a corrected address needs nothing more. */
    private static Assessment over(Scene scene, long corrected) {
        Finding finding = scene.finding();
        boolean ofClusterId = RuleId.M10.is(finding.ruleId());
        String summary = ofClusterId ? CHECK_FAILS + "the cluster id was recorded late, at metadata offset " + corrected
            + " instead of " + scene.place() + "."
            : ofElections(scene).what() + " That is corrected in the last list, at offset " + corrected + ".";
        Assessment over = Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.ruleId()), summary)
            .about(scene.concerned()).at(finding.where().timestamp().orElse(-1)).because(scene.evidence());
        return ofClusterId ? over.because(proviso(scene)).needs(checkBuild(scene)) : over;
    }

    private static Assessment observerIsAhead(Scene scene) {
        Finding finding = scene.finding();
        return Assessment.of(Urgency.UNCERTAIN, new RootCause.OfRule(finding.ruleId()), "The metadata log of " + scene.nodeName()
            + " goes much further than those of the controllers.").about(scene.node()).as(Assessment.Role.DETAIL)
            .because("Either the controllers' files were copied much earlier, or the controllers have lost metadata.")
            .because(scene.evidence())
            .needs(Action.of(Type.CHECK, scene.voters(), "Copy the log directory again, and repeat the audit. If the controllers "
                + "are down, keep them stopped until then."));
    }

    /** Each table passes a rule that it does not have to the next; the last one answers null. */
    private static Fault ofElections(Scene scene) {
        return switch (scene.rule()) {
            case E01 -> new Fault("The leader epochs in the metadata log of " + scene.nodeName() + " are out of order.",
                "A batch header is damaged, segments of two nodes are in one folder, or an older copy was restored and "
                    + "continued.",
                scene.holdUntilRefetched("Do not start the node, because it would vote with this log."));
            case E02 -> new Fault("The quorum may have split: " + scene.concernedName()
                + " were both leader of the same epoch.",
                "A voter has voted twice. Its quorum-state was lost, it was formatted again, or two nodes have the same id.",
                scene.holdAll(), scene.compare(Type.CHECK)).as(Urgency.ACT_NOW);
            case E03 -> new Fault("The metadata log of " + scene.nodeName() + " does not record an election properly.",
                "Every leader begins its epoch with one such record. Batches were cut out, damaged, or put together from "
                    + "several logs.", scene.compare(Type.FOLLOW_UP), scene.dump());
            case E04 -> new Fault("The quorum-state file of " + scene.nodeName() + " is older than its log, so the node may "
                + "have forgotten a vote.", "The file was restored from a backup, or was missing when the node last started.",
                Action.of(Type.CHECK, scene.node(), "Look for a newer quorum-state file. Without it, the node can vote twice in "
                    + "one election.").about(Purpose.Simple.QUORUM_STATE));
            case E05 -> new Fault("The leader-epoch-checkpoint file of " + scene.nodeName()
                + " disagrees with its metadata log.",
                "One of the two was restored or edited, or the log was truncated while it was copied. A second Kafka process on "
                    + "the same directory has this effect too.",
                Action.of(Type.FOLLOW_UP, scene.node(), "Copy the log directory again and repeat the audit. If the difference "
                    + "remains, find out which of the two files was changed."));
            case E06 -> new Fault("The log shows " + scene.leaderName() + " as a leader, although it was not a voter.",
                NOT_KAFKA, scene.compare(Type.FOLLOW_UP), scene.dump());
            case E07 -> new Fault("The votes with which " + scene.leaderName() + " became leader do not add up.", NOT_KAFKA,
                scene.compare(Type.FOLLOW_UP), scene.dump());
            case E08 -> new Fault("The election record that " + scene.leaderName() + " wrote lists the wrong voters.",
                "Either controller.quorum.voters was changed, or the controller had missed a change of the voters. Controllers "
                    + "with different lists can elect two leaders.",
                Action.of(Type.FOLLOW_UP, scene.voters(), "If controller.quorum.voters is set, check that it is the same on all "
                    + "of them."), scene.compare(Type.FOLLOW_UP));
            case E12 -> new Fault("The quorum can split: " + scene.leaderName() + " became leader without a majority of the "
                + "votes.", SharedWords.MISSED_VOTERS,
                scene.onConcerned(Type.STOP, "Stop Kafka now, before the other voters come back."), scene.holdAll(),
                Action.of(Type.CHECK, scene.voters(), "Copy the log directory and repeat the audit, to see whether the other "
                    + "voters have elected a leader of their own."),
                Action.of(Type.FOLLOW_UP, "If there is no second leader, plan a recovery. It gives all voters the same log and "
                    + "the same list of voters.").tool("recover", "--voters " + new Purpose.Recovery(scene.voters()).ids()
                    + " --plan"))
                .as(Urgency.ACT_NOW);
            default -> ofVoters(scene);
        };
    }

    private static Fault ofVoters(Scene scene) {
        return switch (scene.rule()) {
            case V01 -> new Fault("The list of voters " + scene.place() + " has the node id or the disk of "
                + scene.concernedName() + " twice.",
                "Two controllers were formatted with the same id, a volume was cloned, or the record was written by hand.",
                scene.askPlanner());
            case V02 -> new Fault("The list of voters " + scene.place() + " has no directory id for "
                + scene.concernedName() + ", so it could vote with an empty disk.", NOT_KAFKA,
                scene.askPlanner());
            case V03 -> new Fault("The list of voters " + scene.place() + " is empty, and nobody can lead with it.", NOT_KAFKA,
                scene.recoverBefore());
            case V06 -> new Fault("The upgrade of kraft.version " + scene.place() + " had no effect on the quorum.",
                "Kafka 3.9 writes it as an ordinary feature and reports success, and kafka-features.sh then shows the new level. "
                    + "A static quorum stays static all the same.",
                Action.of(Type.FOLLOW_UP, "To make the quorum dynamic, upgrade " + scene.votersName() + " and the brokers to "
                    + "Kafka 4.1 or later. Then run `kraft-audit plan --dynamic` on new copies to get the steps."));
            case V08 -> new Fault("The voters and kraft.version 1 are not recorded together " + scene.place() + ".", NOT_KAFKA,
                scene.compare(Type.FOLLOW_UP), scene.dump());
            case V09 -> new Fault("kraft.version is set to a lower or unknown level " + scene.place() + ".",
                "A newer release of Kafka wrote the record, or it was edited.",
                Action.of(Type.FOLLOW_UP, scene.voters(), "Check which release of Kafka runs. If it is newer than this tool, "
                    + "repeat the audit with a newer kraft-audit."), scene.dump());
            case V11 -> new Fault("The list of voters " + scene.place() + " has no address at which the others can reach "
                + scene.concernedName() + ".",
                "Its controller.listener.names differs from theirs, in the names or in their order.",
                scene.askPlanner());
            case V12 -> new Fault("The list of voters " + scene.place() + " gives " + scene.concernedName()
                + " an address that nobody can connect to.",
                "Its listeners have a wildcard host or port 0, and advertised.listeners is not set.",
                scene.askPlanner());
            case V13 -> new Fault("The list of voters " + scene.place() + " gives " + scene.concernedName()
                + " the same address.",
                "They advertise a loopback address, or that of a load balancer.",
                scene.askPlanner());
            case V14 -> new Fault("According to the list of voters " + scene.place() + ", " + scene.concernedName()
                + " does not support the kraft.version in force.",
                "The node was downgraded to an older release of Kafka, or the record was written by hand. It still counts in "
                    + "every majority.", scene.onConcerned(Type.FOLLOW_UP,
                    "Install the release of Kafka that the other voters run."));
            case V15 -> new Fault("The list of voters " + scene.place() + " has a negative node id.", NOT_KAFKA,
                scene.holdUntilRefetched("Do not start the node from these files."));
            case V20 -> new Fault("A feature level that is in force is not supported by " + scene.concernedName() + ".",
                "The node was downgraded to an older release of Kafka, or it is gone and was never unregistered.",
                scene.onConcerned(Type.FOLLOW_UP, "Install the release of Kafka that the other nodes run. If the node is gone "
                    + "for good and holds no replicas, unregister it with `kafka-cluster.sh` instead."));
            default -> ofChanges(scene);
        };
    }

    private static Fault ofChanges(Scene scene) {
        Action review = Action.of(Type.FOLLOW_UP, "Check that you want " + scene.votersName() + " to vote.")
            .tool("voters", "");
        return switch (scene.rule()) {
            case V04 -> new Fault("Several voters were changed at once " + scene.place() + ", although Kafka changes one at a "
                + "time.", "Somebody forced the change, a second change was queued behind the first (KAFKA-20740), or records "
                + "between the two are missing.", review);
            case V05 -> new Fault("The voters were replaced in one step " + scene.place() + ", so committed records can have "
                + "been lost.", "A majority of the new voters need not include anyone who had the records of the old majority. "
                + "Only a forced change does that.", review, scene.compare(Type.FOLLOW_UP));
            case V16 -> new Fault("The voters were changed " + scene.place() + ", although nothing shows that the previous "
                + "change was committed.",
                "Two changes came in quick succession while the leader was stalled. The second can undo the first.", review);
            case V17 -> new Fault("The log shows " + scene.leaderName() + " changing other voters as soon as it became leader.",
                NOT_KAFKA, review, scene.dump());
            case V22 -> new Fault("Someone set the voters by editing the log directly, " + scene.place() + ".",
                "That is how a quorum is recovered after it has lost its majority. Such a recovery keeps one node's log, and "
                    + "loses any records that were missing from it.", Action.of(Type.FOLLOW_UP, "Someone changed the voters by "
                    + "editing the metadata log on " + scene.votersName() + ". Find out who. If you did it with `kraft-audit "
                    + "recover`, keep that command's manifest.json as evidence."));
            case C03 -> new Fault("A checkpoint of " + scene.nodeName() + " disagrees with the log about the voters or "
                + "kraft.version.", "The checkpoint is from another cluster or branch, or Kafka wrote it just after it had "
                + "truncated its log.", scene.holdUntilRefetched("Do not start the node from this checkpoint."));
            case C04 -> new Fault("A checkpoint of " + scene.nodeName() + " disagrees with the log about a feature level.",
                "The checkpoint is from another cluster or branch, or the node skipped records (KAFKA-14203).",
                scene.holdUntilRefetched("Do not start the node from this checkpoint."));
            case C05 -> new Fault("The name of a checkpoint of " + scene.nodeName() + " has another epoch than the log.",
                "The file was renamed, or it is from another branch of the log.", scene.compare(Type.FOLLOW_UP));
            case C12 -> new Fault("The controllers were formatted with different lists of voters.",
                "The format had other options on " + scene.nodeName() + " than on another controller. If two "
                    + "lists each have a majority of their own, two quorums form (KAFKA-19489).",
                scene.askPlanner(), scene.compare(Type.FOLLOW_UP));
            case I08 -> new Fault("The controllers disagree about who the voters are, so they can elect two leaders.",
                "controller.quorum.voters is different on " + scene.nodeName() + " than on another node.",
                MemberAdvice.REFERRAL);
            default -> ofVersions(scene);
        };
    }

    private static Fault ofVersions(Scene scene) {
        Action release = Action.of(Type.FOLLOW_UP, scene.voters(), "Check which release of Kafka runs, and do not go back to an "
            + "older one: it may stop at this record.");
        return switch (scene.rule()) {
            case M01 -> new Fault("metadata.version is set to a level that no release of Kafka has, " + scene.place() + ".",
                NOT_KAFKA, scene.dump());
            case M02 -> new Fault("metadata.version was lowered " + scene.place() + ", across a change of the log's format.",
                "Somebody forced a downgrade, or the log has records of two clusters.", release);
            case M04 -> new Fault("A record " + scene.place() + " does not fit the metadata.version that was in force.",
                "A controller has a bug, a downgrade was forced, or the log was put together from two.", release, scene.dump());
            case M05 -> new Fault("A feature has a level that the other levels do not allow, " + scene.place() + ".",
                "The level was forced, or metadata.version was lowered below what the feature needs.",
                Action.of(Type.FOLLOW_UP, "Connect `kafka-features.sh` to " + scene.votersName() + ", and lower that feature or "
                    + "raise metadata.version."));
            case M06 -> new Fault("The record " + scene.place() + " does not match the registration of "
                + Names.nodes("broker", scene.concerned()) + ", and nodes can stop at it.",
                "The log has records of two clusters, it was edited or restored, or a controller has a bug. The disk is not at "
                    + "fault, because the checksum is correct.", scene.compare(Type.FOLLOW_UP), scene.dump());
            case M07 -> new Fault("The same producer ids were handed out twice, the second time to "
                + Names.nodes("broker", scene.concerned()) + ".", "The log was restored or edited, or a controller has a bug. "
                + "Brokers can take one producer's messages for duplicates of another's.",
                Action.of(Type.FOLLOW_UP, "Restart the idempotent and transactional producers that are connected to "
                    + Names.nodes("broker", scene.concerned()) + ", and look for rejected or missing messages."));
            default -> ofClusterId(scene);
        };
    }

    private static List<String> proviso(Scene scene) {
        return scene.cluster().filter(report -> report.analysis().profile().tentative())
            .map(any -> "The check is provisional, because KIP-1262 is still a draft.").stream().toList();
    }

    private static Fault checkFails(Scene scene, String what, String why, Action... steps) {
        return new Fault(CHECK_FAILS + what, why + proviso(scene).stream().map(" "::concat).findFirst().orElse(""), steps);
    }

    private static Action checkBuild(Scene scene) {
        return Action.of(Type.FOLLOW_UP, scene.voters(), "Check which build of Kafka is running. No release up to 4.4 writes "
            + "the cluster id record. A newer build may write it in a format that the audit does not recognise (see "
            + "`kraft-audit explain profile`). If your build should write this record, report a bug to its maintainers.");
    }

    private static Fault ofClusterId(Scene scene) {
        Action build = checkBuild(scene);
        Action keepId = Action.of(Type.FOLLOW_UP, "Keep cluster.id in the meta.properties of " + scene.votersName() + ". "
            + "Without the cluster id record, a node cannot learn the id from the quorum, so a new one has to be given it.");
        return switch (scene.rule()) {
            case M10 -> checkFails(scene, "the metadata log has no cluster id record, but its metadata.version requires one.",
                "One known cause is running Kafka 4.4 with unstable feature versions enabled. Kafka then accepts this "
                    + "metadata.version, but does not write the cluster id record.", build,
                    keepId);
            case M11 -> checkFails(scene, "metadata.version was raised " + scene.place() + " without a new cluster id record.",
                "The level was lowered and raised again, and the controller took the earlier record to be enough.", build,
                keepId);
            case M12 -> checkFails(scene, "a second, different cluster id is recorded " + scene.place() + ".",
                "The controllers were formatted with different ids, or these are the files of two clusters.",
                Action.of(Type.FOLLOW_UP, scene.voters(), "Compare cluster.id in meta.properties with the id that the brokers "
                    + "use."));
            case M13 -> checkFails(scene, "the cluster id was recorded " + scene.place() + ", before metadata.version allowed "
                + "it.", "An upgrade wrote its records in the wrong order, or this build of Kafka uses that record key for "
                + "something else.", build);
            case M14 -> checkFails(scene, scene.concernedName() + " and the metadata log have different cluster ids.",
                "The node was formatted with the wrong id, or its directory is from another cluster.",
                scene.hold("Do not start the node until you know which cluster its directory belongs to. If it belongs to this "
                    + "cluster, back up meta.properties and correct cluster.id there. Otherwise do not edit that file."));
            case M15 -> checkFails(scene, scene.nodeName() + " is a voter, but its meta.properties has no cluster.id.",
                "The versions of KIP-1262 differ here. In one, a controller that can lead does not start without the id. In "
                    + "another, it may lead and write the record.",
                Action.of(Type.FOLLOW_UP, scene.node(), "Back up meta.properties, and add the line "
                    + "cluster.id= with the id that the metadata log has recorded. Do not format the directory.")
                    .tool("state", "--kind cluster"));
            case I05 -> scene.cluster().filter(report -> report.cluster().recordsClusterId()).isEmpty() ? null
                : new Fault("The files of " + scene.nodeName() + " do not include meta.properties.",
                    "The file was left out of the copy, or the node has lost it.",
                    Action.of(Type.FOLLOW_UP, "Copy meta.properties too. If the node has lost it, restore it from a backup."));
            case M16 -> new Fault("The nodes were formatted with different cluster ids, so they refuse each other.",
                "The id of " + scene.nodeName() + " differs from that of other nodes. Its volume is from another cluster, or "
                    + "`kafka-storage.sh format` got a new random id on each node.",
                Action.of(Type.FOLLOW_UP, "Find out which cluster id the clients and brokers use, and whether " + scene.nodeName()
                    + " has it."), scene.askPlanner());
            case M17 -> checkFails(scene, "a checkpoint of " + scene.nodeName()
                + " does not have exactly one cluster id record.",
                "The release of Kafka that wrote the checkpoint does not know the record, or the file was edited.", build,
                keepId);
            default -> ofCopies(scene);
        };
    }

    private static Fault ofCopies(Scene scene) {
        return switch (scene.rule()) {
            case I07 -> new Fault("The disk of " + scene.nodeName() + " has the same directory id as that of another node.",
                "A volume was cloned, or a log directory was copied from one node to the other.",
                scene.askPlanner());
            case R03 -> new Fault("Two unrelated metadata logs have the same cluster id.",
                "Controllers were formatted again with the old id, or two quorums were formatted at once (KAFKA-19489). Test "
                    + "clusters with a fixed id look the same.",
                Action.of(Type.HOLD, "Do not start any node, and do not restart any broker: a new quorum overwrites the old "
                    + "metadata on the "
                    + "brokers."), Action.of(Type.CHECK, "Find out which log belongs to the cluster. If any of "
                    + scene.votersName() + " were formatted again, stop them and recover from a copy of the old log.")
                    .tool("compare", ""));
            case R04 -> new Fault("Two different disks claim to be " + scene.nodeName() + ".",
                "The copies include an old disk or a backup, or two nodes have the same node.id.",
                Action.of(Type.FOLLOW_UP, scene.node(), "If two machines run with this id, add the server.properties of both "
                    + "to the audit. Otherwise leave the old disk out of the audit.").tool("voters", "--details"));
            case R05 -> new Fault("The metadata log of " + scene.nodeName() + " has other records than another copy, in the "
                + "same epoch.", "A controller was restored from an older disk and led that epoch again, or a log was edited.",
                scene.holdAll(), scene.compare(Type.CHECK)).as(Urgency.ACT_NOW);
            case R06 -> new Fault("Committed metadata was lost: a later leader went on without it, and " + scene.nodeName()
                + " followed.", "A voter came back with an empty or older disk and voted for a log without those records, or a "
                + "single voter lost power before they were on disk.", scene.holdAll(),
                Action.of(Type.CHECK, "See which records " + scene.nodeName() + " lacks. Then either recover from the copy that "
                    + "has them, or make those changes again.").tool("compare", "")).as(Urgency.LOST);
            case R07 -> new Fault("The controllers have lost metadata that " + scene.nodeName() + " still has.",
                "Their disks did not survive a restart, a volume was not mounted, or they were all formatted again.",
                Action.of(Type.STOP, "Stop " + scene.votersName() + " now. If they elect a leader, the brokers discard their own "
                    + "metadata."), Action.of(Type.CHECK, "See how much only " + scene.nodeName() + " has, and which part of it "
                    + "is proven.").tool("compare", "")).as(Urgency.ACT_NOW);
            case R08 -> new Fault("Committed records are missing from the controllers' files.",
                "Disks were lost or restored, or not copied in full. These voters could elect a leader that lacks the records.",
                scene.holdAll(), Action.of(Type.CHECK, scene.voters(), "Look for a disk or a backup whose metadata log goes "
                    + "further, and repeat the audit with it.")).as(Urgency.ACT_NOW);
            default -> null;
        };
    }
}
