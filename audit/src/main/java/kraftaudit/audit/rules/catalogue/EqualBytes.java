package kraftaudit.audit.rules.catalogue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.rules.ClusterInput;
import kraftaudit.audit.rules.Verdict;
import kraftaudit.reader.batch.Batch;
import kraftaudit.reader.batch.Fingerprints;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.equality.BatchComparison;

/** R05. */
final class EqualBytes {
    private EqualBytes() {
    }

    static void check(ClusterInput input, Verdict verdict) {
        List<CopyHistory> copies = input.cluster().copies();
        int[] kinds = kinds(copies);
        // Copies of one kind need not be read again.
        boolean agree = Arrays.stream(kinds).allMatch(kind -> kind == 0) || BatchComparison.allAgree(copies);
        Map<Long, Relation> known = new HashMap<>();
        for (int i = 0; i < copies.size(); i++) {
            for (int j = i + 1; j < copies.size(); j++) {
                if (copies.get(i).held().isApartFrom(copies.get(j).held())) {
                    continue;
                }
                long pair = (long) kinds[i] << 32 | kinds[j];
                if (kinds[i] == kinds[j] && !copies.get(i).held().isEmpty() || known.get(pair) == Relation.EQUAL) {
                    verdict.examined();
                } else if (known.get(pair) != Relation.APART) {
                    known.put(pair, compare(copies.get(i), copies.get(j), agree, verdict));
                }
            }
        }
        verdict.otherwise("no two copies hold an offset in one epoch");
    }

    /** How two copies relate. If they are DIFFERENT or could not be read again, similar copies are still compared one by one. */
    private enum Relation { APART, EQUAL, DIFFERENT }

    /**
     * Groups equal copies: for each copy, the first one with the same held offsets whose segments have the same sums. Their
     * batches are equal, even at the edges, so a comparison of one of them with a third copy is also true for the others.
     */
    private static int[] kinds(List<CopyHistory> copies) {
        List<List<Fingerprints>> sums = copies.stream().map(BatchComparison::fingerprints).toList();
        int[] kinds = new int[copies.size()];
        List<Integer> firsts = new ArrayList<>();
        for (int i = 0; i < kinds.length; i++) {
            kinds[i] = i;
            for (int first : firsts) {
                if (sums.get(first).equals(sums.get(i)) && copies.get(first).held().equals(copies.get(i).held())) {
                    kinds[i] = first;
                    break;
                }
            }
            if (kinds[i] == i) {
                firsts.add(i);
            }
        }
        return kinds;
    }

    /** @param agree whether all copies are known to agree */
    private static Relation compare(CopyHistory one, CopyHistory other, boolean agree, Verdict verdict) {
        BatchComparison comparison = new BatchComparison(one, other);
        if (!comparison.overlap()) {
            return Relation.APART;
        }
        verdict.examined();
        if (agree) {
            return Relation.EQUAL;
        }
        try {
            Optional<Batch> different = comparison.firstDifference().map(BatchComparison.Difference::other);
            different.ifPresent(batch -> verdict.broken(
                Where.place(other.id().name(), batch.place()).atOffset(batch.baseOffset()).inEpoch(batch.epoch()),
                "offset " + batch.baseOffset() + ", epoch " + batch.epoch(), "the batch of " + one.id().name(),
                "a different batch on " + other.id().name()
                    + ", although both checksums are correct: an epoch has one leader, which writes each offset once"));
            return different.isPresent() ? Relation.DIFFERENT : Relation.EQUAL;
        } catch (IOException unreadable) {
            verdict.undecided("whether " + one.id().name() + " and " + other.id().name()
                + " hold equal bytes, as a segment could not be read again");
            return Relation.DIFFERENT;
        }
    }
}
