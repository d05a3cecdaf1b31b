package kraftaudit.audit.views.timeline;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.settings.MetadataVersions;

/** A bar for consecutive rows of {@code voters} with the same cluster id check and metadata.version. */
public record CheckFigure(QuorumRow first, QuorumRow last) implements Figure {
    @Override
    public Kind kind() {
        return switch (first.clusterIdResult()) {
            case PASS -> Kind.CHECK_PASSED;
            case FAIL -> Kind.CHECK_FAILED;
            case NOT_APPLICABLE -> Kind.CHECK_NOT_APPLICABLE;
            case UNDECIDED -> Kind.CHECK_UNDECIDED;
        };
    }

    @Override
    public Symbol symbol() {
        return switch (first.clusterIdResult()) {
            case PASS -> Symbol.PASSED;
            case FAIL -> Symbol.FAILED;
            case NOT_APPLICABLE -> Symbol.PLAIN;
            case UNDECIDED -> Symbol.UNKNOWN;
        };
    }

    @Override
    public List<String> captions() {
        String check = QuorumWords.check(first);
        return List.of(check + level().map(level -> ", at metadata.version " + level).orElse(""), check, result());
    }

    @Override
    public String title() {
        return "Cluster id check: " + result();
    }

    @Override
    public List<Figure.Field> fields() {
        boolean isKnown = first.facts().flatMap(QuorumRow.Facts::required).isPresent();
        return List.of(new Figure.Field("Result", QuorumWords.check(first)),
            new Figure.Field("High watermarks", Names.range(first.first().orElseThrow(), last.last().orElseThrow())),
            new Figure.Field("metadata.version", level().orElse(isKnown ? "not set yet" : "unknown")));
    }

    private String result() {
        return switch (first.clusterIdResult()) {
            case PASS -> "passed";
            case FAIL -> "failed";
            case NOT_APPLICABLE -> "not applicable";
            case UNDECIDED -> "undecided";
        };
    }

    private Optional<String> level() {
        return first.facts().flatMap(QuorumRow.Facts::level).map(MetadataVersions::shown);
    }
}
