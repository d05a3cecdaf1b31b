package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.replay.copy.CopyHistory;

/** The nodes that have to do with a finding, and the steps that many diagnoses share. */
record Scene(Finding finding, Optional<ClusterReport> cluster) {
    RuleId rule() {
        return finding.key();
    }

    private Optional<CopyHistory> copy() {
        return cluster.flatMap(report -> report.cluster().copy(finding.where().copy()));
    }

    /** The node whose files show the finding; empty if it is unknown. */
    List<Integer> node() {
        return copy().stream().flatMapToInt(copy -> copy.id().nodeId().stream()).boxed().toList();
    }

    /** The nodes that the finding names, or else the one whose files show it. */
    List<Integer> concerned() {
        return finding.nodes().isEmpty() ? node() : finding.nodes();
    }

    List<Integer> voters() {
        return cluster.map(report -> QuorumSigns.atEnd(report.analysis()).voters()).orElse(List.of()).stream()
            .filter(id -> id >= 0).toList();
    }

    /** Such as {@code controller 1}. */
    String name(List<Integer> ids) {
        if (ids.isEmpty()) {
            return finding.where().copy().isEmpty() ? "a node" : finding.where().copy();
        }
        return cluster.map(report -> Nodes.of(report.analysis()).name(ids)).orElseGet(() -> Names.nodes("node", ids));
    }

    String nodeName() {
        return name(node());
    }

    String concernedName() {
        return name(concerned());
    }

    String votersName() {
        return voters().isEmpty() ? "the controllers" : name(voters());
    }

    /** The leader of the finding's epoch. */
    String leaderName() {
        return copy().stream().flatMap(copy -> copy.state().elections())
            .filter(election -> finding.where().epoch().equals(OptionalInt.of(election.at().epoch()))).findFirst()
            .map(election -> "controller " + election.leaderId()).orElse("a controller");
    }

    /** Such as {@code at offset 10}. */
    String place() {
        OptionalLong offset = finding.where().offset();
        return offset.isPresent() ? "at metadata offset " + offset.getAsLong() : "in a checkpoint of " + nodeName();
    }

    /** A sentence on where the finding shows. Its values are left to --details. */
    String evidence() {
        Locator place = Locator.of(finding.where());
        if (!node().isEmpty() && place.offset() >= 0) {
            return "See offset " + place.offset() + " in the metadata log of " + nodeName() + ".";
        }
        return finding.where().place().map(known -> "See " + known.file() + ".").orElseGet(() -> FindingWords.sentence(finding));
    }

    String possibleCauses() {
        return "`kraft-audit explain " + finding.ruleId() + "` lists the possible causes.";
    }

    /** Only a current copy of a known node can justify keeping that node down; an earlier capture cannot. */
    boolean isOfCurrentCopy() {
        return !node().isEmpty() && cluster.orElseThrow().cluster().series().isCurrent(finding.where().copy());
    }

    boolean isInDeletedSegment() {
        return copy().stream().flatMap(copy -> copy.scan().segments().stream()).map(Scan::file)
            .filter(file -> file.kind() == FileKind.SEGMENT_DELETED)
            .anyMatch(file -> finding.where().place().filter(place -> place.file().equals(file.name())).isPresent());
    }

    Action hold(String words) {
        return Action.of(isOfCurrentCopy() ? Type.HOLD : Type.CHECK, concerned(), words);
    }

    /** Holds a node until it can fetch a new metadata log, and compares the copies meanwhile. */
    List<Action> holdUntilRefetched(String words) {
        return isOfCurrentCopy() ? List.of(hold(words), compare(Type.CHECK), Action.REFETCH.on(concerned()))
            : List.of(hold(words), compare(Type.CHECK));
    }

    Action compare(Type type) {
        boolean isOnlyCopy = cluster.filter(report -> report.cluster().copies().size() == 1).isPresent();
        String words = isOnlyCopy ? "Add a copy of another node, and compare it with that of " + nodeName()
            : "Compare the copies of " + votersName();
        return Action.of(type, words + ", to see where their logs differ.").tool("compare", "");
    }

    /** Shows the record of the finding. */
    Action dump() {
        Action look = Action.of(Type.FOLLOW_UP, "Keep the copy of " + nodeName() + " as evidence, and ask whether anybody "
            + "edited or restored its files. This command shows the record.");
        return look.tool("dump", Quote.shell(FindingWords.where(finding)));
    }

    Action recoverBefore() {
        OptionalLong offset = finding.where().offset();
        String before = offset.isPresent() ? "--before " + offset.getAsLong() + " " : "";
        return Action.of(Type.FOLLOW_UP, "If the quorum has no leader, plan a recovery from the log of " + nodeName()
            + " without that record.").tool("recover",
            before + "--voters " + (node().isEmpty() ? "IDS" : node().get(0)) + " --plan");
    }

    /** Only the planner says how to change a voter. */
    Action askPlanner() {
        return Action.of(Type.FOLLOW_UP, "Repeat the audit with the log directory and server.properties of " + votersName()
            + " and of any other controller. To take a voter out, add one or give one another address, `kraft-audit plan "
            + "--voters` shows the safe steps.");
    }

    Action onConcerned(Type type, String words) {
        return Action.of(type, concerned(), words);
    }
}
