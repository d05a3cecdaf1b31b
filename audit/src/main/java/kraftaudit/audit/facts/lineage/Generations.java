package kraftaudit.audit.facts.lineage;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replay;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.order.CopyOrder;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.quorum.describe.Describe;

/** A capture lists only the present of each cluster. The views that are about history get the earlier generations here. */
public final class Generations {
    private Generations() {
    }

    /** The same capture, with these generations in the place of its clusters. */
    public static CaptureInput only(CaptureInput capture, List<Analysis> chosen) {
        return new CaptureInput(capture.capture(), chosen.stream().map(Analysis::cluster).toList(), capture.profile(),
            capture.schemas(), capture.files(), chosen, capture.textLogs(), capture.jars());
    }

    /** Every generation as a cluster of its own, the oldest first. */
    public static CaptureInput all(CaptureInput capture) {
        return only(capture, capture.analyses().stream().flatMap(analysis -> analysis.generations().stream()).toList());
    }

    /** All copies in one replay, for a recovery from an earlier log, which has to get ahead of every later one. */
    public static CaptureInput together(CaptureInput capture) {
        List<CaptureHistory> histories = Replay.regroup(
            all(capture).clusters().stream().flatMap(history -> history.copies().stream()).toList(),
            capture.clusters().stream().flatMap(history -> history.others().stream()).toList(), capture.profile(),
            capture.clusters().get(0).options(), List.of());
        return new CaptureInput(capture.capture(), histories, capture.profile(), capture.schemas(), capture.files());
    }

    public static Generation of(Analysis analysis) {
        return analysis.quorum().generation();
    }

    /** @param any of the same cluster */
    public static Analysis analysisOf(Generation generation, Analysis any) {
        return any.generations().stream().filter(one -> one.cluster() == generation.history()).findFirst().orElseThrow();
    }

    public static Analysis present(Analysis any) {
        return analysisOf(any.lineage().present(), any);
    }

    /** The generations that had a high watermark, the oldest first; the given one if none had. */
    public static List<Analysis> reaching(long highWatermark, Analysis present) {
        List<Generation> all = Describe.reaching(highWatermark, present.lineage());
        return all.isEmpty() ? List.of(present) : all.stream().map(generation -> analysisOf(generation, present)).toList();
    }

    /** The restore or wipe with which a generation's copies begin. */
    public static Optional<Break> beginningOf(Analysis analysis) {
        return analysis.lineage().beginningOf(analysis.cluster());
    }

    /** The generations before this one that have a copy, the oldest first. */
    public static List<Analysis> before(Analysis analysis) {
        return analysis.generations().stream().takeWhile(generation -> generation != analysis.whole()).toList();
    }

    /** The time of the last record in the earlier generations; empty if none of them has a copy. */
    public static OptionalLong endOfEarlierLogs(Analysis analysis) {
        return before(analysis).stream().mapToLong(generation -> generation.last().timestamp()).max();
    }

    /** Names a generation by its beginning, which later copies do not change. It is empty if the cluster has only one. */
    public static String key(Analysis analysis) {
        Optional<Break> beginning = of(analysis).isSideOfSplit() ? of(analysis).endedBy() : beginningOf(analysis);
        return analysis.generations().size() == 1 ? ""
            : beginning.map(event -> "since " + Instant.ofEpochMilli(event.time())).orElse("first");
    }

    /** The breaks that a view of one generation lists, so that the views of all of them list each break once. */
    public static List<Break> breaksOf(Analysis analysis) {
        Generation own = of(analysis);
        if (own.isSideOfSplit()) {
            return List.of();
        }
        Stream<Break> splits = analysis.lineage().earlier().stream().filter(Generation::isSideOfSplit)
            .flatMap(side -> side.endedBy().stream()).filter(split -> analysis.lineage().at(split.time()) == own);
        return Stream.of(beginningOf(analysis).stream(), own.breaks().stream(), splits).flatMap(Function.identity())
            .sorted(Comparator.comparingLong(Break::time)).toList();
    }

    /** The number of the generation that wrote a record of this history at a time, which is negative if it is unknown. */
    public static int number(Analysis analysis, long time) {
        return analysis.lineage().numberAt(time < 0 ? beginningOf(analysis).map(Break::time).orElse(-1L) : time);
    }

    /** The number of the generation in which this history had a high watermark. */
    public static int numberAt(Analysis analysis, long highWatermark) {
        long since = breaksOf(analysis).stream().filter(event -> event.basis() == Break.Basis.EARLIER_COPIES
            || event.undoneFrom() < highWatermark).mapToLong(Break::time).max().orElse(-1);
        return analysis.lineage().numberAt(since);
    }

    /** Whether copies of one node are of different captures. The rest of such a capture can be in another generation. */
    public static boolean areOfDifferentTimes(List<CopyHistory> copies, Analysis any) {
        Map<CopyId, CopyHistory> all = new LinkedHashMap<>();
        any.generations().forEach(one -> one.cluster().copies().forEach(copy -> all.put(copy.id(), copy)));
        CopyOrder order = new CopyOrder(List.copyOf(all.values()), copy -> 0, Set.of());
        return any.generations().size() > 1
            && copies.stream().allMatch(one -> copies.stream().allMatch(two -> one == two || order.areOfTwoTimes(one, two)));
    }

    /** The records that a restore undid, if only a text log shows that they were committed, and some copy has them. */
    public static Optional<Branch> lostTail(Break event, CaptureHistory history) {
        OptionalLong fork = event.fork().stream().mapToLong(Break.Fork::offset).findFirst();
        return history.branches().stream().filter(branch -> !branch.isMain() && branch.forkOffset().equals(fork))
            .max(Comparator.comparingLong(branch -> branch.held().endOffset()));
    }

    /** Each {@link #lostTail} that a node still has, with its restore. The loss in a recovery was accepted, and is left out. */
    public static Map<Branch, Break> lostTails(Analysis analysis) {
        Map<Branch, Break> tails = new LinkedHashMap<>();
        analysis.lineage().breaks().stream().filter(event -> event.isUnfinished() && event.basis() == Break.Basis.TEXT_LOG)
            .filter(Break::lostCommits)
            .forEach(event -> lostTail(event, analysis.cluster()).ifPresent(tail -> tails.put(tail, event)));
        return tails;
    }

    /** Whether an earlier copy ends in a {@link #lostTail}. The quorum can have used its epochs again. */
    public static boolean isOfUndoneTime(CopyHistory copy, Analysis analysis) {
        String name = copy.id().name();
        return !analysis.cluster().series().isCurrent(name) && of(analysis).breaks().stream()
            .filter(event -> event.kind() == Break.Kind.RESTORE && event.basis() == Break.Basis.TEXT_LOG)
            .flatMap(event -> lostTail(event, analysis.cluster()).stream()).anyMatch(tail -> tail.holders().contains(name));
    }
}
