package kraftaudit.gui.selection;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import javafx.application.Platform;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.drawing.Spotlight;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.lanes.WindowLanes;
import kraftaudit.gui.explore.ChangeIndex;
import kraftaudit.gui.explore.Excerpt;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.MomentAnswer;
import kraftaudit.gui.explore.QuorumMarks;
import kraftaudit.gui.explore.Scope;
import kraftaudit.gui.explore.SelectedMoment;
import kraftaudit.gui.explore.Span;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Unfolded;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.threads.SecondThread;

/**
 * What the user has chosen to look at in one cluster: a scope, a diagnosis or incident, and the thing whose details are shown.
 * The list, the tables and the details pane follow it. Choosing something also moves the timeline to it.
 */
public final class Exploration {
    private final Explorer explorer;
    private final ClusterViewModel model;
    private final Executor queries;
    private final Verdicts verdicts;
    private final Landmarks landmarks;
    private final ReadOnlyObjectWrapper<Scope> scope = new ReadOnlyObjectWrapper<>(Scope.ALL);
    private final ReadOnlyObjectWrapper<Excerpt> excerpt = new ReadOnlyObjectWrapper<>();
    private final ReadOnlyObjectWrapper<Story> story = new ReadOnlyObjectWrapper<>(Story.NONE);
    private final ReadOnlyObjectWrapper<Story> subject = new ReadOnlyObjectWrapper<>(Story.NONE);
    private final ReadOnlyObjectWrapper<Focus> focus = new ReadOnlyObjectWrapper<>(new Focus.Selection());
    private final ReadOnlyObjectWrapper<MomentAnswer> answer = new ReadOnlyObjectWrapper<>();
    private Optional<ChangeIndex> index = Optional.empty();
    private Optional<String> unreadable = Optional.empty();
    /** Set while this class selects a mark itself, which must not count as a choice of the user. */
    private boolean leading;
    /** The number of the latest arrangement of the lanes. Earlier ones are dropped. */
    private long arranged;
    private volatile boolean closed;

    /** @param queries runs quick work outside the window's thread, in order */
    public Exploration(Explorer explorer, ClusterViewModel model, Executor queries, Verdicts verdicts) {
        this.explorer = explorer;
        this.model = model;
        this.queries = queries;
        this.verdicts = verdicts;
        landmarks = new Landmarks(explorer, model);
        excerpt.set(explorer.excerpt(Scope.ALL, index));
        model.selected().addListener((of, old, now) -> marked(now));
        model.unfolded().addListener((_, _, _) -> arrangeLater());
        MomentReader reader = reader();
        model.moment().addListener((of, old, now) -> reader.ask(now, this::answered));
        reader.ask(model.moment().get(), this::answered);
        // The explorer keeps the slowest of these lanes for the first click on "everything".
        queries.execute(() -> new TopicRows(explorer, Scope.ALL, Story.NONE, Optional.empty()).lanes(Unfolded.NONE));
    }

    /** The answer for the selected moment. */
    public ReadOnlyObjectProperty<MomentAnswer> answer() {
        return answer.getReadOnlyProperty();
    }

    /** Answers for other moments, such as the one under the pointer. */
    public MomentReader reader() {
        return new MomentReader(explorer.analysis(), queries);
    }

    private void answered(MomentAnswer found) {
        boolean isAtRecord = model.whole().clock().isKnown(model.cursor().get() - 1)
            && model.whole().clock().timeAt(model.cursor().get() - 1) == model.cursorTime();
        if (found.moment() instanceof SelectedMoment.Time && (found.generation() != explorer.analysis() || !isAtRecord)) {
            found.on(model.branchAtCursor())
                .ifPresent(then -> model.logEndedAt(found.generation(), then.highWatermark().logEnd()));
        }
        answer.set(found);
    }

    public Explorer explorer() {
        return explorer;
    }

    public ClusterViewModel model() {
        return model;
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    /** The period of the shown verdict. */
    public Span period() {
        return Span.of(model.whole(), verdicts.shown().get().period());
    }

    public Landmarks landmarks() {
        return landmarks;
    }

    public ReadOnlyObjectProperty<Scope> scope() {
        return scope.getReadOnlyProperty();
    }

    /** The history of the scope. It follows a new scope a moment later. */
    public ReadOnlyObjectProperty<Excerpt> excerpt() {
        return excerpt.getReadOnlyProperty();
    }

    /** Whether the excerpt is still that of an earlier scope. Showing it again would only delay the new one. */
    public boolean awaitsExcerpt() {
        return !excerpt.get().scope().equals(scope.get());
    }

    public ReadOnlyObjectProperty<Story> story() {
        return story.getReadOnlyProperty();
    }

    /** The story that the headline and the lanes are about. A click on the timeline leaves it, so that no lane moves away. */
    public ReadOnlyObjectProperty<Story> subject() {
        return subject.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<Focus> focus() {
        return focus.getReadOnlyProperty();
    }

    /** Why the changes could not be read, if that is so. */
    public Optional<String> unreadable() {
        return unreadable;
    }

    // ---- the changes ----

    /** Reads every change on a thread of its own. The rest of the window works in the meantime. */
    public void readChanges() {
        SecondThread.daemons("read changes").newThread(() -> {
            try {
                ChangeIndex read = explorer.readChanges(() -> closed);
                Platform.runLater(() -> {
                    index = Optional.of(read);
                    cut();
                });
            } catch (CancellationException stopped) {
                // Nobody is waiting for them.
            } catch (IOException gone) {
                failed("the log cannot be read any more: " + SystemReason.of(gone));
            } catch (OutOfMemoryError tooMany) {
                failed("there is not enough memory to list them");
            }
        }).start();
    }

    private void failed(String why) {
        Platform.runLater(() -> {
            unreadable = Optional.of(why);
            cut();
        });
    }

    /** Stops the work for a view that is no longer shown. */
    public void close() {
        closed = true;
    }

    private void cut() {
        Scope wanted = scope.get();
        Optional<ChangeIndex> changes = index;
        TopicRows rows = new TopicRows(explorer, wanted, subject.get(), changes);
        Unfolded unfolded = model.unfolded().get();
        queries.execute(() -> {
            Excerpt made = explorer.excerpt(wanted, changes);
            List<Lane> lanes = rows.lanes(unfolded);
            Platform.runLater(() -> {
                if (wanted.equals(scope.get())) {
                    Story about = subject.get();
                    boolean isCurrent = rows.story().equals(about) && unfolded.equals(model.unfolded().get());
                    arrange(made, isCurrent ? lanes : topicsInView());
                    excerpt.set(made);
                    if (!isCurrent) {
                        arrangeLater();
                    }
                }
            });
        });
    }

    private List<Lane> topicsInView() {
        return model.timeline().get().lanes().stream()
            .filter(lane -> lane.subject().is(Subject.Type.TOPIC) || lane.subject().is(Subject.Type.PARTITION)).toList();
    }

    /** Opening a topic looks at all its partitions and their changes, so it is not for the window's thread. */
    private void arrangeLater() {
        if (awaitsExcerpt()) {
            return;
        }
        long number = ++arranged;
        TopicRows rows = new TopicRows(explorer, excerpt.get().scope(), subject.get(), index);
        Unfolded unfolded = model.unfolded().get();
        queries.execute(() -> {
            List<Lane> lanes = rows.lanes(unfolded);
            Platform.runLater(() -> {
                if (number == arranged) {
                    arrange(excerpt.get(), lanes);
                }
            });
        });
    }

    private void arrange(Excerpt of, List<Lane> topics) {
        arranged++;
        model.narrow(WindowLanes.withTopics(of.timeline(), topics), spotlight(of.scope()));
    }

    private Spotlight spotlight(Scope shown) {
        if (shown.broker().isPresent()) {
            return new Spotlight(Optional.of(Set.of(shown.broker().getAsInt())), false, false);
        }
        Story about = subject.get();
        QuorumMarks marks = explorer.quorumMarks();
        if (marks.breakOf(about).isPresent() || about.account().filter(Accounts::didHarm).isEmpty()
            && about.diagnosis().flatMap(marks::changeOf).isPresent()) {
            return Spotlight.LOG;
        }
        return about.account().map(Spotlight::of).orElse(shown.isAll() ? Spotlight.ALL
            : new Spotlight(Optional.empty(), false, false));
    }

    /** Makes a story the subject, with the lanes that it involves. */
    private void turnTo(Story chosen) {
        if (!chosen.equals(subject.get())) {
            subject.set(chosen);
            if (scope.get().isAll() && !awaitsExcerpt()) {
                TopicRows rows = new TopicRows(explorer, Scope.ALL, chosen, index);
                model.unfolded().set(rows.usual());
                arrange(excerpt.get(), rows.lanes(rows.usual()));
            } else {
                arrangeLater();
            }
        }
    }

    // ---- choosing ----

    /** Shows the whole history of a scope. */
    public void choose(Scope wanted) {
        subject.set(Story.NONE);
        narrow(wanted);
        showAll();
    }

    /** Changes the scope, and leaves the view and the selection as they are. */
    public void narrow(Scope wanted) {
        scope.set(wanted);
        model.unfolded().set(new TopicRows(explorer, wanted, subject.get(), index).usual());
        cut();
    }

    /** Fills the timeline with as much of the verdict's period as the axis has. */
    public void showPeriod() {
        Span period = period();
        Viewport view = model.viewport().get();
        boolean byTime = view.axis() == Axis.TIME;
        double from = Math.max(byTime ? period.timeFrom() : period.offsetFrom(), model.limits().start());
        double to = Math.min((byTime ? period.timeTo() : period.offsetTo()) + 1, model.limits().end());
        if (period.isAll() || to <= from) {
            model.fit();
        } else {
            model.range(view.x(from), view.x(to));
        }
    }

    /** Drops the selection and shows all of the axis. */
    public void showAll() {
        lead(() -> {
            model.selected().set(Optional.empty());
            model.fit();
        });
        select(Story.NONE);
    }

    /** Selects a diagnosis, an incident or a moment, and shows its place. */
    public void tell(Story chosen) {
        turnTo(chosen);
        lead(() -> landmarks.show(chosen));
        select(chosen);
    }

    /** Selects it, and leaves the timeline where it is. */
    public void select(Story chosen) {
        turnTo(chosen);
        story.set(chosen);
        focus.set(new Focus.Selection());
    }

    /** Describes something and shows its place. The tables stay as they are. */
    public void inspect(Focus wanted) {
        lead(() -> landmarks.show(wanted));
        focus.set(wanted);
    }

    /** Moves the cursor behind a record of the main branch, and leaves the details as they are. */
    public void goTo(long offset) {
        lead(() -> model.goToRecord(offset));
    }

    /** Selects a moment, and leaves the details as they are. */
    public void goTo(SelectedMoment moment) {
        lead(() -> model.select(moment, Optional.empty()));
    }

    /** Moves the cursor behind a record of any branch, and leaves the details as they are. */
    public void goTo(Locator place) {
        if (place.offset() >= 0) {
            lead(() -> landmarks.showRecord(place));
        }
    }

    private void lead(Runnable move) {
        leading = true;
        try {
            move.run();
        } finally {
            leading = false;
        }
    }

    private void marked(Optional<Item> item) {
        if (leading) {
            return;
        }
        if (item.isPresent()) {
            story.set(landmarks.storyOf(item.get()));
            focus.set(new Focus.OfMark(item.get()));
        } else if (focus.get() instanceof Focus.OfMark) {
            focus.set(new Focus.Selection());
        }
    }
}
