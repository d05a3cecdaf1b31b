package kraftaudit.audit.views.changes;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kraftaudit.audit.answers.LoggedChange;
import kraftaudit.audit.facts.replicas.Import;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.Status;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** Groups of changes as lines below the day they happened on, written while the log is read. */
public final class ChangesText implements Consumer<ChangeGroup> {
    private static final int DATE = "2026-12-01".length();
    private static final int SECONDS = "2026-12-01T02:13:07".length();
    private static final int INDENT = 2;
    private static final int WORDS = 22;

    private final Consumer<String> out;
    private final Style style;
    private final boolean details;
    private final LevelNames levels;
    private String day = "";
    private long groups;
    private Optional<Import> imported = Optional.empty();
    /**
     * Whether the last lines were about records that may not be committed. This is said only once, since nearly all later records
     * are unproven too.
     */
    private boolean unproven;

    /** @param details whether every change of a group gets a line of its own */
    public ChangesText(Consumer<String> out, Style style, boolean details, LevelNames levels) {
        this.out = out;
        this.style = style;
        this.details = details;
        this.levels = levels;
    }

    /** Tells the changes of this transaction as imported. */
    public void mark(Import fromZooKeeper) {
        imported = Optional.of(fromZooKeeper);
    }

    private String words(ChangeGroup group) {
        Change first = group.first().change();
        if (imported.isEmpty() || !imported.get().has(first.at()) || first.entity().kind() == Kind.CLUSTER) {
            return ChangeWords.of(group, levels);
        }
        return "imported from ZooKeeper: " + (first.entity().kind() == Kind.TOPIC
            ? ChangeWords.of(group, "topic " + first.entity().name()) : ChangeWords.of(group, levels));
    }

    /** How many groups there were. */
    public long groups() {
        return groups;
    }

    /** The difference between two moments. It leaves out when each change happened, which would say little. */
    public void net(List<LoggedChange> changes) {
        Page page = new Page(style);
        for (ChangeGroup group : Grouping.groups(changes, false)) {
            groups++;
            page.line(INDENT, INDENT + 2, words(group));
            effects(group, INDENT + 2, page);
        }
        out.accept(page.toString());
    }

    private void effects(ChangeGroup group, int indent, Page page) {
        if (details && group.effects().size() > 1) {
            group.effects().forEach(effect -> page.line(indent, indent + 2, ChangeSentences.of(effect.change())));
        }
    }

    @Override
    public void accept(ChangeGroup group) {
        Page page = line(group.first(), words(group));
        effects(group, WORDS + 2, page);
        out.accept(page.toString());
    }

    /** A line that stands for several groups, at the place of their first change. */
    void folded(LoggedChange first, String words) {
        out.accept(line(first, words).toString());
    }

    private Page line(LoggedChange first, String words) {
        groups++;
        Origin at = first.change().at();
        Optional<String> time = at.checkpoint() ? Optional.empty() : Times.local(at.timestamp());
        Page page = new Page(style);
        String date = time.map(iso -> iso.substring(0, DATE)).orElse(day);
        if (!date.equals(day)) {
            page.heading(date);
            day = date;
        }
        String place = at.checkpoint() ? "before " + (at.offset() + 1)
            : time.map(iso -> iso.substring(DATE + 1, SECONDS)).orElse("no time ") + "  " + at.offset();
        if (first.status() == Status.UNPROVEN && !unproven) {
            page.line(INDENT, INDENT, "Written, but not known to be committed:");
        }
        unproven = first.status() == Status.UNPROVEN || unproven && first.status() == Status.LOST;
        String status = first.status() == Status.LOST ? "LOST: "
            : first.isOfOtherQuorum() ? "only on " + English.and(first.copies()) + ": " : "";
        return page.line(INDENT, WORDS, place + " ".repeat(Math.max(2, WORDS - INDENT - place.length())) + status + words);
    }
}
