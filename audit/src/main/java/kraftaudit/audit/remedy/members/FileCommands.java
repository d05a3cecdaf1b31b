package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.KafkaCommand;
import kraftaudit.audit.remedy.KafkaCommand.Variable;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;

/** The shell commands that save, move or edit the metadata of one node. Each keeps what was there in a new folder below OLD. */
record FileCommands(Members members, Member member) {
    private static final KafkaCommand NEW_FOLDER = new KafkaCommand("aside=$(mktemp -d \"${OLD:?}/kafka.XXXXXX\") &&",
        List.of(Variable.OLD));
    private static final String ASIDE = "\"$aside\"";

    KafkaCommand save() {
        return inDirectory(directory(), "cp -Rp meta.properties " + FileNames.METADATA_FOLDER + " " + ASIDE);
    }

    /** Whether its partition folders are not this node's in this cluster, so that Kafka would abandon or misuse them. */
    boolean movesPartitions() {
        Machine machine = members.machines().of(member.id()).orElseThrow();
        boolean isStranger = member.has(Trait.CLONE) || !Nodes.of(members.analysis()).brokers().contains(member.id());
        ForeignDisk disk = new ForeignDisk(members, member.id());
        if (disk.hasOtherData()) {
            return !disk.hasLastReplica();
        }
        return member.role() != Role.CONTROLLER && isStranger && machine.hasRecords();
    }

    List<KafkaCommand> setAside() {
        Machine machine = members.machines().of(member.id()).orElseThrow();
        if (movesPartitions()) {
            List<Optional<String>> all = machine.copy().configured().stream().map(Optional::of).toList();
            return (directory().isEmpty() || all.isEmpty() ? List.of(directory()) : all).stream().map(directory ->
                inDirectory(directory, "test -f meta.properties && find . ! -name . -prune ! -name lost+found -exec mv {} "
                    + ASIDE + " \\;")).toList();
        }
        List<String> names = new ArrayList<>(List.of("meta.properties"));
        if (machine.copy().disks().get(0).scan().stream().flatMap(scan -> scan.bootstraps().stream())
            .anyMatch(bootstrap -> !bootstrap.file().isZeroCheckpoint())) {
            names.add("bootstrap.checkpoint");
        }
        machine.log().ifPresent(any -> names.add(FileNames.METADATA_FOLDER));
        KafkaCommand metadata = inDirectory(directory(), "mv " + String.join(" ", names) + " " + ASIDE);
        // Kafka does not format a node as long as any of its directories has another cluster id.
        Stream<String> others = machine.copy().configured().stream().skip(1)
            .filter(path -> members.otherIds().includes(member.id()));
        return Stream.concat(Stream.of(metadata),
            others.map(path -> inDirectory(Optional.of(path), "mv meta.properties " + ASIDE))).toList();
    }

    /** The epoch and the vote stay. The leader is cleared if it is no longer a voter, because Kafka would refuse it. */
    KafkaCommand rewriteState() {
        String file = FileNames.METADATA_FOLDER + "/quorum-state";
        String voters = member.configured().stream().map(id -> "{\"voterId\":" + id + "}").collect(Collectors.joining(","));
        StringBuilder edits = new StringBuilder("s/\"currentVoters\":[^]]*]/\"currentVoters\":[" + voters + "]/");
        Ids.minus(member.inForce(), member.configured())
            .forEach(id -> edits.append("; s/\"leaderId\":").append(id).append(",/\"leaderId\":-1,/"));
        return inDirectory(directory(), "cp -p " + file + " " + ASIDE + " && sed '" + edits + "' \"$aside/quorum-state\" > "
            + file);
    }

    private Optional<String> directory() {
        return members.machines().of(member.id()).map(Machine::copy).flatMap(copy -> copy.path(copy.disks().get(0)))
            .filter(path -> path.startsWith("/"));
    }

    private static KafkaCommand inDirectory(Optional<String> directory, String command) {
        KafkaCommand entered = directory.map(path -> NEW_FOLDER.then("(cd " + Quote.shell(path)))
            .orElse(NEW_FOLDER.then("(cd \"${DATA:?}\"", Variable.DATA));
        return entered.then("&& " + command + ")");
    }
}
