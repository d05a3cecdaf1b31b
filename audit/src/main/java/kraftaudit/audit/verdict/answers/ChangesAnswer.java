package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.history.ChangeSummary;
import kraftaudit.audit.facts.history.ChangeSummary.ChangeCount;
import kraftaudit.audit.facts.history.ChangeSummary.Reversal;
import kraftaudit.audit.facts.history.ChangeSummary.Subject;
import kraftaudit.audit.facts.history.ChangeSummary.UndoneChange;
import kraftaudit.audit.facts.history.RepeatedStops;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;

/** The words of the row "Changes". */
final class ChangesAnswer {
    private static final int MOST_NOTES = 2;

    private ChangesAnswer() {
    }

    /** Empty if nothing changed. */
    static Optional<Answer> of(ChangeSummary changes) {
        List<String> sentences = new ArrayList<>();
        if (!changes.counts().isEmpty()) {
            boolean hasAcls = changes.counts().stream().anyMatch(count -> count.kind() == Subject.ACL);
            sentences.add(changes.counts().stream().map(ChangesAnswer::counted).collect(Collectors.joining(", "))
                + "; see `kraft-audit changes`" + (hasAcls ? " and `kraft-audit access`" : ""));
        }
        List<List<UndoneChange>> alike = List.copyOf(changes.undone().stream().sorted(Comparator.comparing(UndoneChange::how))
            .collect(Collectors.groupingBy(one -> List.of(one.kind(), one.how()), LinkedHashMap::new, Collectors.toList()))
            .values());
        alike.stream().limit(MOST_NOTES).map(ChangesAnswer::undone).forEach(sentences::add);
        int more = alike.stream().skip(MOST_NOTES).mapToInt(List::size).sum();
        if (more > 0) {
            sentences.add(Names.count(more, "other change") + Names.verb(more, "was", "were") + " undone");
        }
        if (!changes.retention().isEmpty()) {
            sentences.add(retention(changes.retention()));
        }
        if (!changes.repeatedStops().isEmpty()) {
            sentences.add(stopped(changes.repeatedStops()));
        }
        if (sentences.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new NodeAnswer("Changes", English.sentences(sentences) + ".", ""));
    }

    /** Such as {@code 4 topics created and 1 deleted}. */
    private static String counted(ChangeCount count) {
        boolean isTopic = count.kind() == Subject.TOPIC;
        Map<String, Integer> byVerb = new LinkedHashMap<>();
        byVerb.put(isTopic ? "created" : "added", count.created());
        byVerb.put("changed", count.changed());
        byVerb.put(isTopic ? "deleted" : "removed", count.deleted());
        byVerb.values().removeIf(number -> number == 0);
        List<String> parts = new ArrayList<>();
        byVerb.forEach((verb, number) ->
            parts.add((parts.isEmpty() ? Names.count(number, noun(count.kind())) : Names.number(number)) + " " + verb));
        return English.and(parts);
    }

    private static String noun(Subject kind) {
        return kind == Subject.ACL ? "ACL" : kind.name().toLowerCase(Locale.ROOT);
    }

    private static String undone(List<UndoneChange> alike) {
        UndoneChange first = alike.get(0);
        // A name does not identify an ACL.
        String which = alike.size() == 1 && first.kind() != Subject.ACL ? named(first)
            : Names.count(alike.size(), noun(first.kind()));
        String how = switch (first.how()) {
            case CREATED_AGAIN -> first.kind() == Subject.TOPIC ? "deleted and created again with a new id"
                : "removed and added again";
            case DELETED_AGAIN -> "added and removed again";
            case SET_BACK -> "changed and set back";
        };
        int most = alike.stream().mapToInt(UndoneChange::times).max().orElseThrow();
        String upTo = alike.stream().allMatch(one -> one.times() == most) ? "" : "up to ";
        return which + Names.verb(alike.size(), "was ", "were ") + how + (most == 1 ? "" : " (" + upTo + most + " times)");
    }

    private static String named(UndoneChange change) {
        boolean isOwner = change.kind() == Subject.QUOTA && change.how() != Reversal.SET_BACK;
        return "the " + noun(change.kind()) + (isOwner ? " of " : " ") + change.name();
    }

    /** Kafka obeys a mistyped retention without any error, so the newest values are shown. */
    private static String retention(List<ChangeSummary.RetentionChange> all) {
        int earlier = Math.max(0, all.size() - MOST_NOTES);
        return "retention was changed: " + English.and(all.stream().skip(earlier).map(one -> one.name() + " to " + one.value())
            .toList())
            + (earlier == 0 ? "" : ", after " + Names.count(earlier, "other such change"));
    }

    private static String stopped(List<RepeatedStops> all) {
        RepeatedStops most = Collections.max(all, Comparator.comparingInt(RepeatedStops::times));
        int others = all.size() - 1;
        String more = ", and " + Names.count(others, "other node") + Names.verb(others, "was", "were") + " stopped repeatedly";
        return "node " + most.node() + " was stopped " + most.times() + " times within "
            + Times.lasted(most.withinSeconds() * 1000L) + (others == 0 ? "" : more)
            + "; see `kraft-audit incidents --details`";
    }
}
