package kraftaudit.replay.textlog.lives;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.reader.text.Stamp;
import kraftaudit.reader.text.Writer;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.catalogue.Catalogue;

/** The lines that one node wrote to one file, from a start or the beginning of the file to the next start or its end. */
final class Run {
    private static final int MOST_SAMPLES = 64;
    /** Kafka's settings give these loggers files of their own. */
    private static final List<String> SIDE_LOGGERS = List.of("org.apache.kafka.controller.", "kafka.controller.",
        "state.change.logger", "kafka.authorizer.logger", "kafka.request.logger", "kafka.network.RequestChannel",
        "kafka.log.LogCleaner", "org.apache.kafka.storage.internals.log.LogCleaner",
        "org.apache.kafka.storage.internals.log.Cleaner");

    final Writer writer;
    final Entry.Origin origin;
    final LogLine line;
    final Stamp first;
    final List<Burst> bursts = new ArrayList<>();
    final List<Burst> unknownComplaints = new ArrayList<>(0);
    final CallSpells spells = new CallSpells();
    final Delays delays = new Delays();
    final LogEnds ends = new LogEnds();
    final RaftLines raft = new RaftLines();
    final TimedLines controller = new TimedLines();
    final LastWrites lastWrites = new LastWrites();
    final LogLoading loading = new LogLoading();
    final QuietLoggers loggers = new QuietLoggers();
    final Filters filters = new Filters();
    /** The latest burst of each key. */
    Map<Burst.Key, Burst> open = new HashMap<>();
    /** Times whose offset from UTC the lines themselves show: the first, and those on both sides of a change. */
    final List<Stamp> named = new ArrayList<>();
    /** Times whose offset follows from the time in UTC that a start prints. */
    final List<Stamp> derived = new ArrayList<>();
    int node = Context.NO_NODE;
    String cluster;
    /** Whether no line of its own names the cluster. */
    boolean inheritsCluster;
    /** The first election since it last knew a leader; null if there was none. */
    Catalogue.Match campaign;
    String controllerIncarnation;
    String jarRelease = "";
    boolean hasStart;
    /** Whether its file is a short log of {@code collect}. */
    boolean isShort;
    /** Whether that has only some of the requests that failed. */
    boolean lacksCalls;
    boolean isStopping;
    boolean ofOtherProgram;
    /** Whether it is a start in ZooKeeper mode that failed. */
    boolean failedWithZooKeeper;
    /** How many of its bursts are about its life, and how many are fatal. */
    int lifeBursts;
    int fatalBursts;
    /** Whether these are lines without a node id from a file that several nodes wrote to at once. */
    boolean ambiguous;
    /** The first and the last line that are certainly Kafka's own: an agent may log before the first line of a process. */
    Stamp firstOwn = Stamp.NONE;
    long firstOwnLine;
    Stamp last = Stamp.NONE;
    long lastLine;
    /** Its last entry, whoever wrote it. */
    Stamp latest = Stamp.NONE;
    long latestLine;
    /** Null if no transition of the Raft client was understood. */
    Stamp lastTransition;
    /** The entries at INFO that Kafka would write to server.log. The count stops at {@link MissedRecords#MANY_ENTRIES}. */
    int serverEntries;
    boolean hasContext;
    ServerSettings settings;
    final SettingsDumps dumps;
    private List<String> dump;
    private Stamp lastNamed;

    Run(Entry entry, Stamp first, String file, SettingsDumps dumps) {
        this.dumps = dumps;
        this.writer = entry.writer();
        this.origin = entry.origin();
        this.line = new LogLine(file, entry.line());
        this.first = first;
        latest = first;
        latestLine = entry.line();
    }

    boolean has(String id) {
        return bursts.stream().anyMatch(burst -> burst.is(id));
    }

    /** Whether its first line is the start of a controller or a broker. The process's own first line can be turned off. */
    boolean beginsWithStartOfPart() {
        return bursts.stream().anyMatch(burst -> (burst.is(Life.CONTROLLER_STARTS) || burst.is(Life.BROKER_STARTS))
            && burst.first().equals(firstOwn));
    }

    /** The time, as written, from which it is of its cluster. Without a start, earlier lines can be of another process. */
    long inClusterSince() {
        if (hasStart) {
            return first.written();
        }
        return bursts.stream().filter(burst -> burst.is(Life.IDENTITY)).map(Burst::first).findFirst().orElse(first).written();
    }

    /** Whether it failed because its node.id is not that of its log directory. */
    boolean refusedNodeId() {
        return bursts.stream().anyMatch(burst -> burst.key().reason().equals(Life.WRONG_NODE_ID));
    }

    /** Whether both are runs of one node, and neither has a fatal line. */
    boolean continues(Run earlier) {
        return node == earlier.node && Objects.equals(cluster, earlier.cluster) && writer.equals(earlier.writer)
            && fatalBursts + earlier.fatalBursts == 0;
    }

    /** Gives what it logged from the start of a later run on to that run. Its own last line is then unknown. */
    void endAt(Run next) {
        Predicate<Burst> later = burst -> burst.first().written() >= next.first.written();
        next.bursts.addAll(bursts.stream().filter(later).toList());
        bursts.removeIf(later);
        last = firstOwn;
        lastLine = firstOwnLine;
    }

    void noteEntry(Entry entry, Stamp stamp, boolean beginsWithContext) {
        latest = stamp;
        latestLine = entry.line();
        filters.accept(entry);
        hasContext |= beginsWithContext;
        if (serverEntries < MissedRecords.MANY_ENTRIES && entry.origin() == Entry.Origin.LOGGER && entry.level() == Level.INFO
            && SIDE_LOGGERS.stream().noneMatch(entry.logger()::startsWith) && !entry.isLeftOut()) {
            serverEntries++;
        }
    }

    void noteOwnLine(Stamp stamp, long number) {
        if (!firstOwn.isKnown()) {
            firstOwn = stamp;
            firstOwnLine = number;
        }
        last = stamp;
        lastLine = number;
    }

    void noteOffset(Stamp stamp) {
        boolean changed = lastNamed != null && lastNamed.offsetSeconds() != stamp.offsetSeconds();
        if (changed && named.size() < MOST_SAMPLES) {
            named.add(lastNamed);
            named.add(stamp);
        } else if (lastNamed == null) {
            named.add(stamp);
        }
        lastNamed = stamp;
    }

    void noteClock(Stamp stamp, long utc) {
        int offset = Stamp.offsetBetween(stamp.written(), utc);
        if (stamp.isKnown() && !stamp.hasOffset() && offset != Stamp.NO_OFFSET && derived.size() < MOST_SAMPLES) {
            derived.add(new Stamp(stamp.written(), offset, 0, stamp.setBack()));
        }
    }

    /** A start prints many dumps, and only the last one is parsed. */
    void noteSettings(List<String> lines) {
        dump = lines;
    }

    /** Drops what is only needed while lines are added. */
    void compact() {
        open = new HashMap<>();
        if (dump == null) {
            return;
        }
        settings = dumps.parse(dump).orElse(settings);
        dump = null;
        if (node == Context.NO_NODE && !ambiguous && settings != null) {
            node = settings.nodeId().orElse(Context.NO_NODE);
        }
    }
}
