package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.trouble.UnreadLog;
import kraftaudit.audit.verdict.table.Extent;
import kraftaudit.audit.verdict.table.Extents;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.lives.NodeFolders;

/** Text that was given and could not be used. It may show a lost voter change, so it prevents a PASS. */
final class UnreadableText {
    private UnreadableText() {
    }

    static List<Ruling> in(TextLogs given, Analysis analysis, Extents log) throws IOException {
        List<Ruling> doubts = new ArrayList<>();
        for (UnreadLog unread : UnreadLog.among(given.files())) {
            if (unread.file().failure().isPresent() || !isOfBroker(unread.file().name(), analysis)) {
                doubts.add(doubt(unread.problem(), unread.remedy()).during(Extent.ALWAYS));
            }
        }
        for (NodeLog node : analysis.textLogs().nodes()) {
            for (NodeLog.RaftLine line : node.raftLines()) {
                if (line.message() == RaftMessage.Break.UNREADABLE) {
                    OptionalLong time = line.time().utc();
                    doubts.add(doubt("a line about the voters could not be read", UnreadLog.copyAgain(line.line().file()))
                        .shownBy(line.line().toString()).during(time.isPresent() ? log.at(time.getAsLong()) : Extent.ALWAYS));
                }
            }
        }
        return doubts;
    }

    /** Whether a file is beside the log directory of a broker that is not a controller, and so cannot have written a change. */
    private static boolean isOfBroker(String file, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        return NodeFolders.of(analysis.cluster().copies().stream().map(CopyHistory::scan).toList()).nodeOf(file)
            .map(NodeFolders.Node::id).filter(id -> nodes.brokers().contains(id) && !nodes.controllers().contains(id))
            .isPresent();
    }

    private static Judgement doubt(String problem, String remedy) {
        return Judgement.incomplete("A lost change may not show, because " + problem + ".", NextStep.of(remedy));
    }
}
