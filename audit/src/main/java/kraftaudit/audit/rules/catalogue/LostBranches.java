package kraftaudit.audit.rules.catalogue;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.PreferredSide;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.SplitSides;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.facts.voters.VoterChangeWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.SharedWords;
import kraftaudit.audit.remedy.members.SideChoice;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.controllers.LostRecords;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.rules.controllers.Shortfall;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.branch.MinorityLeader;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.Transition;

/** Assessments for findings about branches that the quorum lost, or that split from it. */
final class LostBranches {
    /** A node that was last seen longer than this before the end of the log can have been repaired since. */
    private static final long COPIED_TOGETHER_MS = 120_000;
    private static final String COPY_AGAIN = "If Kafka has run since you copied these files, copy the log directory again and "
        + "repeat the audit.";

    private LostBranches() {
    }

    private static Optional<Incident> incident(Analysis analysis, Branch branch, Incident.Type type) {
        return analysis.unplanned().stream().filter(incident -> incident.type() == type
            && incident.from().offset() >= branch.forkOffset().orElse(Long.MAX_VALUE)
            && branch.held().has(incident.from().offset(), incident.from().epoch())).findFirst();
    }

    /** Nothing if the branch changed nothing, as after most elections. */
    static List<Assessment> diverged(Analysis analysis, Branch branch) {
        if (SplitSides.of(analysis).forksWithinEpoch(branch)) {
            return List.of(ledTwice(analysis, branch));
        }
        boolean isOnlyRepair = analysis.cluster().series().current().stream()
            .anyMatch(copy -> branch.holders().contains(copy.id().name()) && RepairBatch.isOvertaken(analysis.cluster(), copy)
                && Traces.startOfRepairs(copy) <= branch.forkOffset().orElseThrow());
        if (isOnlyRepair) {
            return List.of(Assessment.of(Urgency.OVER, Shared.OVERTAKEN_REPAIR, "").as(Assessment.Role.DETAIL));
        }
        return incident(analysis, branch, Incident.Type.LOST_CHANGES).map(lost -> {
            // A lost change of the voters has a diagnosis of its own, which a count of one would only repeat.
            boolean single = lost.episodes().get(0).amount() == 1;
            return IncidentAssessments.of(analysis, lost).as(single ? Assessment.Role.DETAIL : Assessment.Role.PLAIN);
        }).stream().toList();
    }

    private static Assessment ledTwice(Analysis analysis, Branch branch) {
        Branch main = analysis.cluster().main().orElseThrow();
        Assessment told = Assessment.of(Urgency.ACT_NOW, Shared.SPLIT, "The metadata log has two histories, one on "
            + Copies.owners(analysis, main.holders().subList(0, 1)) + " and one on "
            + Copies.owners(analysis, branch.holders().subList(0, 1)) + ".")
            .because("From offset " + branch.forkOffset().orElseThrow() + " on, they hold different records in the same epoch.")
            .because("Each "
                + "history can have committed changes that the other lacks, and Kafka cannot tell them apart.");
        return choose(hold(told.noting(beganTwice(main, branch))), analysis, branch, "Choose the history to keep.");
    }

    /** A sentence if both branches begin with an election of the same controller. */
    private static List<String> beganTwice(Branch main, Branch other) {
        List<Event.LeaderChange> first = Stream.of(main, other).flatMap(side -> side.state().elections())
            .filter(election -> election.at().offset() == other.forkOffset().orElseThrow()).toList();
        return first.size() < 2 || first.get(0).leaderId() != first.get(1).leaderId() ? List.of()
            : List.of("Controller " + first.get(0).leaderId() + " began epoch " + first.get(0).at().epoch()
                + " twice, as it does after it is restored from an older backup than the other nodes.");
    }

    private static Assessment hold(Assessment told) {
        return told.as(Assessment.Role.CAUSE_OF_ALL).needs(Action.HOLD_ALL);
    }

    /**
     * Adds the topics that only one side has, and the recovery from the side that holds everything, or else from each.
     *
     * @param choice for sides that are equally good. The commands then come in the order main branch, other branch
     */
    private static Assessment choose(Assessment told, Analysis analysis, Branch other, String choice) {
        SplitSides split = SplitSides.of(analysis);
        Branch main = analysis.cluster().main().orElseThrow();
        Optional<SideChoice> open = SideChoice.ofBranches(analysis);
        String topics = open.map(sides -> " " + sides.sentence()).orElseGet(() ->
            Stream.of(split.only(main, other), split.only(other, main)).filter(one -> !one.names().isEmpty())
                .map(one -> " Only the history on " + Copies.owners(analysis, one.branch().holders()) + " has "
                    + Names.theTopics(one.names()) + ".").collect(Collectors.joining()));
        String ids = new Purpose.Recovery(QuorumSigns.atEnd(analysis).voters()).ids();
        Action recover = open.map(sides -> sides.recoveries(ids))
            .or(() -> split.kept(main, other).map(kept -> recovery(analysis, kept, kept.isMain() ? other : main)))
            .orElseGet(() -> Action.of(Action.Type.RECOVER_QUORUM, choice + " Neither has a topic with messages that the other "
                + "lacks, so use the first unless you need a change that it loses. These commands change nothing, and print a "
                + "plan that shows what you would lose.")
                .tool("recover", from(analysis, main) + " --voters " + ids + " --plan")
                .tool("recover", from(analysis, other) + " --voters " + ids + " --plan"));
        List<String> orphans = split.onNoSide();
        if (orphans.isEmpty()) {
            return told.saying(told.summary() + topics).needs(recover);
        }
        return told.saying(told.summary() + topics + " The brokers have messages of " + Names.theTopics(orphans)
            + ", which neither history has.").needs(Action.of(Action.Type.CHECK, "Keep the partition folders of "
            + Names.theTopics(orphans) + ", including those named *-stray. Look for a backup of __cluster_metadata-0 from before "
            + "the restore or the split, and repeat the audit with it. Without one, `kafka-dump-log.sh` can still read the "
            + "messages.")).needs(recover);
    }

    /** The recovery from the side that {@code --from} names, if some nodes still have the records that a restore undid. */
    static Optional<Action> chosen(Analysis analysis, Break restore) {
        return analysis.keptCopy().flatMap(_ -> Generations.lostTail(restore, analysis.cluster())).flatMap(tail -> {
            Branch main = analysis.cluster().main().orElseThrow();
            return SplitSides.of(analysis).kept(main, tail).map(kept -> recovery(analysis, kept, kept.isMain() ? tail : main));
        });
    }

    private static Action recovery(Analysis analysis, Branch kept, Branch opposite) {
        PreferredSide side = SplitSides.of(analysis).preferred(kept, opposite);
        String where = side.brokers().isEmpty() ? "on " + Copies.owners(analysis, kept.holders())
            : "that " + Names.nodes("broker", side.brokers()) + " followed";
        List<Integer> voters = QuorumSigns.atEnd(analysis).voters();
        String ids = new Purpose.Recovery(voters).ids();
        Action recover = Action.of(Action.Type.RECOVER_QUORUM, "Recover the quorum from the history "
            + (side.topics().isEmpty() ? where : "with " + Names.theTopics(side.topics()))
            + ". This command changes nothing, and prints the plan and what it loses. To keep the other history instead, use "
            + from(analysis, opposite) + ".").tool("recover", from(analysis, kept) + " --voters " + ids + " --plan");
        Optional<String> copy = Copies.best(analysis, kept).filter(any -> !voters.isEmpty());
        return copy.isPresent() ? recover.about(new Purpose.ChosenRecovery(ids, copy)) : recover;
    }

    private static String from(Analysis analysis, Branch side) {
        return "--from=" + Quote.shell(Copies.best(analysis, side).orElse("COPY"));
    }

    /** Finds the split that this branch belongs to, if the leader was elected after the two sides parted. */
    static Optional<Split> splitBy(CaptureHistory history, Branch branch, MinorityLeader leader) {
        return Split.all(history).stream().filter(split -> branch.isMain() || split.other().branch() == branch)
            .filter(split -> leader.at().event().at().offset() >= split.offset()).findFirst();
    }

    private static Optional<MinorityLeader> minorityLeader(Split split, Split.Side side) {
        return MinorityLeader.all(side.branch().state()).stream()
            .filter(leader -> leader.at().event().at().offset() >= split.offset()).findFirst();
    }

    private static Assessment twoQuorums(Split split, Split.Side weaker, RootCause cause) {
        Assessment assessment = Assessment.of(Urgency.ACT_NOW, cause, split.sentence()).as(Assessment.Role.CAUSE)
            .at(minorityLeader(split, weaker).map(leader -> leader.at().event().at().timestamp()).orElse(-1L))
            .because("Each side had a leader of its own, and they committed different records from offset " + split.offset()
                + " on.")
            .because(minorityLeader(split, weaker).map(LostBranches::howItWon).orElse("That takes two majorities: the "
                + "controllers had different lists of voters, or one of them came back with an empty or older disk."));
        for (Split.Side side : List.of(split.other(), split.main())) {
            if (!side.brokers().isEmpty()) {
                assessment = assessment.because("The side of " + side.name() + " was followed by "
                    + Names.nodes("broker", side.brokers()) + ".");
            }
        }
        return assessment;
    }

    /** The side that never had a majority is the one to stop. Without such a side it is the one that is behind. */
    static Assessment split(Analysis analysis, Split split) {
        Branch branch = split.other().branch();
        Optional<Assessment> leftover = Leftovers.of(analysis);
        if (leftover.isPresent()) {
            return leftover.get();
        }
        Optional<Break> succession = Split.succession(analysis);
        if (succession.isPresent()) {
            return afterBreak(succession.get(), analysis, split);
        }
        if (SplitSides.of(analysis).forksWithinEpoch(branch)) {
            return ledTwice(analysis, branch);
        }
        Split.Side weaker = minorityLeader(split, split.main()).isPresent() ? split.main() : split.other();
        List<Integer> controllers = Stream.of(split.main(), split.other()).flatMap(side -> side.controllers().stream()).toList();
        RootCause cause = incident(analysis, branch, Incident.Type.SPLIT).map(RootCause::of).orElse(Shared.SPLIT);
        Assessment assessment = twoQuorums(split, weaker, cause).about(controllers);
        Split.Side stronger = weaker == split.main() ? split.other() : split.main();
        // While the choice is open, the larger side keeps running.
        Split.Side odd = SideChoice.ofBranches(analysis).isPresent()
            && stronger.controllers().size() < weaker.controllers().size() ? stronger : weaker;
        List<Integer> toStop = odd.controllers().stream().filter(id -> !hasLeft(odd, id, analysis.cluster())).toList();
        boolean mayBeRestore = minorityLeader(split, weaker).isEmpty() && endsBeforeSplit(weaker, analysis);
        if (!toStop.isEmpty() && !mayBeRestore) {
            assessment = assessment.needs(Action.of(Action.Type.STOP, toStop, "Stop Kafka now. If the two sides "
                + "reconnect, one of them discards its records or crashes."));
        }
        assessment = assessment.needs(Action.HOLD_ALL).needs(Action.of(Action.Type.CHECK, controllers, COPY_AGAIN))
            .needs(Action.COMPARE_SIDES);
        return choose(assessment, analysis, branch, "Choose one side. To keep the metadata of " + split.main().name()
            + ", use the first command. To keep the metadata of " + split.other().name() + ", use the second.");
    }

    /** Whether all files of a side are from before the other one began, so that its nodes can have joined that one since. */
    private static boolean endsBeforeSplit(Split.Side side, Analysis analysis) {
        long began = analysis.lineage().breaks().stream().filter(event -> !event.during().hasEnd()).mapToLong(Break::time).min()
            .orElse(-1);
        return side.controllers().stream().noneMatch(node -> isSeenAfter(began, node, analysis))
            && analysis.cluster().named(side.branch().holders())
                .allMatch(copy -> CopyDates.lastWritten(copy).orElse(began) < began);
    }

    /** Whether only earlier copies show a node on a side, and its current ones have another log. */
    private static boolean hasLeft(Split.Side side, int node, CaptureHistory cluster) {
        List<String> current = cluster.series().of(node).stream().map(copy -> copy.id().name())
            .filter(cluster.series()::isCurrent).toList();
        return !current.isEmpty() && Collections.disjoint(current, side.branch().copies());
    }

    /** A node with a higher epoch ignores the restored quorum, and keeps its log only until that quorum reaches its epoch. */
    private static Assessment afterBreak(Break event, Analysis analysis, Split split) {
        Assessment told = BreakFindings.about(event, Urgency.ACT_NOW).because(UndoneChanges.sentences(event, analysis))
            .because(BreakFindings.stillHeld(event));
        Branch earlier = split.other().branch();
        boolean isAhead = split.main().branch().held().lastEpoch().orElse(0) < earlier.held().lastEpoch().orElse(0);
        long recently = Math.max(event.time(), analysis.last().timestamp() - COPIED_TOGETHER_MS);
        if (event.holders().stream().noneMatch(node -> isSeenAfter(recently, node, analysis))) {
            told = told.needs(Action.of(Action.Type.CHECK, event.holders(), COPY_AGAIN));
        } else if (isAhead && analysis.lineage().doubt().isEmpty()) {
            boolean isOpen = SideChoice.ofBranches(analysis).isPresent();
            told = told.needs(Action.of(Action.Type.STOP, isOpen ? event.holders() : split.main().controllers(), "Stop Kafka "
                + "now. Once " + (isOpen ? "the" : "this") + " quorum reaches the epoch of the earlier log, a node that has that "
                + "log discards its records or crashes."));
        }
        return choose(hold(told.needs(Action.COMPARE_SIDES)),
            analysis, earlier, "Choose the history to keep. The first command goes on with the later log, and the second "
                + "goes back to the earlier one.");
    }

    private static boolean isSeenAfter(long time, int node, Analysis analysis) {
        return analysis.replicas().states().signs(node).filter(copy -> copy.lastNote() > time).isPresent()
            || analysis.textLogs().ofNode(node).stream().anyMatch(log -> log.last().utc().orElse(time) > time);
    }

    private static String howItWon(MinorityLeader leader) {
        return "Controller " + ((Event.LeaderChange) leader.at().event()).leaderId() + " became leader with the votes of only "
            + leader.granted() + " of the " + leader.inForce().value().orElseThrow().ids().size() + " voters. "
            + SharedWords.MISSED_VOTERS;
    }

    /** It is over once the voters have changed again. */
    static Assessment voterChange(Analysis analysis, Branch branch, Transition change) {
        CaptureHistory history = analysis.cluster();
        boolean open = QuorumChanges.of(analysis.quorum()).lastRecord().map(Transition::appended)
            .equals(Optional.of(change.appended()));
        RootCause cause = incident(analysis, branch, Incident.Type.LOST_CHANGES).map(RootCause::of)
            .orElse(RootCause.own(LostBranches.class, change));
        Optional<Shortfall> shortfall = LostRecords.of(analysis).shortfalls().stream()
            .filter(one -> one.change().offset().equals(OptionalLong.of(change.offset()))
                && one.change().epoch().equals(OptionalInt.of(change.appended().epoch()))).findFirst();
        String summary = shortfall.flatMap(MajorityWords::neverReached).map(reason -> VoterChangeWords.lostBecause(change,
            reason))
            .orElseGet(() -> VoterChangeWords.lost(history, change));
        Assessment assessment = explained(Assessment.of(open ? Urgency.LOST : Urgency.OVER, cause, summary), analysis, shortfall)
            .as(Assessment.Role.CAUSE).at(change.appended().timestamp())
            .because("The files of " + Copies.owners(analysis, change.holders())
                + " still contain the lost change, so do not use those files to recover the quorum. A node discards the lost "
                + "change when it rejoins the quorum.");
        return !open ? assessment : assessment.needs(MemberAdvice.repeat(analysis, change.onlyAdded(), change.onlyRemoved()));
    }

    /** Adds why a voter change was lost, and where to look for what the files do not show. */
    static Assessment explained(Assessment lost, Analysis analysis, Optional<Shortfall> shortfall) {
        MajorityWords words = new MajorityWords(analysis);
        Assessment explained = lost.because(shortfall.map(words::why).orElse(List.of()));
        return shortfall.flatMap(Shortfall::tail).map(tail -> explained.about(tail.bothSides()).needs(words.steps(tail)))
            .orElse(explained);
    }

    /** An observer that is down would give up what no voter has as soon as it starts. Empty for one that may be running. */
    static List<Assessment> observerAhead(Analysis analysis, Recovery.Ranked observer) {
        int id = analysis.cluster().copy(observer.copy()).orElseThrow().id().nodeId().orElse(-1);
        if (id < 0 || !analysis.replicas().liveness(id).isKnownDown()) {
            return List.of();
        }
        return List.of(Assessment.of(Urgency.ACT_NOW, RuleId.R07.rootCause(), "Do not start "
            + Nodes.of(analysis).name(List.of(id))
                + " yet: a start can discard metadata that no controller has.").about(List.of(id))
            .because("Its metadata log goes further than that of every controller, to offset " + observer.endOffset()
                + " in epoch " + observer.lastEpoch() + ". Either a "
                + "controller was restored from an older disk, or the controllers' files were copied much earlier.")
            .needs(Action.of(Action.Type.HOLD, List.of(id), "Leave Kafka stopped until you have repeated the audit with fresh "
                + "files from the controllers. If the controllers are still behind, keep them stopped too, and plan a recovery "
                + "from " + Nodes.of(analysis).name(List.of(id)) + " with `kraft-audit recover --plan`.")));
    }
}
