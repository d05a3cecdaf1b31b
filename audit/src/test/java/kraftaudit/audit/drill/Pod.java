package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.print.Quote;

/**
 * Runs a command as in a repair pod: in a PID and a mount namespace of its own, as an ordinary user, with a read-only root. It
 * sees no other node, and can write only to its volume and to one for what is set aside. A move between the two is a copy.
 */
record Pod(Machines machines) {
    private static final String USER = "4711";

    String around(int node, String command) throws IOException {
        // The shell outside the pod handles a redirection, as it does for kubectl exec.
        String[] parts = command.split(" (?=>>)", 2);
        return prepare(node) + enter(node, parts[0]) + (parts.length > 1 ? " " + parts[1] : "");
    }

    /** The pod is killed as soon as a file appears in the metadata log folder, or goes from it. */
    String killedAtFirstWrite(int node, String command) throws IOException {
        String log = Quote.shell(machines.data(node).resolve("__cluster_metadata-0").toString());
        return prepare(node) + "before=$(echo " + log + "/*); " + enter(node, command.split(" >>")[0]) + " & pod=$!; "
            + "while kill -0 $pod 2>/dev/null; do set -- " + log + "/*; [ \"$*\" = \"$before\" ] || kill -9 $pod; done & "
            + "wait $pod; wait";
    }

    /** Only root can hand the volumes to another user. Anybody else is an ordinary user already. */
    private String prepare(int node) throws IOException {
        Files.createDirectories(machines.old());
        return !isRoot() ? "" : "chmod a+x .; chown -R " + USER + " fix* "
            + machines.old() + " " + machines.folder(node) + "/data*; ";
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private String enter(int node, String command) {
        String user = isRoot() ? "setpriv --reuid " + USER + " --regid " + USER + " --clear-groups " : "";
        List<String> inside = new ArrayList<>(List.of("set -e"));
        machines.layout().nodes().stream().filter(other -> other != node)
            .forEach(other -> inside.add("mount -t tmpfs -o ro none " + machines.folder(other)));
        Stream.concat(machines.disks(node).stream(), Stream.of(machines.old()))
            .forEach(volume -> inside.add("mount --bind " + volume + " " + volume));
        inside.addAll(List.of("mount -o remount,bind,ro /", "test ! -w .", "exec " + user + "sh -c " + Quote.shell(command)));
        return "unshare " + (isRoot() ? "" : "--map-root-user ") + "--pid --mount --mount-proc --fork --kill-child sh -c "
            + Quote.shell(String.join("; ", inside));
    }
}
