package kraftaudit.audit.views.partitions;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.MessageLoss;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Why;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.start.LeaderAdvice;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;

/** The nodes and the partitions in trouble, for people. */
public final class PartitionsText {
    private static final int SHOWN = 30;

    private final Page page;
    private final Analysis analysis;
    private final Map<Entity, List<Episode>> elections;

    private PartitionsText(Page page, Analysis analysis) {
        this.page = page;
        this.analysis = analysis;
        elections = Episode.only(Episode.Type.UNCLEAN_ELECTION, analysis.health().episodes()).stream()
            .collect(Collectors.groupingBy(election -> election.partition().orElseThrow()));
    }

    /** @param details whether to list every partition */
    public static void write(Page page, ChosenPartitions chosen, Triage triage, boolean details) {
        new PartitionsText(page, chosen.analysis()).write(chosen, triage, details);
    }

    /** One partition with its replicas. */
    public static void write(Page page, Analysis analysis, Outlook partition) {
        new PartitionsText(page, analysis).partition(partition);
    }

    private void write(ChosenPartitions chosen, Triage triage, boolean details) {
        NextStart start = NextStart.of(analysis).under(triage.plan(), analysis.cluster());
        boolean held = start.nodes().stream().anyMatch(node -> node.result() == NextStart.Result.DO_NOT_START);
        String calm = held ? "no problem was found, but not every node may start." : "no problem was found.";
        Set<Entity> shutDown = analysis.incidents().stream().filter(Incident::planned)
            .flatMap(routine -> routine.of(Episode.Type.OFFLINE).stream()).filter(Episode::lasts)
            .flatMap(episode -> episode.partition().stream()).collect(Collectors.toSet());
        Set<String> lost = triage.diagnoses().stream().filter(diagnosis -> diagnosis.urgency() == Urgency.LOST)
            .flatMap(diagnosis -> diagnosis.partitions().stream()).collect(Collectors.toSet());
        List<Outlook> troubled = chosen.partitions().stream().filter(one -> hadCostlyElection(one) || lost.contains(one.name())
                || one.isOffline() && !shutDown.contains(one.partition().orElseThrow())
                || one.replicas().stream().anyMatch(PartitionsText::isOdd))
            .sorted(Comparator.comparing((Outlook one) -> one.replicas().stream().allMatch(row -> row.discard().isEmpty()))
                .thenComparing(one -> !one.isOffline())).toList();
        page.line(0, 2, Words.cluster(analysis.cluster()) + ": " + Names.count(chosen.partitions().size(), "partition") + ", "
            + (troubled.isEmpty() ? calm : Names.number(troubled.size()) + " with problems."));
        chosen.limits().forEach(sentence -> page.line(0, 2, sentence));
        page.heading("At the next start");
        start.nodes().forEach(node -> page.line(2, 4, node(node)));
        (details ? chosen.partitions().stream() : troubled.stream().limit(SHOWN)).forEach(this::partition);
        if (!details && troubled.size() > SHOWN) {
            page.blank().line(0, 2, Names.number(troubled.size() - SHOWN) + " more have problems. --details lists all.");
        }
        List<Problem.Step> lastResort = LeaderAdvice.lastResort(analysis, troubled.stream()
            .filter(one -> one.partition().filter(shutDown::contains).isEmpty()).toList());
        if (!lastResort.isEmpty() && details) {
            page.heading("Instead of the plan, if a broker cannot come back");
            page.line(2, 2, "Set KAFKA to Kafka's installation, BROKER to host:port of a running broker, and CLIENT to a file "
                + "with client settings if any are needed. Then paste each block whole.");
            for (Problem.Step step : lastResort) {
                page.line(7, 7, step.words());
                step.commands().lines().forEach(line -> page.command(9, line));
            }
        } else if (!lastResort.isEmpty()) {
            page.blank().line(0, 2, "If a broker cannot come back, --details shows how to elect another replica.");
        }
    }

    private boolean hadCostlyElection(Outlook outlook) {
        return elections(outlook).stream().anyMatch(election -> analysis.replicas().loss(election).atMost().orElse(1) > 0);
    }

    private static boolean isOdd(Replica replica) {
        return switch (replica.why()) {
            case IN_USE, MATCHES_LEADER, MOVING, NOT_COPIED, CHANGING, NO_METADATA, NOT_COMPARED -> false;
            case MARKED_DELETED -> replica.discard().isPresent();
            default -> true;
        };
    }

    private List<Episode> elections(Outlook outlook) {
        return outlook.partition().map(elections::get).orElse(List.of());
    }

    private String node(NextStart.NodeStart node) {
        List<String> fates = node.fates().entrySet().stream()
            .map(fate -> Names.number(fate.getValue()) + " " + fate.getKey().name().toLowerCase(Locale.ROOT)).toList();
        List<String> left = node.unexamined().stream().map(part -> switch (part) {
            case FOLDERS -> "partition folders";
            case SOME_FOLDERS -> "any folders or log directories that were not copied";
            case CONTROLLERS -> "what the controllers have decided since (add a copy of one)";
            case SEGMENTS -> "segments";
            case SETTINGS -> "server.properties";
            case SOME_SETTINGS -> "some of its settings";
            case CHANGES_UNDER_WAY -> "changes during the copy, because it may have been running";
            case METADATA -> "its metadata, which is missing, damaged or disputed (see audit)";
        }).toList();
        long leadsShort = analysis.replicas().outlooks().stream().flatMap(outlook -> outlook.replicas().stream())
            .filter(replica -> replica.broker() == node.id() && replica.why() == Why.LEADS_SHORT).count();
        return node.name() + switch (node.result()) {
            case DO_NOT_START -> ": DO NOT START";
            case REFUSES -> " REFUSES to start";
            case IMPAIRED -> " starts, but DOES NOT WORK fully";
            case UNKNOWN -> ": unknown";
            case STARTS -> node.unexamined().contains(NextStart.Unexamined.FOLDERS) ? ": not examined" : " starts";
        } + (fates.isEmpty() ? "" : ". Replicas: " + English.list(fates))
            + (leadsShort == 0 ? "" : "; it will lead " + Names.count(leadsShort, "partition") + " that lost committed offsets")
            + (left.isEmpty() ? "" : ". Not examined: " + String.join("; ", left));
    }

    private void partition(Outlook outlook) {
        Optional<Replica> best = BestFolders.of(analysis).in(outlook);
        boolean all = outlook.replicas().stream().noneMatch(one -> one.why() == Why.NOT_COPIED);
        page.blank().line(0, 2, outlook.name() + ": " + outlook.partition().map(Entity::partitionState).map(state ->
            (outlook.isOffline() ? "OFFLINE" : "leader " + (state.leader() < 0 ? "unknown" : state.leader()))
                + best.map(one -> ", best " + (all ? "" : "copied ") + "replica on broker " + one.broker()).orElse(""))
            .orElse("not in the metadata"));
        for (Episode election : elections(outlook)) {
            MessageLoss loss = analysis.replicas().loss(election);
            boolean open = loss.atMost().isEmpty() && loss.holder().isEmpty() && loss.epochStart().isPresent()
                && analysis.replicas().dropped(election).isEmpty() && analysis.replicas().tailsCut(election).isEmpty();
            page.line(2, 4, "Unclean election of broker " + election.node() + " at "
                + Times.second(election.from().timestamp())
                + ": " + LossWords.of(List.of(election), analysis.replicas()) + "."
                + (open ? " Any loss began at offset " + loss.epochStart().getAsLong() + " or before." : ""));
        }
        List<String> dropped = LossWords.dropped(analysis.textLogs().nodes().stream().flatMap(log -> log.truncations().stream())
            .filter(cut -> cut.partition().equals(outlook.name())).toList());
        if (!dropped.isEmpty()) {
            page.line(2, 4, "The text logs say that a replica dropped committed messages: " + English.and(dropped) + ".");
        }
        Stream.concat(outlook.replicas().stream(), outlook.earlier().stream())
            .filter(replica -> analysis.replicas().areExamined())
                .forEach(replica -> replica(replica, elections(outlook).isEmpty()));
    }

    /** @param clean whether the log shows no unclean election of its partition */
    private void replica(Replica replica, boolean clean) {
        PartitionFolder.Extent log = replica.log();
        String holds = replica.folder().filter(folder -> replica.why() != Why.UNREAD).map(folder -> ": "
            + (log.lastEpoch() < 0 ? "" : "epoch " + log.lastEpoch() + ", ") + "end " + (log.exact() ? "" : "at least ")
            + log.end()
            + (folder.highWatermark().isEmpty() ? "" : ", high watermark " + folder.highWatermark().getAsLong())).orElse("");
        String fate = replica.why().fate().name();
        page.line(2, 6, "broker " + (replica.broker() < 0 ? "?" : replica.broker()) + "  " + fate + " ".repeat(11 - fate.length())
            + Stream.of(replica.place() + holds, why(replica.why())).filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; ")));
        replica.discard().ifPresent(discard -> page.line(6, 6, (replica.why() == Why.DIVERGED || replica.why() == Why.EXPIRES
            ? "discards " : "the leader lacks its ") + LossWords.of(discard)
            + (clean && replica.why() == Why.DIVERGED && !discard.losesCommitted() ? "; nothing shows that any was committed"
            : "")));
    }

    private static String why(Why why) {
        return switch (why) {
            case IN_USE, MATCHES_LEADER, DIVERGED, ALREADY_STRAY, MARKED_DELETED -> "";
            case MOVING -> "being moved here from another log directory";
            case LEADS_SHORT -> "it will lead, and lacks committed offsets";
            case DAMAGED_END -> "its last segment is damaged";
            case NO_TOPIC_ID -> "no partition.metadata";
            case TOPIC_DELETED -> "its topic was deleted";
            case UNKNOWN_TOPIC -> "no topic has its id";
            case UNKNOWN_PARTITION -> "the topic has no such partition";
            case NOT_ASSIGNED -> "the broker is not among the replicas";
            case EXPIRES -> "a time index makes retention treat its segment as expired";
            case FOLLOWS_WITHOUT_FOLDER -> "a new log is filled from the leader";
            case LEADS_WITHOUT_FOLDER -> "it will lead with a new, empty log";
            case NOT_IN_LOG_DIRS -> "its directory is not in log.dirs";
            case REPLACED_BY_FUTURE -> "Kafka replaces it with the *-future folder";
            case WRONG_NAME -> "named after another topic";
            case TWICE -> "also in another log directory";
            case BAD_NAME -> "not the name of a partition";
            case MALFORMED_FILE -> "Kafka cannot parse its leader-epoch-checkpoint or partition.metadata";
            case ORDER_DECIDES -> "it lacks committed offsets, and can be elected";
            case NOT_COPIED -> "not copied";
            case UNREAD -> "its files could not be read";
            case CHANGING -> "the node was running, or has run since";
            case NO_METADATA -> "the copied metadata is not enough to decide";
            case NOT_COMPARED -> "these files do not show where it diverges from the leader";
        };
    }
}
