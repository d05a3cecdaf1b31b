package kraftaudit.audit.views.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.rules.controllers.Shortfall;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.TookEffect;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.textlog.LogLine;

/**
 * The mark of a row of {@code voters --changes}.
 *
 * @param shortfall empty unless the change was lost
 * @param effect    empty unless it was committed
 * @param stall     empty unless it had to wait for a majority
 * @param late      the voters that ended that wait
 * @param undoing   the restore that took it back
 */
public record ChangeFigure(QuorumChange change, Optional<Shortfall> shortfall, Optional<TookEffect> effect,
    Optional<Stall> stall, List<CommitTimes.LateVoter> late, Optional<Break> undoing) implements Figure {
    @Override
    public Kind kind() {
        return Kind.VOTER_CHANGE;
    }

    @Override
    public Symbol symbol() {
        return switch (change.outcome()) {
            case COMMITTED -> switch (change.kind()) {
                case ADD -> Symbol.ADDED;
                case REMOVE -> Symbol.REMOVED;
                default -> Symbol.COMMITTED;
            };
            case LOST -> Symbol.LOST;
            case ABORTED -> Symbol.ABORTED;
            case UNDECIDED, STALLED -> stall.isPresent() ? Symbol.STALLED : Symbol.UNDECIDED;
        };
    }

    public String outcome() {
        return change.outcome().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public List<String> captions() {
        List<String> names = names();
        if (change.timestamp().isPresent()) {
            return names;
        }
        String shortest = names.getLast();
        return List.of(names.getFirst() + " (time unknown)", shortest + ", time unknown", "time unknown", "time?");
    }

    private List<String> names() {
        boolean done = change.isCommitted();
        String what = switch (change.kind()) {
            case ADD -> done ? "added" : "add";
            case REMOVE -> done ? "removed" : "remove";
            case NEW_DISK -> "new disk";
            case NEW_ADDRESS -> "new address";
            case NEW_VERSIONS -> "new versions";
            case STATIC_LIST -> "new static list";
            case TO_DYNAMIC -> "to dynamic";
            case OTHER -> "new voters";
        };
        if (!missedBy().isEmpty()) {
            String missed = "lost, missed by " + English.and(missedBy());
            return List.of(what + ": " + missed, missed, what + ": " + outcome(), outcome());
        }
        if (undoing.isPresent()) {
            return List.of(what + BreakWords.undone(undoing), what);
        }
        if (stall.isPresent()) {
            String briefly = done ? "stalled for " + Times.lasted(stall.get().lasted()) : "stalled";
            return List.of(what + (done ? ", " : ": ") + briefly, briefly);
        }
        return done ? List.of(what) : List.of(what + ": " + outcome(), outcome());
    }

    @Override
    public String title() {
        return English.sentences(List.of(FateWords.summary(change))) + ": " + (symbol() == Symbol.STALLED ? "stalled" : outcome())
            + BreakWords.undone(undoing);
    }

    @Override
    public List<Figure.Field> fields() {
        List<Figure.Field> fields = new ArrayList<>();
        fields.add(new Figure.Field("Time", Times.second(change.timestamp().orElse(-1))));
        tookEffect().ifPresent(fields::add);
        String bound = change.source() == QuorumChange.Source.CHECKPOINT ? "at most " : "";
        change.offset().ifPresent(offset -> fields.add(new Figure.Field("Offset", bound + Names.number(offset))));
        fields.add(new Figure.Field("Voters", ids(change.before()) + " → " + ids(change.after())));
        if (!missedBy().isEmpty()) {
            fields.add(new Figure.Field("Why", "it " + MajorityWords.majority(shortfall.orElseThrow()) + "; "
                + Names.nodes("controller", missedBy()) + " missed it"));
        } else if (!FateWords.reason(change).isEmpty()) {
            fields.add(new Figure.Field("Why", FateWords.reason(change)));
        } else {
            stall.ifPresent(its -> fields.add(new Figure.Field("Why so late", "it waited for " + StallWords.awaited(its))));
        }
        return fields;
    }

    /** The interval in which the answer for a time says that the voters were changing. */
    public Optional<Figure.Field> tookEffect() {
        return effect.map(its -> new Figure.Field("Took effect", EffectWords.interval(its, change.timestamp().orElse(-1))));
    }

    /** Sentences on what shows the outcome. */
    public String evidence() {
        List<String> sentences = new ArrayList<>(stall.map(StallWords::sentences).stream().toList());
        late.forEach(voter -> sentences.add("Controller " + voter.node() + " only logged the record at "
            + Times.second(voter.time(), change.timestamp().orElse(-1)) + " (" + voter.line() + ")."));
        sentences.add(IncidentWords.sentence(FateWords.evidence(change)));
        return String.join(" ", sentences).strip();
    }

    @Override
    public Optional<LogLine> line() {
        return change.line();
    }

    private List<Integer> missedBy() {
        return shortfall.map(Shortfall::missedBy).orElse(List.of());
    }

    private static String ids(List<Integer> voters) {
        return voters.isEmpty() ? "unknown" : English.list(voters);
    }
}
