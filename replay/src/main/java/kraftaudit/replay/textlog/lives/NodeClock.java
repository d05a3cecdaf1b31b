package kraftaudit.replay.textlog.lives;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Stamp;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog.ZoneSource;

/** The time zone of one node's lines. Kafka's layout prints local time without one, and summer time changes it. */
final class NodeClock {
    private static final int HOUR = 3600;

    private final ZoneSource source;
    /** For each file in which the clock was set back, the times of its starts. */
    private final Map<String, List<Stamp>> startsInAutumn = new HashMap<>();
    /** Offsets that are known, by the written time. */
    private final TreeMap<Long, Integer> samples = new TreeMap<>();
    /** The zone that was given, or the regions whose changes of offset agree with the samples. */
    private final List<ZoneRules> regions;
    /** The offset, if all samples have the same. */
    private final Optional<ZoneOffset> constant;

    private NodeClock(ZoneSource source, List<Stamp> known, Optional<ZoneId> given) {
        known.forEach(stamp -> samples.put(stamp.written(), stamp.offsetSeconds()));
        List<Integer> offsets = samples.values().stream().distinct().toList();
        constant = offsets.size() == 1 ? Optional.of(ZoneOffset.ofTotalSeconds(offsets.get(0))) : Optional.empty();
        Optional<ZoneRules> fitting = given.map(ZoneId::getRules).filter(this::agrees);
        if (fitting.isPresent()) {
            regions = List.of(fitting.get());
        } else if (offsets.size() > 1) {
            regions = ZoneId.getAvailableZoneIds().stream().map(id -> ZoneId.of(id).getRules()).filter(this::agrees).toList();
        } else {
            regions = List.of();
        }
        this.source = fitting.isPresent() && source != ZoneSource.LINES ? ZoneSource.OPTION : source;
    }

    static NodeClock of(List<Run> runs, Optional<ZoneId> given, RecordedTimes records) {
        NodeClock clock = fromBestSource(runs, given, records);
        runs.stream().filter(run -> run.last.setBack())
            .forEach(run -> clock.startsInAutumn.put(run.line.file(), new ArrayList<>()));
        runs.stream().filter(run -> clock.startsInAutumn.containsKey(run.line.file()))
            .forEach(run -> clock.startsInAutumn.get(run.line.file()).addAll(run.derived));
        return clock;
    }

    private static NodeClock fromBestSource(List<Run> runs, Optional<ZoneId> given, RecordedTimes records) {
        List<Stamp> ofStarts = runs.stream().flatMap(run -> run.derived.stream()).toList();
        List<Stamp> ofCollector = named(runs, Entry.Origin.GC);
        if (!ofStarts.isEmpty()) {
            // The collector follows the machine's zone, which -Duser.timezone does not change.
            boolean sameZone = ofCollector.stream()
                .anyMatch(gc -> ofStarts.stream().anyMatch(start -> start.offsetSeconds() == gc.offsetSeconds()));
            return new NodeClock(ZoneSource.START_LINES,
                sameZone ? Stream.concat(ofStarts.stream(), ofCollector.stream()).toList() : ofStarts, given);
        }
        List<Run> ofKafka = runs.stream().filter(run -> run.origin == Entry.Origin.LOGGER).toList();
        if (!ofKafka.isEmpty() && ofKafka.stream().noneMatch(run -> run.named.isEmpty())) {
            return new NodeClock(ZoneSource.LINES, named(runs, Entry.Origin.LOGGER), given);
        }
        List<Stamp> registered = runs.stream().flatMap(run -> registered(run, records.registrations()).stream()).toList();
        List<Stamp> ofRecords = registered.isEmpty() ? RecordedZone.samples(runs, records) : registered;
        if (!ofRecords.isEmpty()) {
            NodeClock clock = new NodeClock(ZoneSource.METADATA_LOG, ofRecords, given);
            // If no region changes its offset then, the lines with the higher one were an hour late.
            boolean isExplained = clock.constant.isPresent() || !clock.regions.isEmpty() || !registered.isEmpty();
            return isExplained ? clock : new NodeClock(ZoneSource.METADATA_LOG, ofRecords.subList(0, 1), given);
        }
        if (!ofCollector.isEmpty() && given.isEmpty()) {
            return new NodeClock(ZoneSource.GC_LOG, ofCollector, given);
        }
        boolean allNamed = runs.stream().allMatch(run -> run.first.hasOffset());
        return new NodeClock(allNamed ? ZoneSource.LINES : ZoneSource.UNKNOWN, List.of(), given);
    }

    private static List<Stamp> named(List<Run> runs, Entry.Origin origin) {
        return runs.stream().filter(run -> run.origin == origin).flatMap(run -> run.named.stream()).toList();
    }

    /** A broker logs its registration right after the controller has written the record. */
    private static List<Stamp> registered(Run run, Map<String, Long> registrations) {
        List<Stamp> found = new ArrayList<>();
        Long recorded = null;
        for (Burst burst : run.bursts) {
            if (burst.is(Life.IDENTITY) && burst.field(Field.INCARNATION) != null) {
                recorded = registrations.get(burst.field(Field.INCARNATION));
            } else if (burst.is(Life.REGISTERED) && recorded != null && !burst.first().hasOffset()) {
                found.add(new Stamp(burst.first().written(), Stamp.offsetBetween(burst.first().written(), recorded), 0));
            }
        }
        return found.stream().filter(stamp -> stamp.isKnown() && stamp.hasOffset()).toList();
    }

    private boolean agrees(ZoneRules rules) {
        return samples.entrySet().stream()
            .allMatch(sample -> rules.isValidOffset(local(sample.getKey()), ZoneOffset.ofTotalSeconds(sample.getValue())));
    }

    ZoneSource source() {
        return source;
    }

    LogTime time(Run run, Stamp stamp) {
        if (!stamp.isKnown()) {
            return LogTime.UNKNOWN;
        }
        return new LogTime(stamp.written(), stamp.hasOffset() ? Optional.of(ZoneOffset.ofTotalSeconds(stamp.offsetSeconds()))
            : acrossEndOfSummer(run, stamp).or(() -> offset(run, stamp.written())));
    }

    /** In the hour that is repeated, only the order of the lines tells summer time from winter time. */
    private Optional<ZoneOffset> acrossEndOfSummer(Run run, Stamp stamp) {
        List<Stamp> starts = startsInAutumn.get(run.line.file());
        if (starts == null) {
            return Optional.empty();
        }
        List<ZoneOffset> possible = regions.stream().flatMap(rules -> rules.getValidOffsets(local(stamp.written())).stream())
            .distinct().sorted(Comparator.comparingInt(ZoneOffset::getTotalSeconds)).toList();
        if (!possible.isEmpty()) {
            return Optional.of(possible.get(stamp.setBack() ? 0 : possible.size() - 1));
        }
        // The zone comes from a start in this file, or else from an earlier one.
        boolean knownInWinter = !starts.isEmpty() && starts.get(0).setBack();
        int shift = (knownInWinter ? HOUR : 0) - (stamp.setBack() ? HOUR : 0);
        return constant.map(known -> ZoneOffset.ofTotalSeconds(known.getTotalSeconds() + shift));
    }

    private Optional<ZoneOffset> offset(Run run, long written) {
        if (regions.isEmpty() && constant.isPresent()) {
            return constant;
        }
        List<ZoneOffset> byRegion = regions.stream().flatMap(rules -> rules.getValidOffsets(local(written)).stream()).distinct()
            .toList();
        if (byRegion.size() == 1) {
            return Optional.of(byRegion.get(0));
        }
        if (followsChangeOfOffset(written)) {
            return Optional.of(ZoneOffset.ofTotalSeconds(samples.ceilingEntry(written).getValue()));
        }
        Optional<Integer> ofRun = Stream.concat(run.derived.stream(), run.named.stream())
            .min(Comparator.comparingLong(stamp -> Math.abs(stamp.written() - written))).map(Stamp::offsetSeconds);
        Map.Entry<Long, Integer> nearby = Optional.ofNullable(samples.floorEntry(written)).orElse(samples.firstEntry());
        return ofRun.or(() -> Optional.ofNullable(nearby).map(Map.Entry::getValue)).map(ZoneOffset::ofTotalSeconds)
            .or(() -> regions.stream().findFirst().map(rules -> rules.getOffset(local(written))));
    }

    /** Whether the offset of the previous sample would put a line after the next sample, which was written later. */
    private boolean followsChangeOfOffset(long written) {
        Map.Entry<Long, Integer> previous = samples.lowerEntry(written);
        Map.Entry<Long, Integer> next = samples.ceilingEntry(written);
        return previous != null && next != null && next.getValue() - previous.getValue() == HOUR
            && next.getKey() - written < HOUR * 1000L;
    }

    private static LocalDateTime local(long written) {
        return LocalDateTime.ofEpochSecond(written / 1000, 0, ZoneOffset.UTC);
    }
}
