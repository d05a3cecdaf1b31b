package kraftaudit.gui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.lanes.ClusterLanes;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.LaneOrder;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which rows are there at first sight. */
class RowsTest {
    private static ClusterViewModel model(Path capture) throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        ClusterReport report = Rules.check(input).clusters().get(0);
        return new ClusterViewModel(report, ClusterLanes.of(input, report));
    }

    private static ClusterViewModel withCopies(Path capture) throws Exception {
        ClusterViewModel model = model(capture);
        model.layout().get().lines().stream().filter(line -> line.group() == Group.COPIES && line.folded()).findFirst()
            .ifPresent(new LaneOrder(model)::fold);
        return model;
    }

    private static List<String> rows(ClusterViewModel model, Group group) {
        return model.layout().get().lines().stream().filter(line -> line.group() == group).flatMap(line -> line.row().stream())
            .map(Row::title).toList();
    }

    @Test
    void copiesWithTheSameHistoryAreOneRow() throws Exception {
        assertEquals(List.of("node1, node4", "node2, node3"),
            rows(withCopies(Samples.folder("lost-voter-change")), Group.COPIES));
        assertEquals(List.of(), rows(model(Samples.folder("night-of-trouble")), Group.COPIES), "healthy copies are folded");
        ClusterViewModel night = withCopies(Samples.folder("night-of-trouble"));
        assertEquals(List.of("6 copies"), rows(night, Group.COPIES));
        night.choice().set(new Layout.Choice(List.of(), List.of(), Set.of(), Set.of()));
        assertEquals(List.of("6 copies", "node1", "node2", "node3", "node11", "node12", "node13"), rows(night, Group.COPIES));
    }

    @Test
    void aFoldedRowCoversTheTimesOfAllItsCopies(@TempDir Path folder) throws Exception {
        WrittenLog log = WrittenLog.of("lead 1 + kraft 1 + voters 1 2; mv 21; noop 96");
        for (int id = 1; id <= 2; id++) {
            log.upTo(20).node("an-id", id, 1).file("kraft-audit-collect.txt", notes(20))
                .write(folder.resolve("2023-11-14/node" + id));
            log.node("an-id", id, 1).without("__cluster_metadata-0/00000000000000000000.log").segment(15, log.bytes(15, 100))
                .leaderEpochs(List.of(new long[] {1, 15})).checkpoint(15, 1, Checkpoints.dynamic(1, WrittenLog.START + 14_000,
                    WrittenLog.START + 14_000, log.voters(), DataValues.metadataVersion(21)))
                .file("kraft-audit-collect.txt", notes(100)).write(folder.resolve("2023-11-15/node" + id));
        }
        Row folded = withCopies(folder).layout().get().lines().stream().filter(line -> line.group() == Group.COPIES)
            .flatMap(line -> line.row().stream()).findFirst().orElseThrow();
        assertEquals("node1, node2", folded.title());
        for (long time : List.of(WrittenLog.START + 5_000, WrittenLog.START + 90_000)) {
            assertEquals(1, folded.lanes().stream().mapToInt(lane -> lane.between(Axis.TIME, time, time + 1).size()).sum());
        }
    }

    private static byte[] notes(int second) {
        Instant begun = Instant.ofEpochMilli(WrittenLog.START);
        String look = " at " + begun.plusSeconds(second) + "\n lock unknown\n";
        return ("kraft-audit collect 1\nhost kafka\ndirectory /data\n" + look + look + " followed-since " + begun + "\n")
            .getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aCopyWithTroubleOfItsOwnIsSeenAtOnce(@TempDir Path folder) throws Exception {
        Path capture = folder.resolve("capture");
        Samples.copy(Samples.folder("lost-voter-change"), capture);
        Path log = capture.resolve("node3/__cluster_metadata-0/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length - 10] ^= 1;
        Files.write(log, bytes);
        assertEquals(List.of("node1, node4", "node2", "node3"), rows(model(capture), Group.COPIES));
        // Nothing is damaged, but the checkpoint of node1 lacks two users. It holds as much of the log as node11.
        assertEquals(List.of("node1", "node2, node3", "node11"), rows(model(Samples.folder("wrong-checkpoint")), Group.COPIES));
    }

    @Test
    void theControllersReplaceTheSingleVoters() throws Exception {
        assertEquals(List.of("committed voters", "controller 1", "controller 2", "controller 3", "controller 4"),
            rows(model(Samples.folder("lost-voter-change")), Group.VOTERS));
    }

    @Test
    void theLeaderHasALaneOnTopOnlyInASplit() throws Exception {
        assertEquals(List.of("commits", "voters to spare"), rows(model(Samples.folder("lost-voter-change")), Group.QUORUM));
        // Here two quorums committed different records, so neither branch was lost.
        assertEquals(List.of("commits", "leader", "leader"), rows(model(Samples.folder("split-quorum")), Group.QUORUM));
    }

    @Test
    void whatIsSelectedIsOpened() throws Exception {
        ClusterViewModel model = model(Samples.folder("lost-voter-change"));
        assertEquals(List.of("cluster id check"), rows(model, Group.LEVELS));
        for (Lane lane : Row.of(model.whole()).stream().flatMap(row -> row.lanes().stream()).toList()) {
            lane.items().stream().filter(Item::isPlaced).findFirst().ifPresent(item -> {
                model.arrangeAsUsual();
                model.show(item);
                Lane its = model.lane(item).orElseThrow();
                assertTrue(model.layout().get().lines().stream().flatMap(line -> line.row().stream())
                    .anyMatch(row -> row.lanes().contains(its)), lane.name() + " of " + lane.row());
            });
        }
    }

    @Test
    void partitionsWithoutALeaderAreNoTroubleOnceAllBrokersWereShutDown() throws Exception {
        assertTrue(planned("dynamic-4.1"));
        assertFalse(planned("night-of-trouble"), "broker 13 was killed");
    }

    @Test
    void aBrokerThatWasShutDownIsTroubleWhilePartitionsLackALeader() throws Exception {
        ClusterViewModel night = withCluster("night-of-trouble");
        List<Item> broker = night.whole().lanes().stream().filter(lane -> lane.name().equals("broker 11")).findFirst()
            .orElseThrow().items();
        List<Boolean> planned = broker.stream().filter(item -> item.label().equals("shut down"))
            .map(Item::isRoutine).toList();
        assertEquals(List.of(true, false), planned, "it came back after the first time");
    }

    @Test
    void theMarkOfALostChangeDiffersFromNotes() throws Exception {
        List<Look> marks = model(Samples.folder("lost-voter-change")).whole().lanes().stream()
            .filter(lane -> lane.group() == Group.FINDINGS).flatMap(lane -> lane.items().stream())
            .sorted(Comparator.comparing(Item::label)).map(item -> Look.of(item, 0)).toList();
        assertEquals(List.of(Look.NOTE, Look.NOTE, Look.NOTE, Look.NOTE, Look.NOTE, Look.LOST_CHANGE), marks,
            "E09, H07, H08, R02, V07 and V10");
    }

    private static boolean planned(String sample) throws Exception {
        ClusterViewModel model = withCluster(sample);
        List<Item> leaderless = model.whole().lanes().stream().flatMap(lane -> lane.items().stream())
            .filter(item -> item.kind() == Kind.LEADERLESS).toList();
        return leaderless.get(leaderless.size() - 1).isRoutine();
    }

    private static ClusterViewModel withCluster(String sample) throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(Samples.folder(sample)), Pipe.Settings.defaults());
        ClusterReport report = Rules.check(capture).clusters().get(0);
        return new ClusterViewModel(report, ClusterLanes.of(capture, report));
    }
}
