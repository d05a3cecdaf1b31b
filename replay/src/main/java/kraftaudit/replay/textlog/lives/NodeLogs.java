package kraftaudit.replay.textlog.lives;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.Delay;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogZones;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.catalogue.HiddenValues;
import kraftaudit.replay.textlog.catalogue.NameForms;
import kraftaudit.replay.textlog.catalogue.Secret;

/** Puts the files of a capture together into one account for each node. */
public final class NodeLogs {
    private static final Comparator<Owner> OWNERS = Comparator.comparing((Owner owner) -> owner.node() == Context.NO_NODE)
        .thenComparing(owner -> owner.cluster().isEmpty()).thenComparing(Owner::cluster).thenComparingInt(Owner::node)
        .thenComparing(Owner::place);

    private NodeLogs() {
    }

    /** @param place keeps runs apart that nothing shows to be of the same node */
    private record Owner(int node, String cluster, String place) {
        static Owner of(Run run, NodeFolders folders) {
            if (run.node == Context.NO_NODE) {
                String kind = run.origin == Entry.Origin.SYSTEM ? "system" : run.writer.name();
                return new Owner(run.node, "", Owners.place(run) + " " + run.writer.host() + " " + kind);
            }
            boolean isApart = run.cluster == null || folders.isOfSecondMachine(run.line.file());
            return new Owner(run.node, Objects.requireNonNullElse(run.cluster, ""), isApart ? Owners.folder(run) : "");
        }

        OptionalInt id() {
            return node == Context.NO_NODE ? OptionalInt.empty() : OptionalInt.of(node);
        }
    }

    /** Joins the files of a capture whose other files have no secrets. */
    public static TextLogs of(List<ScannedFile> scanned, LogZones zones, RecordedTimes records, NodeFolders folders,
            Collection<String> names) {
        return of(scanned, zones, records, folders, names, Set.of());
    }

    /**
     * Joins the files.
     *
     * @param names   those that the other files of the capture have
     * @param secrets the same
     */
    public static TextLogs of(List<ScannedFile> scanned, LogZones zones, RecordedTimes records, NodeFolders folders,
            Collection<String> names, Set<Secret> secrets) {
        List<ScannedFile> files = Quotations.setAside(scanned, folders);
        List<Run> runs = files.stream().flatMap(file -> file.runs.stream()).toList();
        keepHarmlessText(runs, names, secrets);
        Owners.assign(runs, folders);
        Continuations continuations = new Continuations(runs);
        Map<Owner, List<Run>> byOwner = new TreeMap<>(OWNERS);
        runs.forEach(run -> byOwner.computeIfAbsent(Owner.of(run, folders), owner -> new ArrayList<>()).add(run));
        Map<Owner, NodeLog> parts = new TreeMap<>(OWNERS);
        Comparator<Mark> order = order(files);
        ShortLogs shortLogs = new ShortLogs();
        Map<Owner, NodeClock> clocks = new HashMap<>();
        Trust trust = new Trust(records);
        byOwner.forEach((owner, own) -> {
            clocks.put(owner, NodeClock.of(own, zones.of(owner.id()), records));
            trust.add(own, clocks.get(owner));
        });
        List<TextLogs.FileRead> reads = files.stream().map(trust::judge).toList();
        byOwner.forEach((owner, own) -> {
            NodeClock clock = clocks.get(owner);
            own.forEach(run -> shortLogs.add(owner.node(), run, stamp -> clock.time(run, stamp)));
            NodeLog node = node(owner, own, clock, order, continuations.after(own).isPresent(), trust, records);
            if (node.nodeId().isPresent() || !node.events().isEmpty() || !node.processes().isEmpty()) {
                parts.put(owner, node);
            }
        });
        parts.replaceAll((owner, part) -> shortLogs.addTo(part));
        List<NodeLog> nodes = new ArrayList<>();
        parts.forEach((owner, part) -> nodes.add(continuations.after(byOwner.get(owner))
            .map(end -> continued(part, parts.get(Owner.of(end, folders)))).orElse(part)));
        return new TextLogs(nodes, reads);
    }

    /** A word of a message can be a secret, unless the capture's files, harmless settings or known messages have it. */
    private static void keepHarmlessText(List<Run> runs, Collection<String> otherNames, Set<Secret> otherSecrets) {
        Set<String> names = new HashSet<>(otherNames);
        Set<Secret> secrets = new HashSet<>(otherSecrets);
        runs.stream().map(run -> run.dumps).distinct().forEach(dumps -> {
            names.addAll(dumps.names);
            secrets.addAll(dumps.secrets);
        });
        List<Burst> bursts = runs.stream().flatMap(run -> Stream.concat(run.bursts.stream(), run.unknownComplaints.stream()))
            .toList();
        HiddenValues hidden = new HiddenValues(secrets, names);
        bursts.forEach(burst -> burst.hide(hidden));
        KnownWords words = KnownWords.ofKafka();
        names.forEach(words::add);
        bursts.stream().flatMap(burst -> Field.NAMES.stream().map(burst::field)).filter(Objects::nonNull).distinct()
            .map(NameForms::ofLogged).forEach(words::add);
        bursts.forEach(burst -> burst.keepOnly(words));
    }

    private static NodeLog continued(NodeLog part, NodeLog last) {
        return new NodeLog(part.nodeId(), part.clusterId(), part.files(), part.zoneSource(), part.offsets(), part.processes(),
            part.events(), part.failedCalls(), part.delays(), part.raftLines(), part.controllerLines(), part.coverage(),
            Optional.of(last));
    }

    /** Some layouts have whole seconds, so that only the file shows the order. */
    private static Comparator<Mark> order(List<ScannedFile> files) {
        Set<String> turned = files.stream().filter(file -> file.newestFirst).map(file -> file.read.name())
            .collect(Collectors.toSet());
        return Comparator.comparing(Mark::time).thenComparing(mark -> mark instanceof Mark.Facts)
            .thenComparing(mark -> mark.line().file(), Rotation.OLDER_FIRST)
            .thenComparingLong(mark -> turned.contains(mark.line().file()) ? -mark.line().number() : mark.line().number());
    }

    private static NodeLog node(Owner owner, List<Run> runs, NodeClock clock, Comparator<Mark> order, boolean isContinued,
        Trust trust, RecordedTimes records) {
        OptionalInt nodeId = owner.id();
        RaftTrail trail = new RaftTrail(runs, clock);
        Optional<String> clusterId = Optional.of(owner.cluster()).filter(id -> !id.isEmpty());
        LogCoverage coverage = Stretches.of(trail, trust, records.lastOf(nodeId, clusterId),
            WaitStretches.of(runs, clock, records.collectedAlive(nodeId, clusterId)));
        List<Mark> marks = new ArrayList<>(trail.unannouncedStarts());
        Map<Burst.Key, List<LogEvent>> byKey = new LinkedHashMap<>();
        for (Run run : runs) {
            marks.addAll(marks(run, clock));
            for (Burst burst : run.bursts) {
                byKey.computeIfAbsent(burst.key(), key -> new ArrayList<>()).add(burst.event(stamp -> clock.time(run, stamp)));
            }
        }
        List<LogEvent> events = new ArrayList<>();
        for (Map.Entry<Burst.Key, List<LogEvent>> ofKey : byKey.entrySet()) {
            List<LogEvent> same = ofKey.getValue();
            Role role = same.get(0).role();
            boolean single = role == Role.LIFE || role.isFatal();
            // A process needs its own repeats, because they may explain its end.
            Overlaps.merge(same, 0).stream().filter(event -> !event.is(Life.GC_PAUSE))
                .forEach(event -> marks.add(new Mark.Event(event)));
            if (role != Role.LIFE) {
                events.addAll(Overlaps.merge(same, single ? 0 : ofKey.getKey().gap()));
            }
        }
        marks.sort(order);
        events.sort(Comparator.comparing(Mark.Event::new, order));
        boolean ofKafka = runs.stream().anyMatch(run -> run.origin != Entry.Origin.SYSTEM && !run.ambiguous);
        List<KafkaProcess> processes = ofKafka ? Processes.of(marks, coverage, isContinued) : List.of();
        if (nodeId.isEmpty()) {
            processes = processes.stream().filter(process -> process.startSeen() || process.ending().isPresent()).toList();
        }
        List<ZoneOffset> offsets = Stream.concat(marks.stream(), events.stream().map(Mark.Event::new))
            .flatMap(mark -> mark.time().offset().stream()).distinct().toList();
        List<FailedCalls> calls = runs.stream().flatMap(run -> run.spells.calls(run.line.file(), stamp -> clock.time(run, stamp)))
            .sorted(Comparator.comparing(FailedCalls::first)).toList();
        List<Delay> delays = runs.stream().flatMap(run -> run.delays.all(run.line.file(), stamp -> clock.time(run, stamp)))
            .sorted(Comparator.comparing(Delay::time)).toList();
        List<NodeLog.RaftLine> raftLines = runs.stream().filter(trust::accepts).flatMap(run -> trail.linesOf(run).stream())
            .toList();
        return new NodeLog(nodeId, clusterId,
            runs.stream().map(run -> run.line.file()).distinct().toList(), clock.source(), offsets, processes, events, calls,
            delays, QuorumLines.of(raftLines, coverage, order), TimedLines.of(runs, clock), coverage, Optional.empty());
    }

    private static List<Mark> marks(Run run, NodeClock clock) {
        if (run.firstOwnLine == 0) {
            return List.of();
        }
        Mark first = new Mark.Edge(clock.time(run, run.firstOwn), new LogLine(run.line.file(), run.firstOwnLine));
        Mark last = new Mark.Edge(clock.time(run, run.last), new LogLine(run.line.file(), run.lastLine));
        List<LogEvent> complaints = run.unknownComplaints.stream().map(burst -> burst.event(stamp -> clock.time(run, stamp)))
            .toList();
        boolean beginsWithStart = run.hasStart || run.beginsWithStartOfPart();
        if (beginsWithStart && run.lastLine == run.firstOwnLine && run.last.equals(run.firstOwn)) {
            // Its start is its last line. An edge there would count as a line of the process before it.
            return List.of(new Mark.Facts(first.time(), first.line(), run, complaints));
        }
        // After a start, the last line can be that of an earlier process that is still running.
        if (run.hasStart) {
            return List.of(new Mark.Facts(first.time(), first.line(), run, complaints), last);
        }
        Mark facts = new Mark.Facts(last.time(), last.line(), run, complaints);
        return beginsWithStart ? List.of(last, facts) : List.of(first, last, facts);
    }
}
