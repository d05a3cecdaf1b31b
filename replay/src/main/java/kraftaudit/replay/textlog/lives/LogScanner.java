package kraftaudit.replay.textlog.lives;

import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.EntryReader;
import kraftaudit.reader.text.Level;
import kraftaudit.reader.text.ShortLog;
import kraftaudit.reader.text.Stamp;
import kraftaudit.reader.text.Thrown;
import kraftaudit.reader.text.Writer;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.catalogue.Catalogue;
import kraftaudit.replay.textlog.catalogue.Catalogue.Match;
import kraftaudit.replay.textlog.catalogue.Cleaner;

/** Reads one text log, and folds its entries into runs of bursts. Its memory is bounded by a budget of bursts. */
public final class LogScanner {
    /** Runs kept of one file. The oldest go first. */
    private static final int MOST_RUNS = 10_000;
    private static final int MOST_RAFT_LINES = 100_000;
    private static final String STARTED = "started";
    static final List<String> OPENINGS = List.of(STARTED);
    private static final Pattern SEGMENT_TIMES =
        Pattern.compile("lastModifiedTime=([0-9]{1,18}), largestRecordTimestamp=([0-9]{1,18})\\)");
    /** What Kafka 4 allows by default. */
    private static final long HARMLESS_LEAD = Duration.ofHours(1).toMillis();

    private final Catalogue catalogue = Catalogue.builtIn();
    private final String file;
    private final Map<Writer, RunFinder> finders = new HashMap<>();
    private final Map<Writer, RunFinder> collectors = new HashMap<>();
    private final Deque<Run> runs = new ArrayDeque<>();
    private final SettingsDumps dumps = new SettingsDumps();
    private final Repeats<String> cleaned = new Repeats<>();
    private final Repeats<Optional<Match>> reasons = new Repeats<>();
    private final Repeats<Optional<RaftMessage>> voterSets = new Repeats<>();
    private final boolean skipsRoutine;
    private final UnknownComplaints complaints = new UnknownComplaints();
    private final EventBudget budget;
    private final Map<RaftMessage, RaftMessage> raftMessages = new HashMap<>();
    private boolean isShort;
    private boolean lacksCalls;
    private int raftLines;
    private long overLimit;
    /** Entries about the quorum that were not understood, or not kept. */
    private long unreadOfQuorum;
    private Writer writer;
    private RunFinder finder;
    private Entry entry;
    private Stamp stamp;
    private final Supplier<Run> fresh = this::newRun;

    private LogScanner(String file, EventBudget budget, boolean skipsRoutine) {
        this.skipsRoutine = skipsRoutine;
        this.file = file;
        this.budget = budget;
    }

    /**
     * Reads a file.
     *
     * @param name  its name in reports
     * @param files how many files share the budget
     */
    public static ScannedFile scan(String name, InputStream in, int files) {
        return scan(name, in, files, true);
    }

    /** @param skipsRoutine whether it uses the fast path of {@link Openings} */
    static ScannedFile scan(String name, InputStream in, int files, boolean skipsRoutine) {
        LogScanner scanner = new LogScanner(name, new EventBudget(files), skipsRoutine);
        EntryReader.Tally tally = EntryReader.read(in, scanner::accept);
        scanner.runs.forEach(Run::compact);
        scanner.complaints.finish();
        scanner.dropOtherPrograms();
        long notUnderstood = Math.min(tally.lines(), Math.max(tally.notUnderstood(), scanner.unreadOfQuorum));
        return new ScannedFile(new TextLogs.FileRead(name, tally.lines(), notUnderstood, tally.shortened(), scanner.overLimit,
            tally.failure().map(SystemReason::of), Math.max(tally.unreadOfQuorum(), scanner.unreadOfQuorum), Optional.empty(),
            Optional.empty(), scanner.isShort), List.copyOf(scanner.runs), tally.newestFirst());
    }

    /** A file that could not be opened. */
    public static ScannedFile unreadable(String name, String reason) {
        return new ScannedFile(new TextLogs.FileRead(name, 0, 0, 0, 0, Optional.of(reason), 0, Optional.empty(), Optional.empty(),
                false), List.of(), false);
    }

    /** The output of Compose also has the containers of Connect and the like. They never name a node. */
    private void dropOtherPrograms() {
        Set<Writer> others = runs.stream().filter(run -> run.ofOtherProgram).map(run -> run.writer).collect(Collectors.toSet());
        runs.stream().filter(run -> run.node != Context.NO_NODE || run.hasStart).forEach(run -> others.remove(run.writer));
        others.remove(Writer.PLAIN);
        runs.removeIf(run -> others.contains(run.writer));
    }

    private void accept(Entry next) {
        entry = next;
        stamp = next.stamp();
        if (!stamp.isKnown() && next.logger().equals(ShortLog.OWN_LOGGER)) {
            isShort = true;
            lacksCalls = !ShortLog.hasAllCalls(next);
            return;
        }
        switch (next.origin()) {
            case GC -> acceptCollector();
            case SYSTEM -> acceptSystem();
            default -> acceptKafka();
        }
    }

    private void acceptCollector() {
        Run run = finder(collectors).withoutNode(fresh);
        if (stamp.hasOffset()) {
            run.noteOffset(stamp);
        }
        Pauses.longPause(entry.message()).map(pause -> catalogue.message(pause, 0, false))
            .ifPresent(match -> record(run, 0, match, null));
    }

    private void acceptSystem() {
        Match match = catalogue.message(entry.message(), 0, false);
        if (match != null) {
            record(newRun(), 0, match, null);
        }
    }

    private void acceptKafka() {
        if (entry.writer() != writer) {
            writer = entry.writer();
            finder = finder(finders);
        }
        if (stamp.isKnown()) {
            if (finder.latest.setBack() || stamp.repeatsHourOf(finder.latest)) {
                stamp = new Stamp(stamp.written(), stamp.offsetSeconds(), stamp.end(), true);
            }
            finder.latest = stamp;
        } else {
            stamp = finder.latest;
        }
        String text = entry.message();
        int contextEnd = Context.end(text);
        int from = Context.text(text, contextEnd);
        boolean warning = entry.level().isAtLeast(Level.WARN);
        boolean mayMatter = warning || !skipsRoutine || Openings.haveOneAt(text, from);
        Match message = mayMatter ? recognised(text, from, warning) : null;
        Run run = runOf(Context.node(text, contextEnd), message);
        run.loggers.accept(entry, from);
        run.noteEntry(entry, stamp, contextEnd >= 0);
        unreadOfQuorum += RaftMessages.isMisplaced(text, from) && !finder.clientText.isInReach() ? 1 : 0;
        if (mayMatter) {
            message = readInto(run, text, from, message);
        }
        if (stamp.hasOffset()) {
            run.noteOffset(stamp);
        }
        if (run.node == Context.NO_NODE && !run.ofOtherProgram) {
            run.ofOtherProgram = entry.isOfOtherProgram();
        }
        if (contextEnd >= 0 || message != null || warning) {
            run.noteOwnLine(stamp, entry.line());
        }
        if (run.controllerIncarnation == null && contextEnd >= 0) {
            run.controllerIncarnation = Context.incarnation(text, contextEnd);
        }
        if (!entry.release().isEmpty()) {
            run.jarRelease = entry.release();
        }
        Burst burst = null;
        if (message != null && message.known().role() == Role.LIFE) {
            acceptLife(run, message);
        } else if (message == null ? warning : !isSlightlyAhead(message, text)) {
            boolean hasReason = !entry.thrown().isEmpty() && !catalogue.isAboutRequest(message);
            burst = record(run, from, message, hasReason ? reason(entry.thrown()) : null);
        }
        if (mayMatter && message == null && entry.thrown().isEmpty() && UnknownComplaints.isOne(entry, from)) {
            finder.clientText.watch(complaints.count(run, entry, from, stamp)::doubt);
        }
        finder.clientText.accept(entry, from, burst);
    }

    /** Null if the catalogue has nothing for the entry. */
    private Match recognised(String text, int from, boolean warning) {
        Match message = catalogue.message(text, from, warning);
        if (message != null && message.known().role().isFatal() && !warning) {
            message = null;
        }
        if (message == null && !warning) {
            Optional<String> cut = finder.tails.cut(text, from);
            message = finder.watermarks.warning(text, from).or(() -> cut).or(() -> Standstills.of(text, from))
                .or(() -> ExpiredOnArrival.of(text, from))
                .map(same -> catalogue.message(same, 0, true)).orElse(null);
        }
        if (message == null && text.startsWith(STARTED, from) && entry.simpleLogger().equals("KafkaServer")) {
            // This is how a start ends in ZooKeeper mode.
            return catalogue.message("Kafka Server started", 0, false);
        }
        return message;
    }

    /** Passes the entry to all that follow a run, and returns the message under which it counts. */
    private Match readInto(Run run, String text, int from, Match recognised) {
        Match message = recognised;
        if (message == null && QuietLoggers.endsShutdown(run, text, from)) {
            message = catalogue.message("App info kafka.server for " + run.node + " unregistered", 0, false);
        }
        run.spells.accept(text, from, stamp, entry.line(), message);
        run.ends.accept(text, from, stamp, entry.line(), message);
        run.loading.accept(text, from, stamp);
        // A forged wait only makes a range wider, but a forged report would vouch for the time around it.
        if (entry.level().isAtLeast(Level.WARN) || !finder.clientText.isInReach()) {
            run.controller.accept(text, from, stamp, entry.line());
            run.lastWrites.accept(text, from, stamp, entry.line());
            run.delays.accept(text, from, stamp, entry.line());
        }
        boolean isRepeatable = text.startsWith(RaftMessages.LATEST_VOTERS, from);
        Optional<RaftMessage> parsed = isRepeatable ? voterSets.get(text, same -> RaftMessages.parse(text, from))
            : RaftMessages.parse(text, from);
        if (RaftMessages.isTransition(text, from)) {
            run.lastTransition = stamp;
            List<RaftMessage> messages = new ArrayList<>();
            parsed.ifPresent(messages::add);
            RaftMessages.listedVoters(text, from).ifPresent(messages::add);
            RaftMessages.stateLeft(text, from).ifPresent(messages::add);
            acceptRaft(run, messages, Transition.parse(text, from));
        } else if (parsed.isPresent()) {
            acceptRaft(run, List.of(parsed.get()), Optional.empty());
        }
        return message == null ? null : inCampaign(run, message);
    }

    private Match reason(List<Thrown> trace) {
        StringBuilder key = new StringBuilder();
        trace.forEach(one -> key.append(one.type()).append('\n').append(one.thrownIn()).append('\n').append(one.message())
            .append('\n'));
        return reasons.get(key.toString(), same -> Optional.ofNullable(catalogue.reason(trace))).orElse(null);
    }

    /** Every start logs the same sets of voters again, and they are kept once. */
    private void acceptRaft(Run run, List<RaftMessage> messages, Optional<Transition> transition) {
        if (raftLines < MOST_RAFT_LINES) {
            RaftMessage[] shared = new RaftMessage[messages.size()];
            Arrays.setAll(shared, i -> raftMessages.computeIfAbsent(messages.get(i), first -> first));
            RaftLines.Step step = ++raftLines == MOST_RAFT_LINES
                ? new RaftLines.Step(stamp, entry.line(), List.of(RaftMessage.Break.GAP), Optional.empty())
                : new RaftLines.Step(stamp, entry.line(), List.of(shared), transition);
            raftLines -= run.raft.add(step) ? 1 : 0;
            finder.clientText.watch(step::doubt);
        } else {
            overLimit++;
            unreadOfQuorum++;
        }
    }

    /** Kafka warns of a timestamp that is ahead by a millisecond. That delays retention by as much, and blocks nothing. */
    private static boolean isSlightlyAhead(Match message, String text) {
        if (!message.known().id().equals("FUTURE_TIMESTAMP")) {
            return false;
        }
        Matcher times = SEGMENT_TIMES.matcher(text);
        return times.find() && Long.parseLong(times.group(2)) - Long.parseLong(times.group(1)) < HARMLESS_LEAD;
    }

    /** Elections without a leader in between all get the epoch of the first, so that they are counted as one event. */
    private static Match inCampaign(Run run, Match message) {
        if (message.known().id().equals(Life.FOUND_LEADER)) {
            run.campaign = null;
        } else if (message.known().id().equals(Life.ELECTION)) {
            run.campaign = run.campaign == null ? message : run.campaign;
            return run.campaign;
        }
        return message;
    }

    private Run runOf(int ofContext, Match message) {
        if (message == null) {
            return ofContext == Context.NO_NODE ? finder.withoutNode(fresh) : finder.withNode(ofContext, null, fresh);
        }
        String id = message.known().id();
        if (id.equals(Life.START)) {
            return finder.start(fresh);
        }
        if (id.equals(Life.SIGNAL)) {
            return finder.signalled(fresh);
        }
        String self = message.fields().get(Field.SELF);
        int node = ofContext == Context.NO_NODE && self != null ? Context.number(self, 0) : ofContext;
        boolean startup = id.equals(Life.CONTROLLER_STARTS) || id.equals(Life.BROKER_STARTS);
        Run run = node == Context.NO_NODE ? finder.withoutNode(fresh) : finder.withNode(node, startup ? id : null, fresh);
        if (message.known().role().isFatal()) {
            finder.failed(run);
            run.failedWithZooKeeper |= entry.simpleLogger().equals("KafkaServer");
        }
        if (!id.equals(Life.IDENTITY)) {
            return run;
        }
        String cluster = message.fields().get(Field.CLUSTER);
        Run ofCluster = run.cluster == null || run.cluster.equals(cluster) ? run : finder.replace(run, fresh);
        ofCluster.cluster = cluster;
        return ofCluster;
    }

    private void acceptLife(Run run, Match message) {
        switch (message.known().id()) {
            case Life.SETTINGS -> acceptSettings(run);
            case Life.CLOCK -> run.noteClock(stamp, Long.parseLong(message.fields().get(Field.NUMBER)));
            case Life.SHUTDOWN_BEGINS -> acceptShutdown(run, message);
            default -> record(run, 0, message, null);
        }
        run.isStopping |= message.known().id().equals(Life.SIGNAL) || message.known().id().equals(Life.SHUTDOWN_BEGINS);
    }

    /** Each part of a server logs that it shuts down. One sign is enough. */
    private void acceptShutdown(Run run, Match message) {
        if (!run.isStopping) {
            record(run, 0, message, null);
        }
    }

    /** A client cannot reach a process that is starting, but it could forge a later dump. */
    private void acceptSettings(Run run) {
        if (!finder.clientText.isInReach() || run.hasStart && !run.has(Life.READY)) {
            run.noteSettings(entry.more());
        }
    }

    /** Returns the burst that counts the entry. */
    private Burst record(Run run, int text, Match message, Match reason) {
        Burst.Key key = Burst.Key.of(entry, text, message, reason);
        Burst open = run.open.get(key);
        if (open != null && open.reaches(stamp)) {
            open.repeat(stamp, message);
            return open;
        }
        Role role = message == null ? Role.TROUBLE : message.known().role();
        boolean detailed = budget.take(run, key, role, runs);
        if (!detailed) {
            overLimit++;
            key = key.coarse();
            open = run.open.get(key);
            if (open != null) {
                open.repeat(stamp, message);
                return open;
            }
        }
        dumps.addSecretsOf(entry);
        Burst burst = new Burst(key, entry, stamp, message, reason, file, detailed ? Optional.of(this::clean) : Optional.empty());
        run.open.put(key, burst);
        run.bursts.add(burst);
        return burst;
    }

    private String clean(String raw) {
        return cleaned.get(raw, Cleaner::clean);
    }

    private RunFinder finder(Map<Writer, RunFinder> known) {
        if (known.size() == MOST_RUNS && !known.containsKey(entry.writer())) {
            known.clear();
        }
        return known.computeIfAbsent(entry.writer(), unknown -> new RunFinder());
    }

    private Run newRun() {
        if (runs.size() == MOST_RUNS) {
            Run oldest = runs.removeFirst();
            overLimit += oldest.bursts.stream().mapToLong(Burst::count).sum();
            budget.release(oldest);
        }
        runs.add(new Run(entry, stamp, file, dumps));
        runs.getLast().isShort = isShort;
        runs.getLast().lacksCalls = lacksCalls;
        return runs.getLast();
    }
}
