package kraftaudit.audit.verdict.compliance;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Advice;
import kraftaudit.audit.facts.Passage;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.quorum.sightings.BlindSpot;
import kraftaudit.replay.quorum.witness.Handover;
import kraftaudit.replay.quorum.witness.RiskyMoment;
import kraftaudit.replay.quorum.witness.Witness;
import kraftaudit.replay.textlog.NodeLog;

/** Puts moments without a witness into words. The moments of one call are all elections, or all blackouts. */
record WitnessWords(TextLogs logs) {
    private static final int MOST_NAMED = 5;
    /** The suffix that Kafka's default logging gives to a rotated file. */
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("uuuu-MM-dd-HH", Locale.ROOT);

    /** @param moments either all or none of them {@link RiskyMoment#mayHaveWitness may have a witness} */
    Judgement missing(List<RiskyMoment> moments) {
        List<Source> evidence = moments.stream().map(moment -> Source.of(moment.id() + ": " + name(moment) + why(moment)))
            .toList();
        boolean areBlackouts = moments.getFirst() instanceof RiskyMoment.Blackout;
        boolean areNamed = moments.size() <= MOST_NAMED;
        List<String> ids = areNamed ? moments.stream().map(RiskyMoment::id).toList() : List.of(Witnesses.ALL);
        String claim = areBlackouts ? "nothing was restored" : "no voter change was in progress";
        String known = areNamed ? claim : "no moment without a witness hid a restore or a lost voter change";
        Advice state = new Advice.StateMoments(ids, known);
        Passage step = moments.getFirst().mayHaveWitness() ? remedies(moments).then(state)
            : Passage.of(state).then(whyNoFile(moments));
        return Judgement.incomplete(areBlackouts ? hiddenRestore(moments) : "A lost voter change may not show, because no text "
            + "log of the old leader covers " + elections(moments) + ".", NextStep.of(step)).shownBy(evidence);
    }

    private static String hiddenRestore(List<RiskyMoment> moments) {
        String lacking = moments.stream().anyMatch(moment -> moment.handover().isGap()) ? "the copies have" : "the log has";
        return "A restore may not show, because " + lacking + " no records "
            + some(moments.stream().map(moment -> during(moment.handover())))
            + ", and no node is shown to have kept running through that time.";
    }

    private static Passage whyNoFile(List<RiskyMoment> moments) {
        if (moments.getFirst() instanceof RiskyMoment.Blackout) {
            return Passage.of("No text log can rule a restore out, because each node was restarted or out of touch. Only "
                + "collectors that ran beside the controllers then can. But a controller's text log can reveal a restore, so "
                + "first add any that you have left out.");
        }
        List<Integer> leaders = moments.stream().flatMap(WitnessWords::spotsOf).map(BlindSpot::node).distinct().sorted().toList();
        return Passage.of("The old leader (" + Names.controllers(leaders) + ") has not been seen since.")
            .then(Advice.Collect.IF_DISK_EXISTS);
    }

    /** One sentence for each reason that the operator gave. */
    static Stream<String> statements(Stream<CheckedMoment> moments) {
        return moments.filter(checked -> checked.statement().isPresent())
            .collect(Collectors.groupingBy(checked -> checked.statement().orElseThrow(), LinkedHashMap::new,
                Collectors.mapping(CheckedMoment::moment, Collectors.toList())))
            .entrySet().stream()
            .map(same -> "The operator stated that " + claim(same.getValue()) + ": \"" + same.getKey() + "\".");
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
        return switch (witness.kind()) {
            case ONLY_VOTER -> "the old leader as the only voter in an election";
            case OWN_VOTE -> "the old leader's own vote in an election";
            case TEXT_LOG -> "the old leader's text log at an election";
            case TAIL -> "the old leader's untruncated log after an election";
            case COLLECTED_TERM -> "the old leader's collector at an election";
            case RUNNING_NODE -> "a node that kept running through a pause of the log";
            case BROKER_SESSION -> "a broker that kept its session through a pause of the log";
            case WATCHED_LOGS -> "collected or dated copies from a pause of the log";
        };
    }

    /** With its place, such as {@code the text log of node 2 (server.log:412)}. */
    static String source(Witness witness) {
        String nodes = Names.nodes("node", witness.nodes());
        String what = switch (witness.kind()) {
            case ONLY_VOTER -> nodes + " was the only voter";
            case OWN_VOTE -> "the old leader, " + nodes + ", voted for its successor";
            case TEXT_LOG -> "the old leader, " + nodes + ", logged its last voters";
            case TAIL -> "the old leader, " + nodes + ", was copied before it had truncated anything";
            case COLLECTED_TERM -> "the collector of the old leader, " + nodes + ", has all that it wrote";
            case RUNNING_NODE -> nodes + " kept running, and knew where the log had stopped";
            case BROKER_SESSION -> nodes + " kept its session as a broker, and fetched the later records";
            case WATCHED_LOGS -> "collect saw the logs of " + nodes;
        };
        return what + " (" + String.join(", ", witness.files())
            + (witness.line().isPresent() ? ":" + witness.line().getAsLong() : "") + ")";
    }

    static String name(RiskyMoment moment) {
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

    /** The file that would be a witness of one moment, or why there is none. */
    Passage advice(RiskyMoment moment) {
        return moment.mayHaveWitness() ? remedies(List.of(moment)) : whyNoFile(List.of(moment));
    }

    private static String blackoutRemedies(List<RiskyMoment> moments) {
        List<String> steps = new ArrayList<>();
        if (moments.stream().anyMatch(moment -> moment.handover().isGap())) {
            steps.add("Add a copy that has the missing records, or a controller's server.log that covers that time.");
        }
        List<Integer> nodes = moments.stream().filter(moment -> !moment.handover().isGap())
            .flatMap(moment -> ((RiskyMoment.Blackout) moment).candidates().stream()).distinct().sorted().toList();
        if (!nodes.isEmpty()) {
            steps.add("If " + (nodes.size() == 1 ? "" : "one of ") + Names.nodes("node", nodes) + " kept running then, add its "
                + "unfiltered server.log. The folders of the controllers' collectors can be a witness too.");
        }
        return String.join(" ", steps);
    }

    private Passage remedies(List<RiskyMoment> moments) {
        if (moments.getFirst() instanceof RiskyMoment.Blackout) {
            return Passage.of(blackoutRemedies(moments));
        }
        List<String> files = moments.stream().flatMap(moment -> spotsOf(moment).filter(this::lacksFile)
            .map(spot -> file(spot, moment.handover()))).toList();
        Passage add = Passage.of(files.isEmpty() ? "" : "Add " + some(files.stream())
            + ", or its server.log if that has not been rotated since.");
        return moments.stream().flatMap(WitnessWords::spotsOf).flatMap(spot -> hint(spot).stream()).distinct()
            .reduce(add, Passage::then);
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

    private Optional<Passage> hint(BlindSpot spot) {
        List<String> own = logs.ofNode(spot.node()).stream().map(NodeLog::files).flatMap(List::stream).toList();
        Optional<String> quietLogger = logs.files().stream().filter(file -> own.contains(file.name()))
            .flatMap(file -> file.quietLogger().stream()).findFirst();
        if (quietLogger.isPresent()) {
            return Optional.of(Passage.of("The log needs the INFO lines of the logger " + quietLogger.get() + ". If they were "
                + "filtered out, copy it as Kafka wrote it, and otherwise set that logger to INFO for future checks."));
        }
        String log = "The text log of controller " + spot.node();
        return switch (spot.reason()) {
            case FILTERED -> Optional.of(Passage.of(log + " seems to be filtered. Copy it as Kafka wrote it."));
            case NO_TIME_ZONE -> Optional.of(Passage.of(Advice.Input.GIVE_LOG_ZONE));
            case ENDS_EARLIER -> Optional.of(Passage.of(log + " ends before the election.").then(Advice.Collect.IF_STILL_DOWN));
            default -> Optional.empty();
        };
    }
}
