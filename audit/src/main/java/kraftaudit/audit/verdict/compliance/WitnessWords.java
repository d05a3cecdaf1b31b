package kraftaudit.audit.verdict.compliance;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.witness.Handover;
import kraftaudit.replay.quorum.witness.RiskyMoment;
import kraftaudit.replay.quorum.witness.Witness;

/** Puts moments without a witness into words. The moments of one call are all elections, or all blackouts. */
record WitnessWords(TextLogs logs) {
    private static final int MOST_NAMED = 5;
    /** The suffix that Kafka's default logging gives to a rotated file. */
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("uuuu-MM-dd-HH", Locale.ROOT);

    /** @param id what to offer for {@code --accept} */
    Judgement missing(List<RiskyMoment> moments, String id) {
        String accept = id + "=REASON";
        List<Source> evidence = moments.stream().map(moment -> Source.of(moment.id() + ": " + name(moment) + why(moment)))
            .toList();
        if (moments.get(0) instanceof RiskyMoment.Blackout) {
            String lacking = moments.stream().anyMatch(moment -> moment.handover().isGap()) ? "the copies have" : "the log has";
            return Judgement.incomplete("A restore may not show, because " + lacking + " no records "
                + some(moments.stream().map(moment -> during(moment.handover())))
                + ", and no node is shown to have kept running through that time.",
                NextStep.of(blackoutRemedies(moments) + " If you know that nothing was restored, state that with --accept "
                    + accept + ".", "--accept", accept)).shownBy(evidence);
        }
        return Judgement.incomplete("A lost voter change may not show, because no text log of the old leader covers "
            + elections(moments) + ".", NextStep.of(remedies(moments) + " If you know that no voter change was in progress, "
            + "state that with --accept " + accept + ".", "--accept", accept)).shownBy(evidence);
    }

    static String statement(List<RiskyMoment> moments, String reason) {
        return "The operator stated that " + claim(moments) + ": \"" + reason + "\".";
    }

    static String clause(RiskyMoment moment, String reason) {
        return "; the operator stated that " + claim(List.of(moment)) + ": \"" + reason + "\"";
    }

    private static String claim(List<RiskyMoment> moments) {
        return moments.get(0) instanceof RiskyMoment.Blackout
            ? "nothing was restored " + some(moments.stream().map(moment -> during(moment.handover())))
            : "no voter change was lost in " + elections(moments);
    }

    static String stated(RiskyMoment moment) {
        return "only the operator's statement for " + name(moment);
    }

    static String evidence(Witness witness) {
        return switch (witness) {
            case ONLY_VOTER -> "the old leader as the only voter in an election";
            case OWN_VOTE -> "the old leader's own vote in an election";
            case TEXT_LOG -> "the old leader's text log at an election";
            case TAIL -> "the old leader's untruncated log after an election";
            case COLLECTED_TERM -> "the old leader's collector at an election";
            case RUNNING_NODE -> "a node that kept running through a pause of the log";
            case WATCHED_LOGS -> "collected or dated copies from a pause of the log";
        };
    }

    private static String name(RiskyMoment moment) {
        return switch (moment) {
            case RiskyMoment.Blackout _ -> "the pause " + during(moment.handover());
            case RiskyMoment.Election _ -> "the election at " + time(moment.handover());
        };
    }

    private static String elections(List<RiskyMoment> moments) {
        return (moments.size() == 1 ? "the election at " : "the elections at ")
            + some(moments.stream().map(moment -> time(moment.handover())));
    }

    private static String time(Handover handover) {
        return Times.isTime(handover.began()) ? Times.ifKnown(handover.began()) : "offset " + Names.number(handover.offset());
    }

    private static String during(Handover handover) {
        return handover.pause().hasEnd() ? "from " + Times.period(handover.pause().first(), handover.pause().last())
            : "before offset " + Names.number(handover.offset());
    }

    private static String some(Stream<String> items) {
        List<String> all = items.distinct().toList();
        return all.size() <= MOST_NAMED + 1 ? English.and(all) : String.join(", ", all.subList(0, MOST_NAMED)) + " and "
            + Names.number(all.size() - MOST_NAMED) + " more, which the CSV of the controls lists";
    }

    // ---- the missing files ----

    private String why(RiskyMoment moment) {
        List<String> files = spotsOf(moment).map(spot -> file(spot, moment.handover())).toList();
        return files.isEmpty() ? "" : ", which needs " + English.and(files);
    }

    private static String blackoutRemedies(List<RiskyMoment> moments) {
        return moments.stream().map(moment -> moment.handover().isGap()
            ? "Add a copy that has the missing records, or a later copy of a node that kept running."
            : "Add the server.log of a node that kept running then, or the folders of the controllers' collectors.")
            .distinct().collect(Collectors.joining(" "));
    }

    private String remedies(List<RiskyMoment> moments) {
        List<String> files = moments.stream().flatMap(moment -> spotsOf(moment).filter(this::lacksFile)
            .map(spot -> file(spot, moment.handover()))).toList();
        Stream<String> add = files.isEmpty() ? Stream.empty() : Stream.of("Add " + some(files.stream())
            + ", or its server.log if that has not been rotated since.");
        return String.join(" ", Stream.concat(add, moments.stream().flatMap(WitnessWords::spotsOf)
            .flatMap(spot -> hint(spot).stream())).distinct().toList());
    }

    /** Otherwise the file was given, and only a hint helps. */
    private boolean lacksFile(BlindSpot spot) {
        return spot.reason() != BlindSpot.Reason.NO_TIME_ZONE && hint(spot).isEmpty();
    }

    private static Stream<BlindSpot> spotsOf(RiskyMoment moment) {
        return moment instanceof RiskyMoment.Election election ? election.missing().stream() : Stream.empty();
    }

    /** Kafka names a rotated file after the hour on the node's own clock. */
    private String file(BlindSpot spot, Handover handover) {
        if (!Times.isTime(handover.lastRecord())) {
            return "the server.log of controller " + spot.node();
        }
        List<ZoneOffset> zones = logs.ofNode(spot.node()).stream().flatMap(log -> log.offsets().stream()).distinct().toList();
        ZoneOffset zone = zones.size() == 1 ? zones.get(0) : ZoneOffset.UTC;
        return "server.log." + HOUR.format(Instant.ofEpochMilli(handover.lastRecord()).atOffset(zone))
            + (zones.size() == 1 ? "" : " (the hour in UTC)") + " of controller " + spot.node();
    }

    private Optional<String> hint(BlindSpot spot) {
        List<String> own = logs.ofNode(spot.node()).stream().map(NodeLog::files).flatMap(List::stream).toList();
        Optional<String> quietLogger = logs.files().stream().filter(file -> own.contains(file.name()))
            .flatMap(file -> file.quietLogger().stream()).findFirst();
        if (quietLogger.isPresent()) {
            return Optional.of("The log needs the INFO lines of the logger " + quietLogger.get() + ". If they were filtered out, "
                + "copy it as Kafka wrote it, and otherwise set that logger to INFO for future checks.");
        }
        return switch (spot.reason()) {
            case NO_TIME_ZONE -> Optional.of("Give the time zone of the text logs with --log-zone.");
            case ENDS_EARLIER -> Optional.of("The text log of controller " + spot.node() + " ends before the election. Add its "
                + "later files, or if it has been down since, copy it with `kraft-audit collect`, which dates the copy.");
            default -> Optional.empty();
        };
    }
}
