package kraftaudit.audit.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What the words in reports mean. */
public final class Glossary {
    private static final Map<String, String> MEANINGS = new LinkedHashMap<>();

    static {
        // Status of a record, and what shows it.
        add("PROVEN", "The record was committed or can no longer be lost. The proof beside it says which, and why.");
        add("UNPROVEN", "The record was written, but nothing in these copies shows whether it was committed.");
        add("LOST", "The record was written by a leader that was then replaced, and the quorum went on without it. A node that "
            + "still holds the record drops it at its next start.");
        add("CHECKPOINT", "A proof: Kafka writes a checkpoint only of committed records, so everything below its end offset was "
            + "committed.");
        add("LOG_START", "A proof: Kafka deletes only records that a checkpoint covers, so everything below the log's start was "
            + "committed.");
        add("EPOCH_DATA", "A proof: a leader writes data only after its first record is committed, and everything before that "
            + "record is committed with it.");
        add("LATER_CHANGE", "A proof: a leader accepts a change of the voters only after the change before it was committed.");
        add("BROKER_EVENT", "A proof: a broker or controller did something that it does only after it has seen the record "
            + "committed.");
        add("MAJORITY", "A proof: the copies of a majority of the voters hold the record, so every later leader has it.");
        add("WHOLE_QUORUM", "A proof: all voters were stopped when they were copied, and each of them that can win an election "
            + "holds the record. Needs --stopped.");
        add("OPERATOR", "A proof by your word: you gave a high watermark with --high-watermark.");
        add("STATIC", "The voters are configured in controller.quorum.voters; no record in the log names them.");
        // Rules.
        add("held", "The rule was checked, and nothing broke it.");
        add("BROKEN", "Something breaks the rule. Its findings say what and where.");
        add("not applicable", "These copies hold nothing that the rule applies to.");
        add("undecided", "These copies do not hold enough to tell. That is neither good nor bad news.");
        add("VIOLATION", "A finding about safety: data is lost, or a promise of the quorum does not hold.");
        add("IRREGULAR", "A finding about format, bookkeeping or missing evidence: Kafka would not have written it like this.");
        add("NOTE", "A finding that is worth knowing and needs no action by itself.");
        add("provisional", "No released Kafka writes KIP-1262's ClusterIdRecord, and its key and first level may still change. "
            + "So these findings are never violations, unless you ask for a profile with --profile.");
        // Terms.
        add("committed voters", "The voters of the last voters record that is known to be committed. Appended voters are those "
            + "of the last one written.");
        add("committed", "A record is committed once a majority of the voters holds it and the leader knows that. It is never "
            + "lost then.");
        add("last change", "The last voters record that changed the set, and whether it was committed (PROVEN), LOST or "
            + "UNPROVEN.");
        add("recover from", "The copy to start from if the quorum has to be brought back. `kraft-audit compare` says why, and "
            + "what each choice would lose.");
        add("partition leaders", "A partition without a leader accepts no writes and no reads. `kraft-audit changes --outages` "
            + "lists when, which and why.");
        add("metadata.version", "The level of the metadata records. It decides which record types the controllers write, and is "
            + "raised with kafka-features after an upgrade.");
        add("kraft.version", "0 if the voters are configured on every node, 1 if they are recorded in the log and can be changed "
            + "with a command.");
        add("high watermark", "Every record below this offset is committed. The record at the offset itself is not. "
            + "`kafka-metadata-quorum describe --status` prints it as HighWatermark, and controllers have it as a metric "
            + "(kafka.server:type=raft-metrics, high-watermark).");
        add("end offset", "The offset that the next record will get: one more than that of the last record.");
        add("epoch", "The term of one leader. Each election begins a higher one.");
        add("checkpoint", "A file with the cluster's state up to an offset. Kafka also calls it a snapshot.");
        add("copy", "One copied log directory of one node.");
        add("capture", "The copies that are audited together.");
        add("branch", "Records that only some copies hold, starting at the offset where these copies part from the others.");
        add("main branch", "The records that the quorum went on with, as far as these copies show it.");
        add("dead branch", "Records of one copy that the quorum went on without. The node drops them when it restarts.");
        add("diverge", "Two copies diverge where they hold different records at the same offset.");
        add("truncate", "To drop the records behind an offset. A node does so when its leader has others there.");
        add("exposed", "A leader that has told others that a record is committed has exposed it. Brokers may have acted on it.");
        add("fenced", "A broker is fenced while the controllers do not hear from it, or before it is ready. It leads no "
            + "partition then.");
        add("zero checkpoint", "The checkpoint that a node gets when it is formatted, before any record of the log.");
        add("in other sets", "A node that is a voter in other sets of voters than the one that is looked at.");
        add("lane", "A row of the timeline: everything of one kind, in the order of the log.");
        add("silence", "A time without any record. By default a leader writes one every half second, so probably nobody led "
            + "then.");
        add("unclean leader", "A leader that was not in sync when it was elected. Messages that it did not have are lost.");
        add("observer", "A node that reads the metadata log and has no vote: every broker, and controllers that are not voters.");
        add("static quorum", "A quorum whose voters are listed in controller.quorum.voters (kraft.version 0).");
        add("KIP-1204", "A proposal for Kafka: DescribeQuorum also returns the committed voters. `kraft-audit describe` shows "
            + "what it would have answered.");
        add("KIP-1262", "A proposal for Kafka: from a certain metadata.version on, the log records the cluster id. The audit "
            + "says whether it does, and what blocks an upgrade.");
        add("CONFLICT", "Two histories are both proven committed: the quorum split, or files were edited or formatted again.");
        add("INCOMPLETE", "No copy holds every proven record, so recovering from any of them loses something.");
    }

    private Glossary() {
    }

    private static void add(String word, String meaning) {
        MEANINGS.put(word, meaning);
    }

    /** Every word, in the order in which a newcomer meets them. */
    public static List<String> words() {
        return List.copyOf(MEANINGS.keySet());
    }

    /** What a word means, in any spelling: {@code log start} finds {@code LOG_START}. */
    public static Optional<String> find(String word) {
        String wanted = plain(word);
        return MEANINGS.entrySet().stream()
            .filter(entry -> plain(entry.getKey()).equals(wanted) || (plain(entry.getKey()) + "s").equals(wanted))
            // One word of a term is enough: "voters" finds "committed voters".
            .findFirst().or(() -> MEANINGS.entrySet().stream()
                .filter(entry -> List.of(entry.getKey().split(" ")).contains(wanted)).findFirst())
            .map(Map.Entry::getValue);
    }

    private static String plain(String word) {
        return word.strip().toLowerCase(Locale.ROOT).replace('_', ' ').replace('-', ' ');
    }
}
