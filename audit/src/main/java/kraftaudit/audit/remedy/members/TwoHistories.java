package kraftaudit.audit.remedy.members;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.copies.SideTopics;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Quorum;

/**
 * Controllers that were formatted again have begun another log with the old cluster id. Either log overwrites the other on every
 * node that follows its quorum.
 */
public record TwoHistories(Analysis old, Analysis anew) {
    /**
     * The diagnosis, with the recovery of the log that a plan keeps.
     *
     * @param controllers those to stop, which become the voters
     * @param oldCopy     the best copy of the old log
     */
    public Assessment assess(String summary, List<Integer> controllers, String oldCopy) {
        return withoutRecovery().orElseGet(() -> assess(summary, controllers, oldCopy,
            controllers.stream().distinct().sorted().map(String::valueOf).collect(Collectors.joining(","))));
    }

    /** The diagnosis if the operator has to choose, or if the new quorum goes on and the plan for its members does the rest. */
    public Optional<Assessment> withoutRecovery() {
        if (Rivals.of(old).kept().cluster() == anew.cluster() && !Members.of(anew).concerns().isEmpty()) {
            return Optional.of(Assessment.of(Urgency.AT_RISK, RootCause.Shared.MEMBER_SYMPTOM,
                "The controllers were formatted again, and began a new metadata log.").as(Assessment.Role.DETAIL));
        }
        return SideChoice.ofHistories(old).map(choice -> choice.ofOneClusterId(RootCause.own(TwoHistories.class))
            .because("The controllers were formatted again with the same cluster id, so Kafka cannot tell the logs apart. As "
                + "the new log grows, it replaces the old metadata on the other nodes."));
    }

    /** The diagnosis if the new log has passed the old one, which only observers have. Empty if no side has to be chosen. */
    public static Optional<Assessment> ofOvertaken(Analysis analysis) {
        return SecondLogs.family(analysis).flatMap(old -> SecondLogs.family(old)
                .filter(anew -> Rivals.hasReformatted(anew, old) && Reformatted.of(old.cluster(), anew.cluster()).isEmpty())
                .map(anew -> new TwoHistories(old, anew))).findFirst()
            .flatMap(both -> both.withoutRecovery().or(() -> analysis.keptCopy().map(_ -> both.besideOldQuorum())));
    }

    private Assessment assess(String summary, List<Integer> controllers, String oldCopy, String voters) {
        String owner = Copies.owners(old, List.of(oldCopy));
        Optional<String> larger = Recovering.recovery(anew.cluster()).recommended()
            .filter(any -> SideTopics.kept(old, anew) == anew);
        Purpose.ChosenRecovery recovery = larger.isPresent() ? new Purpose.ChosenRecovery(voters, larger, replayableEnd(anew))
            : new Purpose.ChosenRecovery(voters, Optional.of(oldCopy));
        String source = larger.isPresent() ? "new metadata log" : "old metadata log of " + owner;
        String cut = recovery.before().isPresent() ? ". Its end is left out, because Kafka cannot replay it" : "";
        String otherwise = larger.isPresent() ? " To keep the old log instead, use --from=" + Quote.shell(oldCopy) + "." : "";
        return Assessment.of(Urgency.ACT_NOW, TwoHistories.class, summary + onlyIn("old", old) + onlyIn("new", anew))
            .as(Assessment.Role.CAUSE_OF_ALL).about(controllers)
            .because("The new metadata log has the same cluster id as the old one, so Kafka cannot tell them apart. As the new "
                + "log grows, it replaces the old metadata on the other nodes.")
            .needs(Action.of(Action.Type.STOP, controllers, "Stop Kafka now. If nodes were running when you copied them, stop "
                + "the brokers too, which takes their partitions offline. Then copy them again, and use the new copies."))
            .needs(Action.of(Action.Type.HOLD, "Do not start or restart any broker, and keep the files that you copied from "
                + larger.map(copy -> Copies.owners(anew, List.of(copy)) + " and ").orElse("") + owner + "."))
            .needs(Action.of(Action.Type.RECOVER_QUORUM, "Recover the quorum from the " + source + cut
                + ". This command shows the steps, and changes nothing yet." + otherwise)
                .about(controllers.isEmpty() ? Purpose.Simple.OWN : recovery).tool("recover", recovery.options() + " --plan"));
    }

    /**
     * The other log with this cluster id, if a broker that has followed it cannot simply be formatted again. Only a recovery
     * restores the folders that it has renamed. That is worth an outage if one is a last replica, and costs none without a
     * leader.
     */
    public static Optional<TwoHistories> withRenamedFolders(Members members) {
        boolean isLed = members.quorum().filter(quorum -> quorum.phase() == Quorum.Phase.LED).isPresent();
        return members.machines().ids().stream().filter(id -> !members.otherIds().includes(id))
            .map(id -> new ForeignDisk(members, id))
            .filter(held -> isLed ? !held.renamedLastReplicas().isEmpty() : held.renamed().findAny().isPresent()).findFirst()
            .map(held -> byAge(members, members.machines().of(held.node()).orElseThrow().history()));
    }

    private static TwoHistories byAge(Members members, Analysis other) {
        Analysis kept = members.analysis();
        return members.rivals().keepsNewer() ? new TwoHistories(other, kept) : new TwoHistories(kept, other);
    }

    /** The diagnosis if the old log still has its controllers. */
    public Assessment besideOldQuorum() {
        List<Integer> controllers = Ids.union(QuorumSigns.atEnd(old).voters(), QuorumSigns.atEnd(anew).voters());
        return assess("Stop " + Names.controllers(controllers) + " now: they have two different metadata logs with this cluster "
            + "id.", controllers, Recovering.recovery(old.cluster()).recommended().orElseThrow(),
            Members.of(old).addresses().asVoters(controllers, Members.of(SideTopics.kept(old, anew)).addresses()));
    }

    /** A sentence on the topics that are given up with the new log. */
    public String topicsOfNew() {
        return "Only the log of " + Names.nodes("node", Rivals.ids(anew)) + " has " + Names.theTopics(SideTopics.namesIn(anew))
            + ", which the plan gives up.";
    }

    /** Where another log has begun to overwrite this one with records that make no sense there. */
    static OptionalLong replayableEnd(Analysis history) {
        return history.unreplayable(history.cluster().main().orElseThrow()).stream().mapToLong(record -> record.at().offset())
            .min();
    }

    private static String onlyIn(String age, Analysis history) {
        List<String> topics = SideTopics.namesIn(history);
        return topics.isEmpty() ? "" : " The " + age + " log has " + Names.theTopics(topics)
            + (SideTopics.mayHaveMessages(history) ? "." : ", without any message.");
    }
}
