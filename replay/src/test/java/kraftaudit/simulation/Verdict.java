package kraftaudit.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;
import kraftaudit.written.WrittenVoter;

/** Compares the product's answer about a capture with the truth: every proof, every record's status, every proven voter set. */
final class Verdict {
    private final Simulation history;
    private final Copies capture;
    private final Judge judge;
    private final Figures figures;

    Verdict(Simulation history, Copies capture, Figures figures) {
        this.history = history;
        this.capture = capture;
        this.judge = new Judge(history, capture);
        this.figures = figures;
    }

    void on(List<CaptureHistory> answers) {
        if (answers.size() != 1) {
            fault("one cluster is taken for " + answers.size());
        }
        long provenEnd = 0;
        for (CaptureHistory answer : answers) {
            if (answer.conflict() && !history.strained() && history.cluster.truth.broken().isEmpty()) {
                if (history.cluster.truth.isExposedLost()) {
                    figures.note("strained: a single voter lost records that it had committed before they were on its disk");
                } else {
                    fault("a quorum that did not split has proofs that exclude each other");
                }
            }
            boolean strained = strainedProof(answer);
            for (Branch branch : answer.branches()) {
                branch.looseEnds().forEach(end -> figures.note("gaps with a change of leader inside one branch"));
                branch.proofs().forEach(proof -> proof(branch, proof));
                if (!strained) {
                    for (VoterSpan span : branch.spans()) {
                        span(span, span.from());
                        long last = MoreEvidence.lastProven(branch, span);
                        if (last > span.from()) {
                            span(span, last);
                        }
                    }
                }
                provenEnd = Math.max(provenEnd, branch.provenEnd());
            }
            capture.nodes.forEach(copy -> statuses(answer, copy, strained));
        }
        if (capture.patched()) {
            figures.note("captures with segments of two times");
        } else {
            coverage(provenEnd);
        }
    }

    private void coverage(long provenEnd) {
        long committed = history.cluster.truth.committedEnd(capture.taken);
        long proven = Math.min(provenEnd, committed);
        long reachable = proven == committed ? committed : Rules.claims(capture, history.cluster.truth).stream()
            .filter(c -> judge.fault(c).isEmpty()).mapToLong(c -> Math.min(c.offset() + 1, committed)).max().orElse(0);
        String copies = capture.kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        figures.coverage(copies, committed, reachable, proven);
        if (capture.isWholeAndStopped()) {
            figures.coverage(copies + ", no disk lost", committed, reachable, proven);
        }
    }

    private void proof(Branch branch, Proof proof) {
        OptionalInt epoch = branch.held().epochAt(proof.endOffset() - 1);
        int of = epoch.isPresent() ? epoch.getAsInt() : proof.epoch().orElse(-1);
        if (of >= 0) {
            claim(new Claim(proof.kind().name(), !proof.kind().exposed(), proof.endOffset() - 1, of, proof.assumptions()));
        }
    }

    private void claim(Claim claim) {
        figures.note("claims " + claim.kind());
        if (claim.assumptions().stream().anyMatch(Assumption::canBreakUnseen)) {
            figures.note("claims " + claim.kind() + " with an assumption that can break unseen");
        }
        judge.fault(claim).ifPresent(fault -> judge.excuse(claim).ifPresentOrElse(
                excuse -> figures.note("strained: " + excuse), () -> fault(fault)));
    }

    private void statuses(CaptureHistory answer, NodeCopy copy, boolean strained) {
        for (Batch batch : copy.batches()) {
            for (long offset = batch.base; offset < batch.end(); offset++) {
                Status status = answer.status(offset, batch.epoch);
                figures.note("records " + status);
                if (status == Status.PROVEN) {
                    Claim claim = new Claim("a proof below its end", true, offset, batch.epoch);
                    if (!judge.exposed(claim) && !judge.permanent(offset, batch.epoch) && judge.excuse(claim).isEmpty()
                        && !strained) {
                        fault("PROVEN " + offset + "@" + batch.epoch + " was neither exposed nor permanent");
                    }
                } else if (status == Status.LOST && !strained
                    && judge.excuse(new Claim("", false, offset, batch.epoch)).isEmpty()) {
                    judge.notLost(offset, batch.epoch).ifPresent(this::fault);
                }
            }
        }
    }

    /**
     * Whether the answer is based on a proof that is false for a reason that no files show. Then what follows from it is
     * false too.
     */
    boolean strainedProof(CaptureHistory answer) {
        return answer.branches().stream().anyMatch(branch -> branch.proofs().stream().anyMatch(proof -> {
            Claim claim = Claim.of(branch, proof);
            return judge.fault(claim).isPresent() && judge.excuse(claim).isPresent();
        }));
    }

    /** A proven set must be that of the last voters record below a high watermark of its span. */
    private void span(VoterSpan span, long highWatermark) {
        if (span.status().equals(Optional.of(Status.PROVEN)) && span.voters().isPresent()) {
            figures.note("proven voter sets");
            Optional<Voters> truth = history.cluster.truth.votersBelow(highWatermark);
            Map<Integer, String> there = truth.map(Voters::written).map(Verdict::byId).orElse(Map.of());
            boolean decided = highWatermark <= history.cluster.truth.committed().end();
            if (decided && !there.equals(byId(span.voters().get())) && !history.strained()
                && history.cluster.truth.broken().isEmpty()) {
                if (history.cluster.truth.isMiswritten() && span.assumptions().contains(Assumption.LATEST_VOTERS)) {
                    figures.note("strained: checkpoint with older voters than the log, by a node that had truncated");
                    return;
                }
                fault("voters at high watermark " + highWatermark + " are " + there + ", not " + byId(span.voters().get()));
            }
        }
    }

    private static Map<Integer, String> byId(List<WrittenVoter> voters) {
        Map<Integer, String> byId = new TreeMap<>();
        voters.forEach(v -> byId.put(v.id(), v.directoryId() + " " + v.endpoints().get(0)));
        return byId;
    }

    private static Map<Integer, String> byId(VoterSet voters) {
        Map<Integer, String> byId = new TreeMap<>();
        voters.voters().forEach(v -> byId.put(v.id(),
            v.directoryId() + " " + v.endpoints().stream().findFirst().map(Object::toString).orElse("")));
        return byId;
    }

    private void fault(String what) {
        figures.fault(history.seed, "seed " + history.seed + ", capture " + history.captures.indexOf(capture) + " ("
            + capture.kind + "): " + what);
    }
}
