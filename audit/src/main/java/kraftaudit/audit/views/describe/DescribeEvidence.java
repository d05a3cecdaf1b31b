package kraftaudit.audit.views.describe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.DifferenceWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.facts.words.SignWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.audit.views.describe.DescribeText.Part;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.describe.NodeState;

/** The part of {@code describe} that says what its answer rests on. */
final class DescribeEvidence {
    private DescribeEvidence() {
    }

    static void write(Page page, Described described, Description answer, QuorumAnswer quorum, Part part) {
        page.heading("Evidence");
        if (quorum.asked() == QuorumAnswer.Asked.TIME) {
            Stream.concat(AnswerWords.highWatermark(quorum).stream(), AnswerWords.assumptions(quorum).stream())
                .forEach(sentence -> page.line(2, 6, sentence));
        } else {
            AnswerWords.lowerBound(quorum.highWatermark()).ifPresent(sentence -> page.line(2, 6, sentence));
            highWatermark(page, answer, quorum);
        }
        committed(page, answer, quorum, part);
        if (quorum.asked() != QuorumAnswer.Asked.TIME) {
            quorum.committed().sign()
                .ifPresent(sign -> page.line(6, 8, English.sentences(List.of(SignWords.evidence(sign))) + "."));
        }
        page.line(2, 6, "Current voters: " + answer.current().voters().map(set -> English.list(List.copyOf(set.ids())))
            .orElse("unknown") + " (" + DescribeWords.clause(answer.current().source()) + ")." + inProgress(answer));
        // The answer for an earlier moment does not rest on how far the log got afterwards.
        boolean atEnd = answer.logEndOffset().isPresent();
        if (atEnd) {
            durable(page, answer);
        }
        for (Description.Pending change : answer.pending()) {
            page.line(2, 6, "This high watermark excludes the change at offset " + Names.number(change.record().offset()) + ": "
                + VoterChangesText.what(change.record().change()) + " (outcome: " + Standing.of(change.verdict()).word() + ")");
        }
        ProofText.assumptions(page, 2, atEnd ? shown(answer) : shownFor(answer), described.strains());
        described.stopped().filter(any -> atEnd || !answer.exposed())
            .ifPresent(found -> VoterChangesText.stopped(page, 2, found));
        notes(page, answer, part);
    }

    private static String inProgress(Description answer) {
        return answer.pendingDifference().filter(d -> !d.isEmpty()).map(d -> " A change was in progress: "
            + DifferenceWords.text(d) + ".")
            .orElse("");
    }

    private static void highWatermark(Page page, Description answer, QuorumAnswer quorum) {
        String h = Names.number(answer.highWatermark());
        if (answer.highWatermark() == 0) {
            page.line(2, 6, answer.asked().isPresent() ? "Nothing is committed at high watermark 0."
                : "The files do not prove any high watermark.");
        } else if (answer.exposed()) {
            page.line(2, 6, "The files prove that the high watermark reached " + h + ".");
        } else if (answer.highWatermark() <= quorum.highWatermark().shown()) {
            boolean isFinal = answer.status().equals(Optional.of(Status.PROVEN));
            page.line(2, 6, "The files show that the high watermark reached " + h
                + (isFinal ? ", and prove that the records below it can no longer be lost." : ", but no proof covers that."));
        } else if (answer.status().equals(Optional.of(Status.PROVEN))) {
            page.line(2, 6, "The records below " + h + " can no longer be lost, but no file shows that a leader knew it.");
        } else {
            page.line(2, 6, "The files do not prove that the high watermark reached " + h + ". This is the answer if it did.");
        }
        shownFor(answer).forEach(proof -> evidence(page, proof));
        long proven = answer.ends().exposedEnd();
        if (quorum.asked() == QuorumAnswer.Asked.PRESENT && 0 < proven && proven < answer.highWatermark()) {
            page.line(2, 6, "They prove that the high watermark reached " + Names.number(proven) + ".");
            answer.ends().exposedProofs().forEach(proof -> evidence(page, proof));
        }
    }

    private static void evidence(Page page, Proof proof) {
        page.line(6, 8, ProofText.evidence(proof));
    }

    private static void committed(Page page, Description answer, QuorumAnswer quorum, Part part) {
        page.line(2, 6, switch (answer.committed()) {
            case Description.Empty empty -> "No committed voters are shown, because " + DescribeWords.clause(empty.why()) + ".";
            case Description.Recorded recorded -> voters(answer, quorum, part) + source(recorded.span()) + ".";
            case Description.Fixed _ -> voters(answer, quorum, part)
                + ". A static quorum has no voters record, and KIP-1204 does not say what Kafka would list.";
        });
    }

    private static String voters(Description answer, QuorumAnswer quorum, Part part) {
        // Only both parts together begin with a sentence about the voters.
        String voters = part == Part.BOTH ? AnswerWords.voters(quorum) : AnswerWords.withReason(quorum);
        // Each log has its voters, even if it is unknown which log is in use.
        String ofThisLog = answer.committedVoters().filter(any -> quorum.committed().candidates().isEmpty())
            .map(set -> ". This log has " + English.list(List.copyOf(set.ids()))).orElse("");
        return "Committed voters: " + voters + ofThisLog;
    }

    private static List<Proof> shownFor(Description answer) {
        return answer.proofs().stream().filter(p -> p.kind().exposed() || !answer.exposed()).toList();
    }

    /** Every proof that is named in the text. */
    private static List<Proof> shown(Description answer) {
        return Stream.of(shownFor(answer), answer.ends().exposedProofs(), answer.ends().durableProofs()).flatMap(List::stream)
            .distinct().toList();
    }

    private static void durable(Page page, Description answer) {
        Description.ProvenEnds ends = answer.ends();
        if (ends.durableEnd() > Math.max(ends.exposedEnd(), answer.highWatermark())) {
            page.line(2, 6, "The records below " + Names.number(ends.durableEnd()) + " can no longer be lost."
                + ends.durableVoters().map(span -> " At that offset, the voters are " + QuorumWords.voters(span) + ".")
                    .orElse(""));
            ends.durableProofs().stream().filter(p -> !shownFor(answer).contains(p))
                .forEach(proof -> evidence(page, proof));
        }
    }

    private static String source(VoterSpan span) {
        return span.record().filter(record -> record.offset() >= 0).map(record -> span.source() == VoterSource.CHECKPOINT
            ? ", from the checkpoint that ends at " + Names.number(record.offset() + 1)
            : ", set at offset " + Names.number(record.offset())).orElse("");
    }

    private static void notes(Page page, Description answer, Part part) {
        for (NodeState node : answer.nodes()) {
            if (!DescribeWords.note(node).isEmpty()) {
                page.line(2, 6, "Node " + node.id() + ": " + DescribeWords.note(node) + ".");
            }
        }
        if (answer.nodes().stream().anyMatch(NodeState::sentinel)) {
            page.line(2, 6, "The status Committed marks a committed voter that is neither a current voter nor an observer. "
                + "KIP-1204 shows -1 for it.");
        }
        page.line(2, 6, "The observers are the other copied nodes and the unfenced brokers. Kafka does not store which of them "
            + "were fetching.");
        if (answer.logEndOffset().isPresent()) {
            page.line(2, 6, "LogEndOffset and Lag count only the records that match the log described here. Kafka does not "
                + "store fetch times.");
        } else if (part != Part.BOTH) {
            page.line(2, 6, "Kafka does not store the log ends and fetch times of earlier moments.");
        }
    }
}
