package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.words.ProofNames;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.Strain;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Evidence;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;

/** Proofs in words: what they prove, what the evidence is, and what they assume. */
public final class ProofText {
    private ProofText() {
    }

    /** What the kind proves, a clause without a full stop. */
    static String proves(ProofKind kind) {
        return kind == ProofKind.OPERATOR ? "a leader had reported it as committed, according to the value that you gave"
            : kind.exposed() ? "a leader had reported it as committed" : "it can no longer be lost";
    }

    /** What a proof shows, with its copies and places. */
    public static String sentence(Proof proof) {
        return proof.kind() + " proves that " + proves(proof.kind()) + ": " + shownBy(proof);
    }

    /** The evidence as a sentence, followed by the kind of the proof. */
    public static String evidence(Proof proof) {
        return "Shown by " + shownBy(proof) + ". [" + proof.kind() + "]";
    }

    /** The evidence: copies, offset, file and position. It can be of a later epoch than the records that it proves. */
    static String shownBy(Proof proof) {
        return switch (proof.kind()) {
            case CHECKPOINT -> "the name of checkpoint " + named(proof) + " on " + copies(proof.evidence())
                + places(proof.evidence());
            case LOG_START -> "the log start of " + copies(proof.evidence()) + places(proof.evidence());
            case EPOCH_DATA -> "a leader's later write" + records(proof);
            case LATER_CHANGE -> "a later voters record" + records(proof);
            case BROKER_EVENT -> "a broker or controller that had seen it committed" + records(proof);
            case MAJORITY -> "the logs of a majority of the voters (" + ends(proof)
                + "), none of which had moved on to a later epoch (" + files(proof.evidence()) + ")";
            case WHOLE_QUORUM -> "the logs of all stopped voters, " + ends(proof) + " (" + files(proof.evidence()) + ")";
            case OPERATOR -> "--high-watermark " + proof.endOffset();
        };
    }

    /** The end offset in a checkpoint's name. The proof covers less on a branch that parts below it. */
    private static long named(Proof proof) {
        return proof.evidence().stream().flatMapToLong(e -> e.offset().stream()).map(offset -> offset + 1).findFirst()
            .orElse(proof.endOffset());
    }

    private static String records(Proof proof) {
        OptionalLong offset = proof.evidence().stream().flatMapToLong(e -> e.offset().stream()).findFirst();
        return (offset.isPresent() ? ", record " + offset.getAsLong() : "") + " on " + copies(proof.evidence())
            + places(proof.evidence());
    }

    private static String copies(List<Evidence> evidence) {
        return evidence.stream().map(Evidence::copy).distinct().sorted().collect(Collectors.joining(", "));
    }

    private static String ends(Proof proof) {
        return proof.evidence().stream().filter(e -> e.offset().isPresent())
            .map(e -> e.copy() + " up to offset " + (e.offset().getAsLong() + 1)).distinct().sorted()
            .collect(Collectors.joining(", "));
    }

    /** Only the first place: the others are the same bytes on other copies, or files whose names explain them. */
    private static String places(List<Evidence> evidence) {
        Optional<Place> first = evidence.stream().map(Evidence::place).filter(place -> !place.file().isEmpty()).findFirst();
        return first.map(place -> " (" + Words.place(place) + ")").orElse("");
    }

    private static String files(List<Evidence> evidence) {
        return evidence.stream().map(e -> e.place().file()).filter(file -> !file.isEmpty()).distinct().sorted()
            .collect(Collectors.joining(", "));
    }

    /** Milliseconds as seconds, such as {@code 1.593 s}. */
    public static String seconds(long ms) {
        String rest = Long.toString(Math.abs(ms % 1000));
        return (ms < 0 ? "-" : "") + Math.abs(ms / 1000) + "." + "0".repeat(3 - rest.length()) + rest + " s";
    }

    /** The assumptions of some proofs, and how this capture weakens them. */
    public static void assumptions(Page page, int indent, List<Proof> proofs, List<Strain> strains) {
        List<Assumption> taken = proofs.stream().flatMap(proof -> proof.assumptions().stream()).distinct().sorted().toList();
        if (!taken.isEmpty()) {
            page.line(indent, indent + 4, "The proofs assume that:");
            taken.forEach(one -> page.line(indent + 4, indent + 6, "- " + ProofNames.of(one)));
            doubts(proofs, strains).forEach(line -> page.line(indent, indent + 4, line + "."));
        }
    }

    /** The assumptions of proofs and voter sets on one line, then a line for each way in which this capture weakens them. */
    public static List<String> assumptions(List<Proof> proofs, List<VoterSpan> spans, List<Strain> strains) {
        Set<Assumption> taken = new LinkedHashSet<>();
        spans.forEach(span -> taken.addAll(span.assumptions()));
        proofs.forEach(proof -> taken.addAll(proof.assumptions()));
        if (taken.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("This assumes that " + taken.stream().sorted().map(ProofNames::of).collect(Collectors.joining("; ")));
        lines.addAll(doubts(proofs, strains));
        return lines;
    }

    private static List<String> doubts(List<Proof> proofs, List<Strain> strains) {
        List<String> lines = new ArrayList<>();
        Map<String, Set<String>> strained = new LinkedHashMap<>();
        for (Strain strain : strains) {
            boolean used = proofs.stream().anyMatch(proof -> !Strain.of(proof, List.of(strain)).isEmpty());
            if (used) {
                strained.computeIfAbsent((strain.copy().isEmpty() ? "" : strain.copy() + ": ") + strain.why(),
                    key -> new LinkedHashSet<>())
                    .add(ProofNames.of(strain.assumption()));
            }
        }
        strained.forEach((why, assumptions) -> lines.add("These copies cannot confirm that "
            + String.join(", or that ", assumptions) + " (" + why + ")"));
        return lines;
    }
}
