package kraftaudit.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** There is one committed history, so voters that any branch proves also hold where the main branch has no records. */
final class ProvenVoters {
    private ProvenVoters() {
    }

    /** The spans of the main branch, with the unknown ones replaced as far as the spans of another branch are proven. */
    static List<VoterSpan> filledIn(List<VoterSpan> main, Branch other, List<VoterSpan> theirs) {
        List<VoterSpan> filled = new ArrayList<>();
        for (VoterSpan span : main) {
            long next = span.from();
            for (VoterSpan known : span.source() == VoterSource.UNKNOWN ? theirs : List.<VoterSpan>of()) {
                long from = Math.max(next, known.from());
                long to = Math.min(span.to(), lastProven(other, known));
                if (from <= to) {
                    if (next < from) {
                        filled.add(cut(span, next, from - 1));
                    }
                    filled.add(cut(known, from, to));
                    next = to + 1;
                }
            }
            if (next <= span.to()) {
                filled.add(cut(span, next, span.to()));
            }
        }
        return filled;
    }

    /** The last high watermark of a span that the committed history certainly shares; -1 if there is none. */
    private static long lastProven(Branch branch, VoterSpan span) {
        if (!span.status().equals(Optional.of(Status.PROVEN))) {
            return -1;
        }
        long last = Math.min(span.to(), branch.provenHeldEnd());
        return last > span.from() && branch.isProven(span.from()) && branch.isProven(last - 1) ? last : span.from();
    }

    static VoterSpan cut(VoterSpan span, long from, long to) {
        return new VoterSpan(from, to, span.source(), span.status(), span.proofs(), span.voters(), span.record(),
            span.kraftVersion(), span.copies(), span.why());
    }
}
