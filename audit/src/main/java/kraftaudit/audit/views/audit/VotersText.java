package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** Committed voters as text: ranges of high watermarks, the voters, and the proofs. */
public final class VotersText {
    private VotersText() {
    }

    /** The same, with a high watermark for each branch. */
    public static String render(CaptureInput input, Function<Branch, OptionalLong> at, Style style) {
        Page page = new Page(style);
        List<ClusterReport> reports = Rules.checkStrains(input);
        for (ClusterReport report : reports) {
            CaptureHistory cluster = report.cluster();
            page.line(0, 2, Words.cluster(cluster) + ": "
                + String.join(", ", cluster.series().current().stream().map(r -> r.id().name() + " (" + r.id().label() + ")")
                    .toList()) + Words.earlierCopies(cluster).map(earlier -> ", and " + earlier).orElse(""));
            List<Strain> strains = Strain.of(cluster, report.findings());
            render(page, report.analysis().quorum(), at, strains);
            VoterChangesText.render(page, report.analysis(), strains);
            if (report != reports.get(reports.size() - 1)) {
                page.blank();
            }
        }
        return page.toString();
    }

    /** The committed voters of one cluster, and what proves the bound below which everything is committed. */
    static void render(Page page, QuorumEvidence quorum, Function<Branch, OptionalLong> onBranch, List<Strain> strains) {
        CaptureHistory cluster = quorum.cluster();
        if (cluster.branches().isEmpty()) {
            page.heading("Committed voters");
            page.line(2, 2, "no copy holds a log or a checkpoint, so the voters are unknown");
            return;
        }
        for (Branch branch : cluster.branches()) {
            OptionalLong at = onBranch.apply(branch);
            List<VoterSpan> spans = Watermarks.of(quorum, branch).table().rows(at);
            if (branch.isMain()) {
                page.heading(heading(branch, at));
            } else if (!spans.isEmpty()) {
                page.heading("On the branch of " + String.join(", ", Words.inOrder(branch.copies(), cluster)) + ", "
                    + BranchName.of(branch).parting());
            }
            List<Proof> shown = spans(page, quorum, branch, spans);
            ProofText.assumptions(shown, spans, strains).forEach(line -> page.line(2, 6, line + "."));
        }
    }

    private static String heading(Branch main, OptionalLong at) {
        if (at.isEmpty()) {
            return "Committed voters";
        }
        return at.getAsLong() > main.provenEnd() && !main.spans().isEmpty()
            ? "If the high watermark was " + at.getAsLong() + ", which nothing here proves"
            : "Committed voters at high watermark " + at.getAsLong() + " (set by records below offset " + at.getAsLong() + ")";
    }

    /** Prints the spans, and returns the proofs that it named. */
    private static List<Proof> spans(Page page, QuorumEvidence quorum, Branch branch, List<VoterSpan> spans) {
        CaptureHistory cluster = quorum.cluster();
        if (spans.isEmpty()) {
            if (branch.isMain()) {
                page.line(2, 2, "none");
            }
            return List.of();
        }
        page.table(2, rows(Watermarks.of(quorum, branch), spans));
        List<List<String>> voters = voters(spans);
        if (voters.size() > 1) {
            page.blank();
            page.table(2, voters);
        }
        List<Proof> shown = List.of();
        if (branch.isMain() && branch.provenEnd() > 0) {
            shown = boundProofs(branch);
            page.blank().line(2, 6, bound(branch));
            shown.forEach(proof -> page.line(6, 8, bound(proof)));
        }
        if (branch.isMain() && cluster.provenEnd() > branch.provenEnd()) {
            page.line(2, 6, "a checkpoint ahead of its log proves that the cluster committed up to offset " + cluster.provenEnd()
                + ", but not that the records here from " + branch.provenEnd() + " on are among those");
        }
        return shown;
    }

    /** The offset below which everything on a branch is proven. */
    public static String bound(Branch branch) {
        String exposed = branch.exposedEnd() < branch.provenEnd()
            ? " (below " + branch.exposedEnd() + " it is also shown to be committed)"
            : "";
        return "everything below offset " + branch.provenEnd()
            + (branch.provenEnd() <= branch.held().endOffset() ? " (the log ends at " + branch.held().endOffset() + ")"
                : ", beyond every log here,")
            + " is final" + exposed + (branch.undecidedBeforeGaps().isEmpty() ? "" : ", except "
            + QuorumWords.beforeGaps(branch));
    }

    /** The proofs of that bound. */
    public static List<Proof> boundProofs(Branch branch) {
        List<Proof> proofs = new ArrayList<>(branch.proofsOf(branch.provenEnd() - 1));
        if (branch.exposedEnd() > 0 && branch.exposedEnd() < branch.provenEnd()) {
            branch.proofsOf(branch.exposedEnd() - 1).stream().filter(proof -> proof.kind().exposed()).forEach(proofs::add);
        }
        return proofs;
    }

    /** One of these proofs. */
    static String bound(Proof proof) {
        return "below " + proof.endOffset() + ", shown by " + ProofText.shownBy(proof) + " [" + proof.kind() + "]";
    }

    /** A header, then a row for each span. */
    private static List<List<String>> rows(Watermarks watermarks, List<VoterSpan> spans) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("high watermark", "voters", "status", "recorded at", "proof"));
        spans.forEach(span -> rows.add(List.of(span.isLost() ? "never" : span.from() == span.to() ? Long.toString(span.from())
            : span.from() + " to " + span.to(),
            span.voters().map(Words::ids).orElse("unknown"), watermarks.evenIfLost(span.to()).filter(VoterAnswer::stalled)
                    .isPresent() ? "STALLED"
                : status(span) + QuorumWords.provenTo(watermarks, span),
            recorded(span), proof(span))));
        return rows;
    }

    /** The last voters of the main branch, with their status. */
    static String last(CaptureHistory cluster) {
        return cluster.main().filter(b -> !b.spans().isEmpty()).map(b -> b.spans().get(b.spans().size() - 1))
            .map(s -> (s.voters().map(Words::ids).orElse("unknown") + " " + status(s)).strip()).orElse("unknown");
    }

    static String status(VoterSpan span) {
        return span.status().map(Enum::name).orElse(span.source() == VoterSource.STATIC ? "static" : "");
    }

    private static String recorded(VoterSpan span) {
        return span.record().filter(r -> span.source() == VoterSource.VOTERS_RECORD || span.source() == VoterSource.CHECKPOINT)
            .map(r -> span.isAsFormatted() ? "zero checkpoint of " + r.copy()
                : (span.source() == VoterSource.CHECKPOINT ? "checkpoint " + (r.offset() + 1) : "offset " + r.offset())
                + ", epoch " + r.epoch())
            .orElse("");
    }

    private static String proof(VoterSpan span) {
        if (!span.why().isEmpty()) {
            return span.why();
        }
        return span.proofs().stream().map(Enum::name).collect(Collectors.joining(", "));
    }

    /** A header, then each distinct voter once, with the high watermarks at which it was a voter. */
    static List<List<String>> voters(List<VoterSpan> spans) {
        Map<Voter, List<long[]>> ranges = new LinkedHashMap<>();
        boolean lost = !spans.isEmpty() && spans.stream().allMatch(VoterSpan::isLost);
        for (VoterSpan span : spans.stream().filter(any -> any.isLost() == lost).toList()) {
            for (Voter voter : span.voters().map(set -> set.voters()).orElse(List.of())) {
                List<long[]> known = ranges.computeIfAbsent(voter, v -> new ArrayList<>());
                if (!known.isEmpty() && known.get(known.size() - 1)[1] + 1 == span.from()) {
                    known.get(known.size() - 1)[1] = span.to();
                } else {
                    known.add(new long[] {span.from(), span.to()});
                }
            }
        }
        // Only the node ids of static voters are known, and the spans already list them.
        ranges.keySet().removeIf(v -> v.endpoints().isEmpty() && v.directoryId().isZero());
        List<List<String>> rows = new ArrayList<>();
        int shift = lost ? 1 : 0;
        rows.add(List.of("voter", "directory id", lost ? "offsets" : "high watermarks", "endpoints"));
        ranges.entrySet().stream().sorted(java.util.Comparator.comparingInt(e -> e.getKey().id()))
            .forEach(entry -> rows.add(List.of(
            Integer.toString(entry.getKey().id()), entry.getKey().directoryId().isZero() ? "none"
            : entry.getKey().directoryId().toString(),
            entry.getValue().stream().map(r -> r[0] - shift + (r[0] == r[1] ? "" : " to " + (r[1] - shift)))
            .collect(Collectors.joining(", ")),
            English.list(entry.getKey().endpoints()))));
        return rows;
    }
}
