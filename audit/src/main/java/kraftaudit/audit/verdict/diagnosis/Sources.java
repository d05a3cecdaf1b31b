package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Examined;
import kraftaudit.audit.Examined.Source;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.disk.Disks;
import kraftaudit.audit.facts.history.EndState;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.TakenId;
import kraftaudit.audit.facts.settings.ClusterSettings;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.nodefacts.NodeFacts;
import kraftaudit.audit.rules.start.Joint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.DiskContents;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.cluster.Coverage.Extent;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.lineage.Generation;

/** What was examined of each source of evidence. An all-clear can only be built from this. */
public final class Sources {
    private final Analysis analysis;
    private final Nodes nodes;
    private final String clusterId;
    /** What is wrong with the cluster, whether it runs or not. */
    private final List<Group> trouble;

    private Sources(Analysis analysis, Nodes nodes, String clusterId, List<Group> trouble) {
        this.trouble = trouble;
        this.analysis = analysis;
        this.nodes = nodes;
        this.clusterId = clusterId;
    }

    static List<Examined> of(ClusterReport cluster, List<Group> groups) {
        Analysis analysis = cluster.analysis();
        Nodes nodes = Nodes.of(analysis);
        Sources sources = new Sources(analysis, nodes, cluster.clusterId(), groups.stream()
            .filter(group -> group.clusterId().equals(cluster.clusterId()))
            .filter(group -> group.lead().rootCause() != RootCause.Shared.RUNNING_OR_CRASHED).toList());
        return Stream.of(Source.values()).map(source -> switch (source) {
            case METADATA_LOG -> sources.metadataLog();
            case PARTITION_FOLDERS -> sources.partitionFolders();
            case SETTINGS -> sources.settings();
            case TEXT_LOGS -> sources.textLogs(cluster.textLogs());
            case DISK_SPACE -> sources.ofNodes(source, nodes.all(), "node", Disks.of(analysis).measured(), List.of(), "");
            case NETWORK -> sources.ofNodes(source, nodes.all(), "node", List.of(), List.of(), "");
        }).toList();
    }

    private Examined metadataLog() {
        // If the directory with the log has no meta.properties, another directory of the node names it.
        IntStream named = analysis.nodes().stream().filter(node -> node.id() >= 0 && node.lastTime() > 0).mapToInt(NodeCopy::id);
        List<Integer> copied = IntStream.concat(named, analysis.cluster().copies().stream()
            .filter(copy -> !Members.of(analysis).isImpostor(copy)).flatMapToInt(copy -> copy.id().nodeId().stream()))
            .distinct().sorted().boxed().toList();
        List<Integer> voters = nodes.quorum().voters();
        List<Integer> absent = voters.stream().filter(id -> !copied.contains(id)).toList();
        Coverage coverage = analysis.coverage();
        List<String> missing = new ArrayList<>();
        if (!coverage.holes().isEmpty()) {
            missing.add(CoverageWords.holes(coverage.holes()));
        }
        List<Integer> elsewhere = absent.stream().filter(Joint.inOtherHistories(analysis)::contains).toList();
        List<Integer> notGiven = absent.stream().filter(id -> !elsewhere.contains(id)).toList();
        if (!notGiven.isEmpty()) {
            missing.add(logsOf(notGiven.size()) + nodes.brief(notGiven) + since(notGiven));
        }
        if (!elsewhere.isEmpty()) {
            missing.add("this history on " + nodes.brief(elsewhere) + ", whose copied metadata differs");
        }
        List<Integer> observers = nodes.controllers().stream().filter(id -> !nodes.all().contains(id))
            .filter(id -> !Joint.inOtherHistories(analysis).contains(id) && !analysis.absences().isRetired(id)).toList();
        if (!observers.isEmpty() && !voters.isEmpty()) {
            missing.add("the files of " + nodes.brief(observers) + " (registered, but not voting)");
        }
        int present = voters.size() - absent.size();
        String examined = present == 0 ? logsOf(copied.size()) + (copied.isEmpty() ? "unknown nodes" : nodes.brief(copied))
            : logsOf(present) + share(present, voters.size(), "voter");
        boolean isNew = analysis.last().offset() < 0 && analysis.nodes().stream().noneMatch(NodeCopy::hasFolders)
            && analysis.nodes().stream().map(NodeCopy::id).toList().containsAll(absent);
        Extent extent = coverage.isComplete() && !absent.isEmpty() ? Extent.PARTIAL : coverage.extent();
        return new Examined(clusterId, Source.METADATA_LOG, extent, copied,
            extent == Extent.NOT_EXAMINED ? "" : examined, String.join("; ", missing),
            nodes.quorum().worksWithout(absent) || isNew || notGiven.isEmpty() ? ""
                : "the missing " + logsOf(notGiven.size()) + nodes.brief(notGiven));
    }

    /** Names the restore or wipe before which all these nodes were copied; empty if one of them was never copied. */
    private String since(List<Integer> absent) {
        boolean wereCopied = absent.stream().allMatch(id -> analysis.lineage().earlier().stream()
            .anyMatch(earlier -> !earlier.isSideOfSplit() && !earlier.history().series().of(id).isEmpty()));
        return Generations.beginningOf(analysis).filter(any -> wereCopied).map(start -> " since " + BreakWords.name(start))
            .orElse("");
    }

    private static String logsOf(int count) {
        return count == 1 ? "metadata log of " : "metadata logs of ";
    }

    /** Such as {@code 1 of 3 voters} or {@code all 3 voters}. */
    private static String share(int some, int all, String role) {
        if (some < all) {
            return some + " of " + English.count(all, role);
        }
        return switch (all) {
            case 1 -> "the only " + role;
            case 2 -> "both " + role + "s";
            default -> "all " + English.count(all, role);
        };
    }

    private Examined settings() {
        List<String> limits = new ArrayList<>(UnusedSettings.of(analysis));
        ClusterSettings.of(analysis).doubts().forEach((what, ids) -> limits.add(what + " (" + nodes.brief(ids) + ")"));
        List<Integer> uncompared = NodeFacts.withoutEarlierSettings(analysis);
        if (!uncompared.isEmpty()) {
            limits.add("the earlier settings of " + nodes.brief(uncompared) + " (the last good start did not log them)");
        }
        List<Integer> wanted = nodesOf(group -> group.lead().urgency().isPressing()
            && (group.blame().kind() == CauseKind.SETTING || !group.blame().kind().isShown()))
            .filter(id -> !analysis.settings().containsKey(id)
                || analysis.settings().get(id).form() == ServerSettings.Form.TEXT_LOG).toList();
        return ofNodes(Source.SETTINGS, nodes.all(), "node", List.copyOf(analysis.settings().keySet()), limits,
            request("server.properties", wanted, nodes.all(), "node"));
    }

    /** The nodes of the trouble that a source would help with. Without any trouble, every source widens the all-clear. */
    private Stream<Integer> nodesOf(Predicate<Group> helped) {
        Stream<Integer> ids = trouble.isEmpty() ? nodes.all().stream() : trouble.stream().filter(helped)
            .flatMap(group -> OpenCauses.suspects(group, nodes).stream()).distinct().filter(nodes.all()::contains).sorted();
        List<Integer> underOtherId = TakenId.among(analysis.copiesOfNodes(), analysis.textLogs()).stream()
            .map(TakenId::voter).toList();
        return ids.filter(id -> !isInOtherHistory(id) && !underOtherId.contains(id));
    }

    /** The files of such a node are examined with the history that it has now, so adding them would not help this one. */
    private boolean isInOtherHistory(int id) {
        return !SecondLogs.copiesElsewhere(analysis, id).isEmpty();
    }

    private String request(String files, List<Integer> wanted, List<Integer> all, String role) {
        if (wanted.isEmpty()) {
            return "";
        }
        return wanted.containsAll(all) ? "each " + role + "'s " + files
            : "the " + files + " of " + nodes.brief(wanted) + since(wanted);
    }

    /** Partition folders show what messages are lost, and whether a broker can start without losing any. */
    private boolean needsFolders(Group group) {
        if (group.lead().rootCause().isUnseenLoss()) {
            // Those messages are in no folder any more.
            return false;
        }
        Urgency urgency = group.lead().urgency();
        boolean ofBrokers = !group.lead().partitions().isEmpty() || !Collections.disjoint(group.nodes(), nodes.brokers());
        return urgency == Urgency.ACT_NOW || urgency == Urgency.DOWN || urgency != Urgency.OVER && ofBrokers;
    }

    private Examined textLogs(TextLogs logs) {
        List<String> misread = logs.files().stream().filter(file -> file.missedRecord().isPresent())
            .map(TextLogs.FileRead::name).toList();
        List<Integer> here = logs.nodes().stream().filter(log -> !misread.containsAll(log.files()))
            .flatMapToInt(log -> log.nodeId().stream()).distinct().sorted().boxed().toList();
        List<String> limits = new ArrayList<>(LogWords.unread(logs.files()));
        Set<String> used = Stream.concat(Stream.of(logs), analysis.lineage().earlier().stream().map(Generation::logs))
            .flatMap(some -> some.nodes().stream()).flatMap(log -> log.files().stream()).collect(Collectors.toSet());
        List<String> unused = logs.files().stream().filter(file -> !file.hasMuchUnread() && file.failure().isEmpty())
            .filter(file -> file.lines() > 0)
            .map(TextLogs.FileRead::name).filter(name -> !used.contains(name)).toList();
        if (!unused.isEmpty()) {
            limits.add(UnusedSettings.some(unused) + " (the audit could not tell which node wrote the lines)");
        }
        TextLogs whole = logs.whole();
        List<Integer> wanted = nodesOf(group -> !group.blame().kind().isShown())
            .filter(id -> !here.contains(id) || whole.ofNode(id).isEmpty()).toList();
        Examined read = ofNodes(Source.TEXT_LOGS, nodes.all(), "node", here, limits,
            request(whole == logs ? "server.log" : "whole server.log", wanted, nodes.all(), "node"));
        List<String> releases = logs.nodes().stream().filter(log -> log.nodeId().isPresent())
            .flatMap(log -> log.release().stream()).distinct().sorted().toList();
        return releases.isEmpty() ? read : new Examined(clusterId, Source.TEXT_LOGS, read.extent(), here,
            read.examined() + " (Kafka " + English.and(releases) + ")", read.missing(), read.toAdd());
    }

    /** The shell script of {@code collect} reads no segment, so it does not know where a log ends. */
    private static boolean isOnlyListed(NodeCopy node) {
        return node.disks().stream().map(Disk::contents).filter(DiskContents::listed)
            .flatMap(contents -> contents.folders().stream()).anyMatch(folder -> !folder.log().exact());
    }

    private Examined partitionFolders() {
        List<NodeCopy> copies = analysis.nodes().stream().filter(NodeCopy::hasFolders).toList();
        List<String> limits = new ArrayList<>();
        List<Integer> listed = copies.stream().filter(Sources::isOnlyListed).map(NodeCopy::id).toList();
        List<Integer> excerpts = copies.stream().map(NodeCopy::id).filter(analysis.replicas()::isExcerpt).toList();
        List<Integer> partly = analysis.replicas().nodes().stream().filter(Sources::lacksLogDirectory).map(BrokerCopy::id)
            .toList();
        if (!partly.isEmpty()) {
            limits.add("some log directories of " + nodes.brief(partly));
        }
        if (!listed.isEmpty()) {
            limits.add("contents of the segments on " + nodes.brief(listed) + " (only their names and sizes were collected)");
        }
        if (!excerpts.isEmpty()) {
            limits.add("folders that were not copied from " + nodes.brief(excerpts));
        }
        List<Integer> here = copies.stream().map(NodeCopy::id).toList();
        List<Integer> wanted = nodes.brokers().stream().filter(id -> !here.contains(id) && !hasNoFolders(id)
            && !Members.of(analysis).otherIds().hasPartitions(id)
            || Stream.of(partly, listed, excerpts).anyMatch(incomplete -> incomplete.contains(id)))
            .filter(id -> !isInOtherHistory(id)).toList();
        boolean helps = trouble.isEmpty() || trouble.stream().anyMatch(this::needsFolders)
            || !Collections.disjoint(nodes.shutDown(), wanted);
        return ofNodes(Source.PARTITION_FOLDERS, nodes.brokers(), "broker", here, limits,
            helps ? request("complete log directories", wanted, nodes.brokers(), "broker") : "");
    }

    /** Whether its settings name more directories than were copied, apart from one that may only hold the metadata log. */
    private static boolean lacksLogDirectory(BrokerCopy broker) {
        NodeCopy node = broker.node();
        boolean logElsewhere = !node.disks().get(0).hasMetadataLog()
            && node.settings().filter(settings -> settings.has("metadata.log.dir")).isPresent();
        int accounted = node.disks().size() + node.missingDirectories().size() + (logElsewhere ? 1 : 0);
        return node.hasFolders() && accounted < node.configured().size();
    }

    /**
     * @param all    the nodes that have this source
     * @param here   those of which the capture has it
     * @param limits what is missing even of those
     */
    private Examined ofNodes(Source source, List<Integer> all, String role, List<Integer> here, List<String> limits,
        String toAdd) {
        if (here.isEmpty()) {
            String unused = limits.stream().map(limit -> "; " + limit).collect(Collectors.joining());
            return new Examined(clusterId, source, Extent.NOT_EXAMINED, here, "", source.words() + unused, toAdd);
        }
        List<Integer> absent = all.stream().filter(id -> !here.contains(id)).toList();
        List<String> missing = new ArrayList<>(limits);
        if (!absent.isEmpty()) {
            boolean emptied = source == Source.PARTITION_FOLDERS && absent.stream().allMatch(this::hasNoFolders);
            missing.add(source.words() + " of " + nodes.brief(absent)
                + (emptied ? " (there are none on the disk)" : since(absent)));
        }
        boolean single = here.size() == 1 && absent.isEmpty();
        String whose = single ? "1 " + role : share(here.size(), here.size() + absent.size(), role);
        return new Examined(clusterId, source, missing.isEmpty() ? Extent.COMPLETE : Extent.PARTIAL, here,
            source.words() + " of " + whose,
            String.join("; ", missing), missing.isEmpty() ? "" : toAdd);
    }

    /** Whether a broker was copied, and its disk is empty or no partition is assigned to it. */
    private boolean hasNoFolders(int broker) {
        return analysis.replicas().node(broker).filter(BrokerCopy::blank).isPresent() || EndState.hasNoFolders(analysis, broker);
    }

    /** @param condition stands before the full stop */
    public static String allClear(List<Examined> examined, String condition) {
        List<String> whole = new ArrayList<>();
        boolean partly = false;
        for (Source source : Source.values()) {
            Extent least = examined.stream().filter(one -> one.source() == source).map(Examined::extent)
                .max(Comparator.naturalOrder()).orElse(Extent.NOT_EXAMINED);
            if (least != Extent.NOT_EXAMINED) {
                whole.add(source.words());
                partly |= least == Extent.PARTIAL;
            }
        }
        return whole.isEmpty() ? "Nothing could be examined."
            : "No problem found in " + (partly ? "the examined parts of the " : "the ") + English.and(whole) + condition + ".";
    }

    /** Rows of a name and its words: what was examined, what was not, and the one thing to add. */
    public static List<List<String>> rows(List<Examined> examined) {
        Map<String, String> rows = new LinkedHashMap<>();
        lines(examined, false).forEach(line -> rows.merge(line.get(0), line.get(1), (first, next) -> first + "; " + next));
        return rows.entrySet().stream().map(row -> List.of(row.getKey(), row.getValue())).toList();
    }

    /** The brokers' copies of the metadata log are not needed, so it can be complete with fewer nodes than another source. */
    private static String ofAll(List<Examined> whole) {
        return English.count(whole.stream().flatMap(one -> one.nodes().stream()).distinct().count(), "node");
    }

    /**
     * The same with a row for each source. The sources that are missing altogether share one.
     *
     * @param inShort whether those that are complete share one too
     */
    public static List<List<String>> lines(List<Examined> examined, boolean inShort) {
        List<List<String>> lines = new ArrayList<>();
        List<Examined> whole = examined.stream().filter(one -> one.extent() == Extent.COMPLETE).toList();
        boolean joins = inShort && whole.size() > 1;
        if (joins) {
            add(lines, "Examined", English.and(whole.stream().map(one -> one.source().words()).toList()) + " of "
                + ofAll(whole));
        }
        examined.stream().filter(one -> !joins || !whole.contains(one)).forEach(one -> add(lines, "Examined", one.examined()));
        if (lines.isEmpty() && !examined.isEmpty()) {
            add(lines, "Examined", "nothing");
        }
        Map<Boolean, List<Examined>> absent = examined.stream()
            .collect(Collectors.partitioningBy(one -> one.extent() == Extent.NOT_EXAMINED
                && one.source() != Source.METADATA_LOG));
        absent.get(false).forEach(one -> add(lines, "Not examined", one.missing()));
        List<String> others = new ArrayList<>(absent.get(true).stream().map(Examined::missing).toList());
        // Only the end of a partition's log is read, so a damaged batch before it goes unnoticed.
        if (absent.get(false).stream().anyMatch(one -> one.source() == Source.PARTITION_FOLDERS)) {
            others.add("checksums of older messages");
        }
        add(lines, "Not examined", English.list(others));
        examined.stream().map(Examined::toAdd).filter(words -> !words.isEmpty()).findFirst()
            .ifPresent(words -> add(lines, "To learn more", "add " + words + " to the audit"));
        return lines;
    }

    private static void add(List<List<String>> lines, String name, String words) {
        if (!words.isEmpty()) {
            lines.add(List.of(name, words));
        }
    }
}
