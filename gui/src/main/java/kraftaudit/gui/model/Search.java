package kraftaudit.gui.model;

import static kraftaudit.gui.text.AnyCase.contains;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.LogSpan;
import kraftaudit.audit.answers.Moment;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.Explorer;
import kraftaudit.gui.explore.ItemFacts;

/** Finds places by offset, time, locator, or words of an item or its lane. */
public final class Search {
    private static final Pattern NUMBER = Pattern.compile(
        "(?i)(?:(?<watermark>h|hw|high watermark)|(?<offset>o|offset))?\\s*[=:]?\\s*"
            + "(?<digits>[0-9]{1,18}|[0-9]{1,3}(?:,[0-9]{3}){1,5})");
    static final int MOST = 200;

    private Search() {
    }

    /**
     * A result.
     *
     * @param text          its description
     * @param highWatermark where the cursor goes if there is no item
     * @param place         place of a record that still has to be looked up
     */
    public record Result(String text, OptionalLong highWatermark, Optional<Item> item, Optional<Locator> place) {
        static Result at(String text, long highWatermark) {
            return new Result(text, OptionalLong.of(highWatermark), Optional.empty(), Optional.empty());
        }

        static Result of(String text, Item item) {
            return new Result(text, OptionalLong.empty(), Optional.of(item), Optional.empty());
        }
    }

    /** Searches without a way to stop. */
    public static List<Result> of(Timeline timeline, String typed) {
        return of(timeline, typed, () -> false);
    }

    /**
     * At most {@link #MOST} results: first a number, a time or a locator, then what starts with the text, then the rest.
     *
     * @param stop checked regularly; the search ends when it returns true
     */
    public static List<Result> of(Timeline timeline, String typed, BooleanSupplier stop) {
        String text = typed.strip();
        List<Result> results = new ArrayList<>();
        if (text.isEmpty()) {
            return results;
        }
        results.addAll(numbered(timeline, text));
        time(timeline, text).ifPresent(results::add);
        Locator.parse(text).ifPresent(locator -> locator(timeline, locator).ifPresent(results::add));
        String[] words = text.split("\\s+");
        List<Result> rest = new ArrayList<>();
        for (Lane lane : timeline.lanes()) {
            boolean named = begins(lane.name(), text);
            for (Item item : lane.items()) {
                if (results.size() >= MOST || stop.getAsBoolean()) {
                    return results;
                }
                if (named || begins(item.label(), text) || hasOutcome(lane, item, text)) {
                    results.add(result(timeline, lane, item));
                } else if (rest.size() < MOST && matches(lane, item, words)) {
                    rest.add(result(timeline, lane, item));
                }
            }
        }
        results.addAll(rest.subList(0, Math.min(rest.size(), MOST - results.size())));
        return results;
    }

    private static boolean hasOutcome(Lane lane, Item item, String text) {
        return lane.figure(item).filter(figure -> figure instanceof ChangeFigure mark
            && begins(mark.outcome(), text)).isPresent();
    }

    private static Result result(Timeline timeline, Lane lane, Item item) {
        ItemFacts facts = new ItemFacts(timeline, lane, item);
        String time = Times.isTime(item.timestampFrom()) ? ", " + Times.second(item.timestampFrom()) : "";
        if (lane.hasFigures()) {
            return Result.of(facts.title() + time, item);
        }
        String place = facts.place().stream().map(field -> ", " + field.value()).collect(Collectors.joining());
        return Result.of(lane.name() + ": " + facts.title() + (place.isEmpty() ? time : place), item);
    }

    /** Whether a name starts with the text as a whole word: {@code voter 11} does not start with {@code voter 1}. */
    private static boolean begins(String name, String text) {
        return name.regionMatches(true, 0, text, 0, text.length())
            && (name.length() == text.length() || !Character.isLetterOrDigit(name.charAt(text.length()))
            || !Character.isLetterOrDigit(text.charAt(text.length() - 1)));
    }

    /** A bare number is a high watermark, as on the axis and for {@code voters --at}, or else an offset. */
    private static List<Result> numbered(Timeline timeline, String text) {
        Matcher typed = NUMBER.matcher(text);
        if (!typed.matches()) {
            return List.of();
        }
        long number = Long.parseLong(typed.group("digits").replace(",", ""));
        List<Result> results = new ArrayList<>();
        if (typed.group("offset") == null) {
            results.add(Result.at("go to high watermark " + number, number));
        }
        if (typed.group("watermark") == null) {
            // The record at an offset is the last one below the high watermark that follows it.
            results.add(new Result("go to offset " + number, OptionalLong.of(number + 1), Optional.empty(),
                Optional.of(Locator.offset("", number))));
        }
        results.removeIf(result -> result.highWatermark().orElseThrow() < timeline.offsetFrom()
            || result.highWatermark().orElseThrow() > timeline.offsetTo());
        return results;
    }

    /** The high watermark that a text names. */
    public static OptionalLong highWatermarkIn(String text) {
        Matcher typed = NUMBER.matcher(text.strip());
        return typed.matches() && typed.group("offset") == null
            ? OptionalLong.of(Long.parseLong(typed.group("digits").replace(",", ""))) : OptionalLong.empty();
    }

    private static Optional<Result> time(Timeline timeline, String text) {
        OptionalLong at = timeIn(timeline, text);
        if (at.isEmpty()) {
            return Optional.empty();
        }
        long h = timeline.clock().endAt(at.getAsLong());
        return Optional.of(Result.at("go to " + Instant.ofEpochMilli(at.getAsLong()), h));
    }

    /** The time that a text names, as {@code --at} reads it, in milliseconds since 1970. */
    public static OptionalLong timeIn(Timeline timeline, String text) {
        if (!timeline.hasTimes()) {
            return OptionalLong.empty();
        }
        Moment moment;
        try {
            moment = Moment.parse(text, Zone.current(), Explorer.latestDate(timeline));
        } catch (IllegalArgumentException noMoment) {
            return OptionalLong.empty();
        }
        LogSpan span = new LogSpan(Instant.ofEpochMilli(timeline.timeFrom()), Instant.ofEpochMilli(timeline.timeTo()));
        return switch (moment) {
            case Moment.Clock clock -> OptionalLong.of(span.place(clock).toEpochMilli());
            case Moment.Time _, Moment.Before _ -> OptionalLong.of(moment.time(span.end()).toEpochMilli());
            case Moment.Offset _, Moment.AtRecord _, Moment.OffsetOrTime _, Moment.End _ -> OptionalLong.empty();
        };
    }

    private static Optional<Result> locator(Timeline timeline, Locator locator) {
        if (locator.offset() >= 0) {
            return Optional.of(new Result("go to " + locator.text(), OptionalLong.of(locator.offset() + 1), Optional.empty(),
                Optional.of(locator)));
        }
        for (Lane lane : timeline.lanes()) {
            for (Item item : lane.items()) {
                Locator its = item.locator();
                if (its.copy().equals(locator.copy()) && its.file().equals(locator.file())
                    && its.position() == locator.position()) {
                    return Optional.of(result(timeline, lane, item));
                }
            }
        }
        return Optional.of(new Result("look up " + locator.text(), OptionalLong.empty(), Optional.empty(), Optional.of(locator)));
    }

    /**
     * The names that Kafka and its message definitions use for the records behind an item. Labels of single records contain
     * their own type.
     */
    private static String recordTypes(Lane lane, Item item) {
        return switch (item.kind()) {
            case EPOCH -> "LeaderChangeMessage LeaderChangeRecord";
            case VOTERS, COMMITTED, PENDING, PENDING_REMOVAL, LOST, LOST_REMOVAL -> "KRaftVotersRecord VotersRecord";
            case LEVEL -> lane.subject().is(Subject.Type.KRAFT_VERSION) ? "KRaftVersionRecord" : "FeatureLevelRecord";
            case CLUSTER_ID, CHECK_PASSED -> "ClusterIdRecord";
            case TRANSACTION -> "BeginTransactionRecord EndTransactionRecord AbortTransactionRecord";
            case CHECKPOINT, BOOTSTRAP -> "SnapshotHeaderRecord SnapshotFooterRecord";
            default -> "";
        };
    }

    private static String directoryId(Lane lane, Item item) {
        return lane.figure(item).orElse(null) instanceof ChangeFigure mark
            ? mark.change().directoryId().map(Object::toString).orElse("") : "";
    }

    /**
     * Whether every word occurs in the label, the kind, the lane's name, the directory id, the copy's name, the status or
     * the type of record.
     */
    private static boolean matches(Lane lane, Item item, String[] words) {
        for (String word : words) {
            // Names of types are written in both ways: REGISTER_BROKER_RECORD is RegisterBrokerRecord.
            String type = word.replace("_", "");
            boolean found = contains(item.label(), word) || contains(item.label(), type) || contains(item.kind().words(), word)
                || contains(lane.name(), word) || contains(directoryId(lane, item), word)
                || contains(lane.copy(), word) || contains(recordTypes(lane, item), type)
                || item.status().map(s -> contains(s.name(), word)).orElse(false);
            if (!found) {
                return false;
            }
        }
        return true;
    }
}
