package kraftaudit.audit.facts.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Departures;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.quorum.timing.CommitTimes;
import kraftaudit.replay.quorum.timing.LateCommits;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Watermarks;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;

/** The {@link ClientOutage}s of a cluster. A controlled shutdown has none, because it moves the partitions first. */
public final class ClientOutages {
    private static final String SESSION = "broker.session.timeout.ms";
    private static final String HEARTBEAT = "broker.heartbeat.interval.ms";
    private static final long DEFAULT_SESSION_MS = 9000;
    private static final long DEFAULT_HEARTBEAT_MS = 2000;
    /** The controller looks for expired sessions eight times in each. */
    private static final int CHECKS_PER_SESSION = 8;

    private final Analysis analysis;
    private final Map<Notice, ClientOutage> byNotice = new LinkedHashMap<>();
    private final List<Absence> lostContacts;

    private ClientOutages(Analysis analysis) {
        this.analysis = analysis;
        Stream<Absence> recorded = analysis.unplanned().stream().flatMap(incident -> incident.absences().stream());
        List<Absence> known = Stream.concat(recorded, Histories.of(analysis).chronicle().unrecorded().stream()).toList();
        TimeIndex<Absence> byTime = new TimeIndex<>();
        known.forEach(absence -> byTime.add(absence, absence.extent()));
        // A controller answers a heartbeat only when its earlier writes are committed.
        List<Interval> heldUp = Stream.concat(Stalls.of(analysis.quorum()).all().stream().map(StallOutages::during),
            LateCommits.of(analysis.quorum()).all().stream().map(StallOutages::during)).toList();
        lostContacts = analysis.absences().lostContacts().stream()
            .filter(lost -> heldUp.stream().noneMatch(lost.extent()::overlaps))
            .filter(lost -> lost.calls().filter(this::waitedForCommit).isEmpty())
            .filter(lost -> byTime.near(lost.extent()).noneMatch(other -> explains(other, lost))).toList();
        Stream.concat(known.stream(), lostContacts.stream()).filter(this::mayStopClients)
            .sorted(Comparator.comparingLong(Absence::from)).map(this::outage).filter(outage -> !outage.episodes().isEmpty())
            .forEach(outage -> byNotice.putIfAbsent(outage.absence().notice(), outage));
    }

    /** Worked out once, for the whole history. */
    public static ClientOutages of(Analysis analysis) {
        return analysis.derived(ClientOutages.class, ClientOutages::new);
    }

    /** In the order of time. */
    public List<ClientOutage> all() {
        return List.copyOf(byNotice.values());
    }

    /** Those of some absences, such as the ones of an incident. */
    public ClientImpact during(List<Absence> absences) {
        return new ClientImpact(absences.stream().map(Absence::notice).distinct().map(byNotice::get).filter(Objects::nonNull)
            .toList());
    }

    /** The brokers that were briefly out of contact in a period, if no incident and no known fault accounts for that. */
    public List<Absence> lostContacts(Interval period) {
        return lostContacts.stream().filter(lost -> byNotice.containsKey(lost.notice()) && lost.extent().overlaps(period))
            .toList();
    }

    /** A wait that is too short to count as late commits can still outlast a heartbeat. */
    private boolean waitedForCommit(FailedCalls calls) {
        CommitTimes times = CommitTimes.of(analysis.quorum(), analysis.cluster().main().orElseThrow());
        return calls.purpose() == FailedCalls.Purpose.CONTROLLER && analysis.absences().terms().stream().anyMatch(term ->
            term.leader() == calls.peer() && times.wasWaiting(term.epoch(), calls.first().millis(), calls.waited()));
    }

    private static boolean explains(Absence known, Absence lost) {
        return known.extent().overlaps(lost.extent())
            && (known.node() == lost.node() || lost.calls().filter(calls -> calls.peer() == known.node()).isPresent());
    }

    /** A broker goes on serving while its controller stands still. */
    private boolean mayStopClients(Absence absence) {
        return (absence.cause() != CauseKind.STOPPED || unrecordedStop(absence).isPresent()) && !absence.isCausedByLeader()
            && absence.notice().type() != Notice.Type.DIRECTORY_FAILED
            && absence.notice().type() != Notice.Type.CONTROLLED_SHUTDOWN;
    }

    /** When a broker finished a shutdown that no controller had answered, so that its partitions were not moved. */
    private static Optional<Long> unrecordedStop(Absence absence) {
        return absence.ending().filter(end -> end.kind() == Ending.Kind.STOPPED && absence.notice().type() == Notice.Type.FAILURE)
            .map(end -> end.at().millis());
    }

    private boolean stoppedReplication(Absence absence) {
        return analysis.textLogs().nodes().stream().anyMatch(log -> log.failedCalls().stream()
            .filter(calls -> calls.peer() == absence.node() || log.nodeId().equals(OptionalInt.of(absence.node())))
            .anyMatch(calls -> calls.purpose() == FailedCalls.Purpose.REPLICATION && calls.last().millis() >= absence.from()
                && calls.first().millis() <= absence.notice().back().orElse(Long.MAX_VALUE)));
    }

    private ClientOutage outage(Absence absence) {
        Interval began = unrecordedStop(absence).map(time -> new Interval(time, time)).orElseGet(() -> began(absence));
        long offset = analysis.cluster().main().map(main -> Watermarks.of(analysis.quorum(), main).logEnds().orZero(began.last()))
            .orElse(0L);
        Cause left = new Cause(Cause.Type.FENCED, absence.node(),
            new Origin(Math.max(0, offset - 1), absence.notice().at().epoch(), began.last(), false));
        List<Episode> episodes = new ArrayList<>();
        Optional<Cause> back = back(absence, left);
        for (Departures.Share share : sharesOf(absence)) {
            Optional<Cause> ended = end(share, absence.node(), back);
            if (ended.map(Cause::time).orElse(Long.MAX_VALUE) > began.last()) {
                episodes.add(new Episode(share.led() ? Episode.Type.LEADER_DOWN : Episode.Type.REPLICA_DOWN, absence.node(),
                    Optional.of(share.partition()), began.last() - began.first(), left, left, ended));
            }
        }
        boolean wasReplaced = absence.notice().type() == Notice.Type.FAILURE && !absence.lasts();
        // A broker that only lost the controller goes on serving, and a fetch between brokers times out only after 30 s.
        boolean isNetwork = absence.cause() == CauseKind.CUT_OFF || absence.cause() == CauseKind.SLOW_NETWORK;
        return new ClientOutage(absence, isNetwork ? stoppedReplication(absence) : absence.isFault() || wasReplaced, episodes);
    }

    private List<Departures.Share> sharesOf(Absence absence) {
        List<Departures.Share> shares = analysis.health().departures().of(new Departures.Fault(absence.node(), absence.from()),
                absence.notice().at().offset());
        return shares.isEmpty() && absence.lasts() && absence.isFault()
            ? analysis.end().map(end -> Departures.in(end, absence.node())).orElse(List.of()) : shares;
    }

    /** When the broker went away. Where no text log dates that, it was one session before the controller fenced it. */
    private Interval began(Absence absence) {
        long latest = absence.from();
        long earliest = Math.min(absence.workedUntil(), latest);
        Notice notice = absence.notice();
        // An earlier loss of the lead can have had another cause than the fencing.
        boolean isUndated = absence.isMissedLate() || absence.cause() == CauseKind.CUT_OFF;
        if (isUndated && notice.at().offset() >= 0 && notice.isOfFencing()) {
            long fenced = notice.at().timestamp();
            LongSummaryStatistics session = setting(SESSION, DEFAULT_SESSION_MS, ServerSettings::isController);
            long heartbeat = setting(HEARTBEAT, DEFAULT_HEARTBEAT_MS, any -> true).getMax();
            long bySession = analysis.absences().silentSince(fenced, session.getMax() + session.getMax() / CHECKS_PER_SESSION);
            latest = Math.max(Math.max(absence.onset().alive(), absence.isMissedLate() ? 0 : bySession),
                    Math.min(latest, fenced - Math.max(0, session.getMin() - heartbeat)));
            earliest = Math.min(latest, Math.max(absence.onset().alive(), bySession));
        }
        return new Interval(earliest, latest);
    }

    private LongSummaryStatistics setting(String key, long byDefault, Predicate<ServerSettings> ofNode) {
        List<Long> values = analysis.settings().values().stream().filter(ofNode).map(settings -> settings.compared(key).shown()
            .filter(text -> text.matches("[0-9]{1,10}")).map(Long::valueOf).orElse(byDefault)).toList();
        return (values.isEmpty() ? List.of(byDefault) : values).stream().mapToLong(Long::longValue).summaryStatistics();
    }

    private static Optional<Cause> back(Absence absence, Cause left) {
        OptionalLong back = absence.frozenFor().isPresent() ? OptionalLong.of(absence.from() + absence.frozenFor().getAsLong())
            : absence.notice().back();
        return back.stream().mapToObj(time -> new Cause(Cause.Type.CAME_BACK, absence.node(),
            new Origin(left.at().offset(), left.at().epoch(), time, false))).findFirst();
    }

    /** The record that relieved a partition, unless the broker was back before. */
    private static Optional<Cause> end(Departures.Share share, int broker, Optional<Cause> back) {
        return share.relieved().filter(at -> back.isEmpty() || at.timestamp() <= back.get().time())
            .map(at -> new Cause(share.led() ? Cause.Type.STOPPED : Cause.Type.ISR_SHRANK, broker, at)).or(() -> back);
    }

    /** The episodes that overlap a period. */
    public ClientImpact within(Interval period) {
        return new ClientImpact(all()).only(one -> period.overlaps(
            new Interval(one.began().time() - one.amount(), one.ended().map(Cause::time).orElse(Long.MAX_VALUE))));
    }
}
