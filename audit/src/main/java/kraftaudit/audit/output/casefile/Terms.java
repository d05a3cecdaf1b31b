package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.regex.Pattern;

/** The words of the report for a reader who does not know Kafka. {@code explain} has a longer list for operators. */
public final class Terms {
    private static final List<Term> ALL = List.of(
        new Term("aborted", "aborted", "The leader abandoned a voter change before writing it to the log."),
        new Term("access rule (ACL)", "access rule|ACL", "Allows or denies a principal an operation, such as reading a topic."),
        new Term("as formatted", "as formatted", "Known only from the files with which a new cluster was set up."),
        new Term("broker", "broker", "A server that stores messages and serves applications."),
        new Term("by the settings", "by the settings", "Known only from a node's settings at its last start, which can differ "
            + "from the earlier ones."),
        new Term("stated by the operator", "stated by the operator", "Given by whoever ran the audit. The files do not show it."),
        new Term("by the text logs", "by the text logs", "Known only from Kafka's server.log. That is evidence, but not proof."),
        new Term("changing", "changing", "A voter change was taking effect, so either set can have been committed."),
        new Term("checkpoint", "checkpoint", "A file with the whole state of the cluster at one offset. Kafka writes it only "
            + "from committed records, so it proves everything before it."),
        new Term("cluster id record", "cluster id", "A record that writes the cluster's id into its log, so that a node of "
            + "another cluster cannot join by mistake. The proposal KIP-1262 introduces it."),
        new Term("committed", "committed", "The leader has seen a majority of the voters store it, so it has taken effect."),
        new Term("controller", "controller", "A server that keeps the metadata log."),
        new Term("copy", "cop(y|ies)", "The files of one node, as they were copied for this audit."),
        new Term("epoch", "epoch", "The term of one leader. Each election raises it."),
        new Term("fails", "fails", "A rule about the voters or the cluster id is broken. The findings say which."),
        new Term("final", "final", "A record can no longer be lost. Every committed record is final."),
        new Term("high watermark", "high watermark", "The point up to which the log is committed. At high watermark 100, the "
            + "records 0 to 99 are committed."),
        new Term("ISR, min ISR", "ISR", "The replicas of a partition that are up to date. With fewer than the minimum, Kafka "
            + "refuses safe writes."),
        new Term("lost", "lost", "A leader wrote the change, but the quorum continued without it."),
        new Term("metadata log", "metadata log", "The numbered list of every change to the cluster's configuration, topics and "
            + "access rules. It holds no messages."),
        new Term("metadata.version", "metadata\\.version", "The version of the log's format, which operators raise after an "
            + "upgrade."),
        new Term("not examined", "not examined", "The copies do not hold it, so the report says nothing about it."),
        new Term("offset", "offset", "The number of a record in a log."),
        new Term("partition, replica", "partition", "A topic is split into partitions. Each is stored on several brokers as "
            + "replicas, of which one leads. Without a leader it is offline."),
        new Term("principal", "principal", "A user or an application, as Kafka knows it."),
        new Term("proven", "proven",
                "The answer follows from the files and the rules of Raft alone. voters.csv lists the proofs."),
        new Term("quorum, voter", "voter", "The voters are the controllers that must agree on each change. Together they are "
            + "the quorum."),
        new Term("split", "split", "Two groups of controllers committed different records."),
        new Term("stalled", "stalled", "A voter change was written, but too few of the new voters had it, so nothing could be "
            + "committed."),
        new Term("topic", "topic", "A named stream of messages."),
        new Term("unclean election", "unclean", "A replica that was not up to date became the leader, which can lose messages."),
        new Term("undecided", "undecided", "The copies do not contain enough evidence for an answer. That is neither good nor "
            + "bad news."),
        new Term("undone", "undone", "It was committed, but a restore or a wipe replaced that part of the log."),
        new Term("violation, irregularity, note", "violation|irregular|note", "How serious a finding is: safety is at stake; "
            + "something needs attention; for information."));

    private Terms() {
    }

    private record Term(String name, String usedAs, String meaning) {
    }

    /** The name and the meaning of each term that occurs in a text. */
    public static List<List<String>> usedIn(String text) {
        return ALL.stream().filter(term -> Pattern.compile("\\b(" + term.usedAs() + ")", Pattern.CASE_INSENSITIVE).matcher(text)
            .find()).map(term -> List.of(term.name(), term.meaning())).toList();
    }
}
