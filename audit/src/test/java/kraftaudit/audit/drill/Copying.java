package kraftaudit.audit.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How an operator takes the first copies. When a plan asks for new ones, they are whole and taken together.
 *
 * @param seconds  from the first copy to the last
 * @param collects whether the script of {@code collect} takes them
 * @param order    the machines that are copied
 */
record Copying(int seconds, boolean collects, boolean withTextLogs, List<Integer> order) {
    /** @param needed the machines that are never left out */
    static Copying draw(Random random, List<Integer> machines, List<Integer> needed) {
        List<Integer> order = new ArrayList<>(machines);
        Collections.shuffle(order, random);
        if (random.nextBoolean()) {
            order.stream().filter(node -> !needed.contains(node)).findFirst().ifPresent(order::remove);
        }
        return new Copying(random.nextInt(3) == 0 ? 40 + random.nextInt(81) : 0, random.nextBoolean(), random.nextInt(4) > 0,
            order);
    }

    Path take(QuorumMachines machines, String name) throws Exception {
        Path copies = Files.createDirectories(machines.work().resolve(name));
        Files.writeString(machines.work().resolve("collect.sh"), Operator.product(Stream.of("collect")));
        for (int node : order) {
            Thread.sleep(node == order.get(0) ? 0 : seconds * 1_000L / (order.size() - 1));
            String logs = (collects ? "--logs " : "") + machines.folder(node).resolve("logs") + " ";
            String paths = (withTextLogs ? logs : "") + Stream.of(machines.metadata(node), machines.data(node),
                machines.config(node)).distinct().map(Path::toString).collect(Collectors.joining(" "));
            Path copy = Files.createDirectories(copies.resolve("node" + node));
            // A running node can rename a file while it is copied.
            machines.run(node, collects ? "sh collect.sh " + paths + " | tar -xf - -C " + copy
                : "cp -a %1$s %2$s || cp -a %1$s %2$s".formatted(paths, copy));
        }
        return copies;
    }
}
