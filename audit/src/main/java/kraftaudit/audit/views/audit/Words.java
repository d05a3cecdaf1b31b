package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.VoterSet;

/** Phrases that more than one output uses. */
public final class Words {
    private Words() {
    }

    /** The verdict in one line. */
    public static String verdict(AuditReport report) {
        return verdict(report, Answers.of(report).triage());
    }

    static String verdict(AuditReport report, Triage triage) {
        List<String> found = Stream.of(Severity.values()).filter(s -> report.count(s) > 0)
            .map(s -> English.count(report.count(s), name(s))).toList();
        List<String> rules = new ArrayList<>();
        rules.add(report.count(Outcome.Held.class) + " rules held");
        if (report.count(Outcome.Broken.class) > 0) {
            rules.add(report.count(Outcome.Broken.class) + " broken");
        }
        if (report.count(Outcome.Undecided.class) > 0) {
            rules.add(report.count(Outcome.Undecided.class) + " undecided");
        }
        return verdictWord(report.worst(), triage) + (found.isEmpty() ? "" : ": " + String.join(", ", found)) + "; "
            + English.count(report.copies(), "copy") + " of " + English.count(report.clusters().size(), "cluster") + "; "
            + String.join(", ", rules);
    }

    /** The first word or two of the verdict. Notes that add up to a diagnosis which asks for action are not "only notes". */
    private static String verdictWord(Optional<Severity> worst, Triage triage) {
        if (worst.filter(severity -> severity != Severity.NOTE).isPresent()) {
            return worst.get().name();
        }
        return triage.urgency().filter(Urgency::isPressing).map(Urgency::label)
            .orElse(worst.isPresent() ? "NOTES ONLY" : "NOTHING BROKEN");
    }

    static String name(Severity severity) {
        return severity == Severity.IRREGULAR ? "irregularity" : severity.word();
    }

    static OptionalLong examined(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Held held -> OptionalLong.of(held.examined());
            case Outcome.Broken broken -> OptionalLong.of(broken.examined());
            case Outcome.NotApplicable _, Outcome.Undecided _ -> OptionalLong.empty();
        };
    }

    public static Optional<String> why(Outcome outcome) {
        String why = "";
        switch (outcome) {
            case Outcome.NotApplicable notApplicable -> why = notApplicable.why();
            case Outcome.Undecided undecided -> why = undecided.why();
            case Outcome.Broken broken -> why = broken.undecided();
            case Outcome.Held _ -> { }
        }
        return Optional.of(why).filter(w -> !w.isEmpty());
    }

    /** A finding's locator; empty if it names no copy. */
    static Optional<String> locator(Finding finding) {
        return Optional.of(Locator.of(finding.where()).text()).filter(l -> !finding.where().copy().isEmpty());
    }

    /** Such as {@code node1:offset=60, epoch 6, 2023-11-14T22:13:20.000Z, node1/0.log, 72 bytes at position 4586}. */
    public static String where(Where where) {
        List<String> words = new ArrayList<>();
        if (!where.copy().isEmpty()) {
            words.add(Locator.of(where).text());
        } else if (where.offset().isPresent()) {
            words.add("offset " + where.offset().getAsLong());
        }
        if (where.epoch().isPresent()) {
            words.add("epoch " + where.epoch().getAsInt());
        }
        if (where.timestamp().isPresent() && where.timestamp().getAsLong() != -1) {
            words.add(Times.shown(where.timestamp().getAsLong()));
        }
        where.place().ifPresent(place -> words.add(place(place)));
        return String.join(", ", words);
    }

    /** Such as {@code 0.log, 72 bytes at position 4586}; only the file if all of it is meant. */
    public static String place(Place place) {
        if (place.position() == 0 && place.length() == 0) {
            return place.file();
        }
        return place.file() + ", " + (place.length() == 0 ? "" : English.count(place.length(), "byte") + " ")
            + "at position " + place.position();
    }

    /** Such as {@code Cluster kRaftAuditSampleClust0}, to begin a line with. */
    public static String cluster(CaptureHistory cluster) {
        return Names.cluster(clusterId(cluster));
    }

    /** The cluster id from meta.properties; several are separated by {@code ;}, and it is empty if none is known. */
    public static String clusterId(CaptureHistory cluster) {
        return String.join(";", cluster.clusterIds());
    }

    /** Ids of a set such as {@code 1, 2, 3}; {@code none} for an empty one. */
    public static String ids(VoterSet set) {
        return set.voters().isEmpty() ? "none" : English.list(set.ids());
    }

    /** Names of copies in the order of the cluster's copies. */
    public static List<String> inOrder(List<String> names, CaptureHistory cluster) {
        return cluster.copies().stream().map(copy -> copy.id().name()).filter(names::contains).toList();
    }

    /** A bound of a span. Lost voters never had a high watermark, which is -1 as in Kafka: programs expect a number. */
    public static long highWatermark(VoterSpan span, long bound) {
        return span.isLost() ? -1 : bound;
    }

    /** Every file that was seen and not used, by name. */
    static List<CapturedFile> filesNotUsed(Capture capture) {
        return capture.files().stream().filter(file -> !file.kind().used())
            .sorted(Comparator.comparing(CapturedFile::name)).toList();
    }

    static Map<String, List<String>> filesNotUsedByReason(Capture capture) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        filesNotUsed(capture).forEach(file -> byReason.computeIfAbsent(why(file), w -> new ArrayList<>()).add(file.name()));
        return byReason;
    }

    /** Why a file is not used. */
    public static String why(CapturedFile file) {
        String what = file.kind().description();
        if (file.note().isEmpty()) {
            return what;
        }
        return file.kind() == FileKind.FOREIGN || file.kind() == FileKind.ALMOST ? file.note() : what + "; " + file.note();
    }

    /** Which copies share no offset with another, a clause without a full stop; empty if every copy does. */
    public static Optional<String> tiedByIdOnly(CaptureHistory cluster) {
        List<String> tied = cluster.tiedByIdOnly();
        return tied.isEmpty() ? Optional.empty() : Optional.of("only the cluster id ties " + String.join(", ", tied)
            + (tied.size() == cluster.copies().size() ? " to each other" : " to the others"));
    }

    /** Such as {@code 89 copies of earlier captures}; empty if all are of one time. */
    public static Optional<String> earlierCopies(CaptureHistory cluster) {
        return Optional.of(cluster.copies().size() - cluster.series().current().size()).filter(count -> count > 0)
            .map(count -> count == 1 ? "1 copy of an earlier capture" : count + " copies of earlier captures");
    }
}
