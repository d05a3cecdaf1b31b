package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.SideMessages;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.copies.SplitSides;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.SideRow;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.plan.members.Concern;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;

/**
 * Sides that each have messages which another one lacks. The files cannot say which messages matter, so no side is the default,
 * and no plan gives one up until {@code --from} names a copy of the side to keep.
 *
 * @param areBranches whether they are branches of one log, and not logs that began separately
 */
public record SideChoice(List<SideTopics> sides, boolean areBranches) {
    private static final Action HOLD = Action.of(Action.Type.HOLD, "Until you have chosen, do not start, restart or format any "
        + "node, and keep the files that you copied.");

    /** Empty if one side holds everything, or if the operator has chosen. */
    public static Optional<SideChoice> open(Analysis analysis) {
        return ofHistories(analysis).or(() -> ofBranches(analysis));
    }

    /** The same, only between logs that began separately. */
    public static Optional<SideChoice> ofHistories(Analysis analysis) {
        List<Analysis> all = Rivals.of(analysis).histories();
        if (all.size() == 1 || all.stream().anyMatch(Analysis::isChosen)) {
            return Optional.empty();
        }
        return among(all.stream().filter(SideTopics::mayHaveMessages).map(SideTopics::of)
            .sorted(Comparator.comparingLong(SideChoice::began)).toList(), false);
    }

    /** The same, only between the branches of one log. */
    public static Optional<SideChoice> ofBranches(Analysis analysis) {
        return among(SplitSides.of(analysis).toChooseFrom(), true);
    }

    private static Optional<SideChoice> among(List<SideTopics> sides, boolean areBranches) {
        return sides.size() < 2 ? Optional.empty() : Optional.of(new SideChoice(sides, areBranches));
    }

    /** The sentence for the headline. */
    public String sentence() {
        return "Each side " + (sides.stream().anyMatch(side -> side.messages().tails().isEmpty()) ? "may have" : "has")
            + " messages that " + (sides.size() == 2 ? "the other" : "another") + " lacks, so no side is the default.";
    }

    /** Why a command prints no plan, as a clause. */
    public String refusal() {
        return "the copies have " + sides.size() + " sides with their own messages, and a plan can keep only one; choose "
            + sides.stream().map(side -> from(side) + " for " + nodes(side) + " (" + holdings(side) + ")")
                .collect(Collectors.joining(", or "));
    }

    /** The diagnosis of logs that began separately under one cluster id. */
    public Assessment ofOneClusterId(RootCause cause) {
        List<Integer> all = sides.stream().flatMap(side -> ids(side).stream()).distinct().sorted().toList();
        return offeredBy(Assessment.of(Urgency.ACT_NOW, cause, "Choose the side to keep: there are " + sides.size()
            + " different metadata logs with this cluster id.").about(all));
    }

    /** The diagnosis for a quorum whose members are on several sides. */
    public Assessment ofMembers(Members members) {
        Concern concern = members.concerns().stream().filter(one -> one.type() == Concern.Type.FOREIGN).findFirst()
            .orElse(members.concerns().getFirst());
        ConcernWords.Told told = new ConcernWords(members).of(concern);
        Blame blame = new Blame(told.cause(), concern.nodes());
        if (sides.stream().noneMatch(side -> Rivals.haveOtherIds(side.history(), members.analysis()))) {
            return ofOneClusterId(RootCause.Shared.MEMBERS).blaming(blame)
                .because(new ConcernWords(members).howItBegan(members.concerned(Concern.Type.FOREIGN)))
                .because("Kafka cannot tell the logs apart.");
        }
        return offeredBy(Assessment.of(told.urgency(), RootCause.Shared.MEMBERS, IncidentWords.sentence(told.what()))
            .about(concern.nodes()).blaming(blame).because(told.why()));
    }

    /**
     * The diagnosis if the plan for the kept side would have to change nodes that were not copied. It asks for their files before
     * it stops anything that works.
     */
    public static Optional<Assessment> lackingCopies(Members members) {
        List<Integer> missing = members.rivals().uncopiedStrays();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String nodes = Names.nodes("node", missing);
        return Optional.of(Assessment.of(Urgency.ACT_NOW, RootCause.Shared.MEMBERS, "Copy " + nodes + " first: there are "
                + members.rivals().histories().size() + " different metadata logs, and " + nodes + " last had one that the plan "
                + "would give up.").as(Assessment.Role.CAUSE_OF_ALL).about(missing)
            .because("The plan has to move that log aside on every node that has it. Only its files show what else it holds.")
            .needs(stops(members.rivals())).needs(Action.of(Action.Type.HOLD, "Until you have repeated the audit with those "
                + "files, do not start, restart or format any node."))
            .needs(Action.collect(missing)).needs(Action.of(Action.Type.CHECK, missing, "If the disk is gone for good, replace "
                + "it, and run `kraft-audit collect` on the empty directory.")));
    }

    /** Adds steps that keep all sides safe, and then offer a plan for each. */
    private Assessment offeredBy(Assessment told) {
        Rivals rivals = Rivals.of(sides.getFirst().history());
        Action choose = step(Action.Type.CHECK, side -> rivals.hasMajority(side.history()));
        for (SideTopics side : sides) {
            choose = choose.tool("plan", from(side));
        }
        return told.saying(told.summary() + " " + sentence()).as(Assessment.Role.CAUSE_OF_ALL).needs(stops(rivals)).needs(HOLD)
            .needs(choose);
    }

    /** The step that offers the recovery of each branch, to these voters. */
    public Action recoveries(String voters) {
        Action choose = step(Action.Type.RECOVER_QUORUM, _ -> false);
        for (SideTopics side : sides) {
            choose = choose.tool("recover", from(side) + " --voters " + voters + " --plan");
        }
        return choose;
    }

    private Action step(Action.Type type, Predicate<SideTopics> hasMajority) {
        String each = sides.stream().map(side -> nodes(side) + " (" + holdings(side)
            + (hasMajority.test(side) ? "; this quorum still has its majority)" : ")")).collect(Collectors.joining(", or "));
        return Action.of(type, "Keep either " + each + ". These commands change nothing, and print the whole plan for each "
            + "side, in that order.").about(new Purpose.Choice(sides.stream().map(this::row).toList()));
    }

    /** Logs with one cluster id overwrite each other. To keep them apart, it is enough to stop the nodes without a majority. */
    private static List<Action> stops(Rivals rivals) {
        List<Analysis> all = rivals.histories();
        List<Integer> working = all.stream().filter(rivals::hasMajority).flatMap(one -> Rivals.ids(one).stream()).toList();
        List<Integer> down = new ArrayList<>();
        List<Integer> running = new ArrayList<>();
        for (Analysis odd : all) {
            if (all.stream().anyMatch(other -> other != odd && !Rivals.haveOtherIds(other, odd))) {
                List<Integer> nodes = Ids.minus(Rivals.ids(odd), working);
                down.addAll(Ids.those(nodes, id -> isDown(odd, id)));
                running.addAll(rivals.mayHaveMajority(odd) ? List.of() : Ids.minus(nodes, down));
            }
        }
        String why = ", and make sure that nothing restarts it, because one metadata log can overwrite the other.";
        return Stream.of(Action.of(Action.Type.STOP, running, "Stop Kafka now" + why + (running.size() > 1 ? " Begin with "
                + "any brokers." : "") + " Then take new copies, and use those."),
            Action.of(Action.Type.HOLD, down, "Keep Kafka stopped" + why))
            .filter(action -> !action.nodes().isEmpty()).toList();
    }

    private static boolean isDown(Analysis history, int node) {
        return Members.of(history).quorum().flatMap(quorum -> quorum.find(node))
            .map(member -> member.process() == Member.Process.DOWN).orElse(Nodes.of(history).liveness(node).isKnownDown());
    }

    /** The option that keeps a side. */
    private String from(SideTopics side) {
        Optional<String> copy = areBranches ? Copies.best(side.history(), side.branch())
            : Recovering.recovery(side.history(), Set.of()).recommended();
        return "--from=" + Quote.shell(copy.orElse("COPY"));
    }

    /** A node with copies on several sides goes by the names of those. */
    private String nodes(SideTopics side) {
        List<Integer> all = sides.stream().flatMap(one -> ids(one).stream()).toList();
        return ids(side).isEmpty() || Set.copyOf(all).size() < all.size() ? English.and(side.branch().holders())
            : Names.nodes("node", ids(side));
    }

    private List<Integer> ids(SideTopics side) {
        Stream<Integer> ids = areBranches ? copies(side).flatMap(copy -> copy.id().nodeId().stream().boxed())
            : Rivals.ids(side.history()).stream();
        return ids.filter(id -> id >= 0).distinct().sorted().toList();
    }

    private static String holdings(SideTopics side) {
        SideMessages messages = side.messages();
        return messages.tails().isEmpty() ? Names.theTopics(messages.topics())
            : atLeast(messages) + Names.count(messages.count(), "message") + " in " + Names.some(messages.topics().stream());
    }

    private static String atLeast(SideMessages messages) {
        return messages.unseen().isEmpty() ? "" : "at least ";
    }

    private SideRow row(SideTopics side) {
        SideMessages messages = side.messages();
        boolean isUnknown = messages.tails().isEmpty() && messages.mayExist();
        return new SideRow(nodes(side), isUnknown ? "not copied" : atLeast(messages) + Names.number(messages.count()),
            isUnknown ? "" : Names.bytes(messages.bytes()), age(side), Names.some(messages.topics().stream()));
    }

    private String age(SideTopics side) {
        long end = sides.stream().flatMap(SideChoice::epochs).mapToLong(EpochSpan::lastTimestamp).max().orElse(-1);
        return began(side) < 0 || end < began(side) ? "unknown"
            : (side.branch().held().startOffset() > 0 ? "over " : "") + Times.lasted(end - began(side));
    }

    /** The time of its oldest copied record. */
    private static long began(SideTopics side) {
        return epochs(side).mapToLong(EpochSpan::firstTimestamp).filter(Times::isTime).min().orElse(-1);
    }

    private static Stream<EpochSpan> epochs(SideTopics side) {
        return copies(side).flatMap(copy -> copy.epochs().stream());
    }

    private static Stream<CopyHistory> copies(SideTopics side) {
        return side.history().cluster().named(side.branch().holders());
    }
}
