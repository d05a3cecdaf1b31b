package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.SharedWords;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.audit.verdict.table.ClusterIdSentences;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;

/** What it means for an operator that a rule about the quorum or the cluster id is broken: what happened, why, and what to do. */
final class QuorumFaults {
    private static final String CHECK_FAILS = "The cluster id check fails: ";
    private static final String VOTER_WITHOUT_ID = "The versions of KIP-1262 differ about a voter without the id. In one, it "
        + "does not start. In another, it may lead and write the record.";
    private static final String NOT_KAFKA = "Kafka does not write such a record by itself.";

    private QuorumFaults() {
    }

    /** @param why only what follows from the finding itself; often empty */
    private record Fault(Urgency urgency, String what, String why, List<Action> steps) {
        Fault(String what, String why, Action... steps) {
            this(Urgency.AT_RISK, what, why, List.of(steps));
        }

        /** The causes that the files cannot tell apart are on the page of the rule. */
        List<String> reasons(Scene scene) {
            return Stream.of(why.strip(), scene.evidence(), scene.possibleCauses()).filter(text -> !text.isEmpty()).toList();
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
            return finding.is(RuleId.R07) ? Optional.of(observerIsAhead(scene)) : Optional.empty();
        }
        if (Corrections.isOutlived(scene)) {
            Fault fault = ofElections(scene);
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.key()), fault.what())
                .about(scene.concerned()).at(finding.where().timestamp().orElse(-1))
                .because("All copied voters now follow one leader.").because(fault.reasons(scene))
                .needs(finding.is(RuleId.V22) ? fault.steps() : List.of()));
        }
        if (Corrections.isSupersededCheckpoint(scene)) {
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.key()), "An earlier "
                + "checkpoint of " + scene.nodeName() + " disagrees with the log about the voters or kraft.version.")
                .about(scene.concerned()).because("Kafka loads only the newest checkpoint, which has the right voters.")
                .because(scene.evidence()));
        }
        if (Corrections.isReplacedByRecovery(scene)) {
            return Optional.of(Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.key()), "A recovery has "
                + "replaced the voters of the last election.").about(scene.concerned())
                .because("Its PLAN.md says which nodes to start.").because(scene.evidence()));
        }
        OptionalLong corrected = Corrections.offset(scene);
        if (corrected.isPresent()) {
            return Optional.of(over(scene, corrected.getAsLong()));
        }
        return Optional.ofNullable(ofElections(scene))
            .map(fault -> Assessment.of(fault.urgency(), finding.key().rootCause(), fault.what())
            .about(scene.concerned()).at(finding.where().timestamp().orElse(-1)).because(fault.reasons(scene))
            .needs(fault.steps().stream().filter(step -> first || step.commands().isEmpty()).toList()));
    }

    /** A build that wrote the cluster id late will do so again, while a corrected address needs nothing more. */
    private static Assessment over(Scene scene, long corrected) {
        Finding finding = scene.finding();
        boolean ofClusterId = finding.is(RuleId.M10);
        String summary = ofClusterId ? ofClusterId(scene).what()
            : ofElections(scene).what() + " That is corrected in the last list, at offset " + corrected + ".";
        Assessment over = Assessment.of(Urgency.OVER, RootCause.own(Corrections.class, finding.key()), summary)
            .about(scene.concerned()).at(finding.where().timestamp().orElse(-1)).because(scene.evidence());
        return ofClusterId ? over.because(proviso(scene)).needs(ofClusterId(scene).steps()) : over;
    }

    private static Assessment observerIsAhead(Scene scene) {
        Finding finding = scene.finding();
        return Assessment.of(Urgency.UNCERTAIN, finding.key().rootCause(), "The metadata log of " + scene.nodeName()
            + " goes much further than those of the controllers.").about(scene.node()).as(Assessment.Role.DETAIL)
            .because("Either the controllers' files were copied much earlier, or the controllers have lost metadata.")
            .because(scene.evidence())
            .needs(Action.of(Type.CHECK, scene.voters(), "Copy the log directory again, and repeat the audit. If the controllers "
                + "are down, keep them stopped until then."));
    }

    /** Each table passes a rule that it does not have to the next; the last one answers null. */
    private static Fault ofElections(Scene scene) {
        return switch (scene.rule()) {
            case E01 -> new Fault(Urgency.AT_RISK, "The leader epochs in the metadata log of " + scene.nodeName()
                    + " are out of order.", "",
                scene.holdUntilRefetched("Do not start the node, because it would vote with this log."));
            case E02 -> new Fault("The quorum may have split: " + scene.concernedName()
                + " were both leader of the same epoch.",
                "That is only possible if a voter voted twice.",
                Action.HOLD_ALL, scene.compare(Type.CHECK)).as(Urgency.ACT_NOW);
            case E03 -> new Fault("The metadata log of " + scene.nodeName() + " does not record an election properly.",
                "Every leader begins its epoch with exactly one LeaderChange record.", scene.compare(Type.FOLLOW_UP),
                scene.dump());
            case E04 -> new Fault("The quorum-state file of " + scene.nodeName() + " is older than its log, so the node may "
                + "have forgotten a vote.", "",
                Action.of(Type.CHECK, scene.node(), "Look for a newer quorum-state file. Without it, the node can vote twice in "
                    + "one election.").about(Purpose.Simple.QUORUM_STATE));
            case E05 -> new Fault("The leader-epoch-checkpoint file of " + scene.nodeName()
                + " disagrees with its metadata log.", "",
                Action.of(Type.FOLLOW_UP, scene.node(), "Copy the log directory again and repeat the audit. If the difference "
                    + "remains, find out which of the two files was changed."));
            case E06 -> new Fault("The log shows " + scene.leaderName() + " as a leader, although it was not a voter.",
                NOT_KAFKA, scene.compare(Type.FOLLOW_UP), scene.dump());
            case E07 -> new Fault("The votes with which " + scene.leaderName() + " became leader do not add up.", NOT_KAFKA,
                scene.compare(Type.FOLLOW_UP), scene.dump());
            case E08 -> new Fault("The election record that " + scene.leaderName() + " wrote lists the wrong voters.",
                "Controllers with different lists can elect two leaders.",
                Action.of(Type.FOLLOW_UP, scene.voters(), "If controller.quorum.voters is set, check that it is the same on all "
                    + "of them."), scene.compare(Type.FOLLOW_UP));
            case E12 -> new Fault("The quorum can split: " + scene.leaderName() + " became leader without a majority of the "
                + "votes.", SharedWords.MISSED_VOTERS,
                scene.onConcerned(Type.STOP, "Stop Kafka now, before the other voters come back."), Action.HOLD_ALL,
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
                + scene.concernedName() + " twice.", "",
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
            case V09 -> new Fault("kraft.version is set to a lower or unknown level " + scene.place() + ".", "",
                Action.of(Type.FOLLOW_UP, scene.voters(), "Check which release of Kafka runs. If it is newer than this tool, "
                    + "repeat the audit with a newer kraft-audit."), scene.dump());
            case V11 -> new Fault("The list of voters " + scene.place() + " has no address at which the others can reach "
                + scene.concernedName() + ".", "",
                scene.askPlanner());
            case V12 -> new Fault("The list of voters " + scene.place() + " gives " + scene.concernedName()
                + " an address that nobody can connect to.",
                "It has a wildcard host or port 0.",
                scene.askPlanner());
            case V13 -> new Fault("The list of voters " + scene.place() + " gives " + scene.concernedName()
                + " the same address.", "",
                scene.askPlanner());
            case V14 -> new Fault("According to the list of voters " + scene.place() + ", " + scene.concernedName()
                + " does not support the kraft.version in force.",
                "It still counts in every majority.", scene.onConcerned(Type.FOLLOW_UP,
                    "Install the release of Kafka that the other voters run."));
            case V15 -> new Fault(Urgency.AT_RISK, "The list of voters " + scene.place() + " has a negative node id.", NOT_KAFKA,
                scene.holdUntilRefetched("Do not start the node from these files."));
            case V20 -> new Fault("A feature level that is in force is not supported by " + scene.concernedName() + ".", "",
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
                + "time.", "", review);
            case V05 -> new Fault("The voters were replaced in one step " + scene.place() + ", so committed records can have "
                + "been lost.", "A majority of the new voters need not include anyone who had the records of the old majority.",
                review, scene.compare(Type.FOLLOW_UP));
            case V16 -> new Fault("The voters were changed " + scene.place() + ", although nothing shows that the previous "
                + "change was committed.",
                "The second change can undo the first.", review);
            case V17 -> new Fault("The log shows " + scene.leaderName() + " changing other voters as soon as it became leader.",
                NOT_KAFKA, review, scene.dump());
            case V22 -> new Fault("Someone set the voters by editing the log directly, " + scene.place() + ".",
                "That is how a quorum is recovered after it has lost its majority. Such a recovery keeps one node's log, and "
                    + "loses any records that were missing from it.", Action.of(Type.FOLLOW_UP, "Someone changed the voters by "
                    + "editing the metadata log on " + scene.votersName() + ". Find out who. If you did it with `kraft-audit "
                    + "recover`, keep that command's manifest.json as evidence."));
            case C03 -> new Fault(Urgency.AT_RISK, "A checkpoint of " + scene.nodeName()
                    + " disagrees with the log about the voters or "
                + "kraft.version.", "", scene.holdUntilRefetched("Do not start the node from this checkpoint."));
            case C04 -> new Fault(Urgency.AT_RISK, "A checkpoint of " + scene.nodeName()
                    + " disagrees with the log about a feature level.", "",
                scene.holdUntilRefetched("Do not start the node from this checkpoint."));
            case C05 -> new Fault("The name of a checkpoint of " + scene.nodeName() + " has another epoch than the log.", "",
                scene.compare(Type.FOLLOW_UP));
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
                "", release);
            case M04 -> new Fault("A record " + scene.place() + " does not fit the metadata.version that was in force.", "",
                release, scene.dump());
            case M05 -> new Fault("A feature has a level that the other levels do not allow, " + scene.place() + ".", "",
                Action.of(Type.FOLLOW_UP, "Connect `kafka-features.sh` to " + scene.votersName() + ", and lower that feature or "
                    + "raise metadata.version."));
            case M06 -> new Fault("The record " + scene.place() + " does not match the registration of "
                + Names.nodes("broker", scene.concerned()) + ", and nodes can stop at it.",
                "The disk is not at fault, because the checksum is correct.", scene.compare(Type.FOLLOW_UP), scene.dump());
            case M07 -> new Fault("The same producer ids were handed out twice, the second time to "
                + Names.nodes("broker", scene.concerned()) + ".",
                "Brokers can take one producer's messages for duplicates of another's.",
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

    private static Fault ofProblem(Scene scene, ClusterIdProblem problem) {
        String step = ClusterIdSentences.step(problem).text();
        String sentence = ClusterIdSentences.sentence(problem);
        if (problem.kind() == ClusterIdProblem.Kind.NOT_COMPARED) {
            return new Fault(sentence, VOTER_WITHOUT_ID, Action.of(Type.FOLLOW_UP, scene.node(), step));
        }
        return new Fault(sentence, String.join(" ", proviso(scene)),
            problem.kind() == ClusterIdProblem.Kind.OTHER_ON_NODE ? scene.hold(step) : Action.of(Type.FOLLOW_UP, step));
    }

    /** A finding that no high watermark shows, such as one about a lost record, is worded by its rule. */
    private static Fault ofClusterId(Scene scene) {
        Optional<ClusterIdProblem> problem = scene.cluster()
            .flatMap(report -> ClusterIdSentences.problemOf(scene.finding(), report));
        if (problem.isPresent()) {
            return ofProblem(scene, problem.get());
        }
        Action build = checkBuild(scene);
        Action keepId = Action.of(Type.FOLLOW_UP, "Keep cluster.id in the meta.properties of " + scene.votersName() + ". "
            + "Without the cluster id record, a node cannot learn the id from the quorum, so a new one has to be given it.");
        return switch (scene.rule()) {
            case M10 -> checkFails(scene, "the metadata log has no cluster id record, but its metadata.version requires one.",
                "", build,
                    keepId);
            case M11 -> checkFails(scene, "metadata.version was raised " + scene.place() + " without a new cluster id record.",
                "", build,
                keepId);
            case M12 -> checkFails(scene, "a second, different cluster id is recorded " + scene.place() + ".", "",
                Action.of(Type.FOLLOW_UP, scene.voters(), "Compare cluster.id in meta.properties with the id that the brokers "
                    + "use."));
            case M13 -> checkFails(scene, "the cluster id was recorded " + scene.place() + ", before metadata.version allowed "
                + "it.", "", build);
            case M14 -> checkFails(scene, scene.concernedName() + " and the metadata log have different cluster ids.", "",
                scene.hold("Do not start the node until you know which cluster its directory belongs to. If it belongs to this "
                    + "cluster and has no record and no partition, back up meta.properties and correct cluster.id there. "
                    + "Otherwise do not edit that file: move the log directories aside, and format the node."));
            case M15 -> new Fault("The meta.properties of " + scene.nodeName() + ", which is a voter, has no cluster.id.",
                VOTER_WITHOUT_ID,
                Action.of(Type.FOLLOW_UP, scene.node(), "Back up meta.properties, and add the line "
                    + "cluster.id= with the id that the metadata log has recorded. Do not format the directory.")
                    .tool("state", "--kind cluster"));
            case I05 -> scene.cluster().filter(report -> report.cluster().recordsClusterId()).isEmpty() ? null
                : new Fault("The files of " + scene.nodeName() + " do not include meta.properties.", "",
                    Action.of(Type.FOLLOW_UP, "Copy meta.properties too. If the node has lost it, restore it from a backup."));
            case M16 -> new Fault("The nodes have different cluster ids, so they refuse each other.",
                "The id of " + scene.nodeName() + " differs from that of other nodes.",
                Action.of(Type.FOLLOW_UP, "Find out which cluster id the clients and brokers use, and whether " + scene.nodeName()
                    + " has it."), scene.askPlanner());
            case M17 -> checkFails(scene, "a checkpoint of " + scene.nodeName()
                + " does not have exactly one cluster id record.", "", build,
                keepId);
            default -> ofCopies(scene);
        };
    }

    private static Fault ofCopies(Scene scene) {
        return switch (scene.rule()) {
            case I07 -> new Fault("The disk of " + scene.nodeName() + " has the same directory id as that of another node.", "",
                scene.askPlanner());
            case R03 -> new Fault("Two unrelated metadata logs have the same cluster id.", "",
                Action.of(Type.HOLD, "Do not start any node, and do not restart any broker: a new quorum overwrites the old "
                    + "metadata on the "
                    + "brokers."), Action.of(Type.CHECK, "Find out which log belongs to the cluster. If any of "
                    + scene.votersName() + " were formatted again, stop them and recover from a copy of the old log.")
                    .tool("compare", ""));
            case R04 -> new Fault("Two different disks claim to be " + scene.nodeName() + ".", "",
                Action.of(Type.FOLLOW_UP, scene.node(), "If two machines run with this id, add the server.properties of both "
                    + "to the audit. Otherwise leave the old disk out of the audit.").tool("voters", "--details"));
            case R05 -> new Fault("The metadata log of " + scene.nodeName() + " has other records than another copy, in the "
                + "same epoch.", "",
                Action.HOLD_ALL, scene.compare(Type.CHECK)).as(Urgency.ACT_NOW);
            case R06 -> new Fault("Committed metadata was lost: a later leader went on without it, and " + scene.nodeName()
                + " followed.", "", Action.HOLD_ALL,
                Action.of(Type.CHECK, "See which records " + scene.nodeName() + " lacks. Then either recover from the copy that "
                    + "has them, or make those changes again.").tool("compare", "")).as(Urgency.LOST);
            case R07 -> new Fault("The controllers have lost metadata that " + scene.nodeName() + " still has.", "",
                keepVotersDown(scene), Action.of(Type.CHECK, "See how much only " + scene.nodeName() + " has, and which part of "
                    + "it is proven.").tool("compare", "")).as(Urgency.ACT_NOW);
            case R08 -> new Fault("Committed records are missing from the controllers' files.",
                "These voters could elect a leader that lacks the records.",
                Action.HOLD_ALL, Action.of(Type.CHECK, scene.voters(), "Look for a disk or a backup whose metadata log goes "
                    + "further, and repeat the audit with it.")).as(Urgency.ACT_NOW);
            default -> null;
        };
    }

    /** Voters that were stopped can only be running if these copies are out of date. */
    private static Action keepVotersDown(Scene scene) {
        String danger = "If they elect a leader, the brokers discard their own metadata.";
        if (scene.cluster().filter(report -> report.cluster().options().stopped()).isEmpty()) {
            return Action.of(Type.STOP, "Stop " + scene.votersName() + " now. " + danger);
        }
        return Action.of(Type.HOLD, "Do not start " + scene.votersName() + ". " + danger
            + " If Kafka has run there since you copied these files, copy them again and repeat the audit.");
    }
}
