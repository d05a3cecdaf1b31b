package kraftaudit.audit.fix;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Carries out one step of a plan in one log directory. {@code fix.sh} gives it these arguments:
 *
 * <pre>
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID block|install FILE CHECKSUM FROM BASE KEPT LENGTH LAST LENGTH
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID rescue (save|cut FOLDER OFFSET LAST LENGTH)...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID holds (FOLDER LAST LENGTH)...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID change EDIT...
 * </pre>
 *
 * <p>MODE is {@code real}, {@code dry}, or {@code verify}, which only succeeds if the disk shows that the step is done.
 */
public final class Fix {
    private static final int COMMAND = 7;

    private final List<String> arguments;
    private final boolean dryRun;
    private final LogDirectory directory;
    private final Writes writes;

    private Fix(List<String> arguments, LogDirectory directory, Writes writes) {
        this.arguments = arguments;
        dryRun = !arguments.get(0).equals("real");
        this.directory = directory;
        this.writes = writes;
    }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), new Writes(() -> { }), System.out, System.err));
    }

    static int run(List<String> arguments, Writes writes, PrintStream out, PrintStream err) {
        try (LogDirectory directory = new LogDirectory(Path.of(arguments.get(1)))) {
            out.println("node " + arguments.get(4) + ", " + directory.path() + ": "
                + new Fix(arguments, directory, writes).carryOut());
            return 0;
        } catch (Refusal refusal) {
            err.println("STOPPED: " + refusal.getMessage());
        } catch (IOException | InvalidPathException failure) {
            err.println("STOPPED: " + failure + ". Nothing is lost. Remove the cause, and run this step again.");
        }
        return 1;
    }

    private Path keep() throws IOException, Refusal {
        return directory.outside(arguments.get(2)).resolve(arguments.get(3));
    }

    private String carryOut() throws IOException, Refusal {
        String command = arguments.get(COMMAND);
        List<String> rest = arguments.subList(COMMAND + 1, arguments.size());
        if (command.equals("change")) {
            return change(new Change(directory.path(), keep(), rest));
        }
        mustBeOwn();
        if (command.equals("rescue")) {
            return rescue(rest);
        } else if (command.equals("holds")) {
            return holds(rest);
        }
        MetadataRepair repair = new MetadataRepair(directory, writes, MetadataRepair.Patch.of(rest));
        if (repair.isDone()) {
            return done("this controller has the repair");
        }
        mustNotVerify();
        directory.mustBeStopped(dryRun);
        return command.equals("block") ? repair.block(dryRun) : repair.install(keep(), dryRun);
    }

    private void mustBeOwn() throws IOException, Refusal {
        directory.mustBelongTo(arguments.get(4), arguments.get(5), arguments.get(6));
    }

    private boolean verifies() {
        return arguments.get(0).equals("verify");
    }

    private void mustNotVerify() throws Refusal {
        if (verifies()) {
            throw new Refusal("node " + arguments.get(4) + " has not got all of the repair: run its earlier steps again");
        }
    }

    private String done(String result) {
        return verifies() ? "verified " + arguments.get(3) : "done before: " + result;
    }

    /** A change can give the directory another identity, so that is only compared while there is something to do. */
    private String change(Change change) throws IOException, Refusal {
        if (change.isDone()) {
            return done("nothing is left to change");
        }
        mustNotVerify();
        mustBeOwn();
        directory.mustBeStopped(dryRun);
        return change.carryOut(writes, dryRun);
    }

    /** The repair lets these folders lead, so they must still end where they did in the copy. */
    private String holds(List<String> words) throws IOException, Refusal {
        for (int i = 0; i < words.size(); i += 3) {
            LogFolder folder = new LogFolder(directory.path().resolve(words.get(i)));
            if (!folder.endsWith(Long.parseLong(words.get(i + 1)), Long.parseLong(words.get(i + 2)))) {
                throw Refusal.changed(words.get(i));
            }
        }
        return done("its complete replicas are unchanged");
    }

    /** Copying changes nothing in the log directory, so only a cut needs a stopped broker. */
    private String rescue(List<String> words) throws IOException, Refusal {
        Path keep = keep();
        List<Rescue> open = new ArrayList<>();
        for (int i = 0; i < words.size(); i += Rescue.WORDS) {
            Rescue rescue = Rescue.of(directory, keep, words.subList(i, i + Rescue.WORDS));
            if (!rescue.isDone()) {
                open.add(rescue);
            }
        }
        if (open.isEmpty()) {
            return done("what was saved is in " + keep);
        }
        mustNotVerify();
        if (open.stream().anyMatch(Rescue::cuts)) {
            directory.mustBeStopped(dryRun);
        }
        long bytes = 0;
        for (Rescue rescue : open) {
            rescue.mustBeUnchanged();
            bytes += rescue.bytes();
        }
        Writes.needRoom(keep, bytes);
        if (dryRun) {
            return "would save " + bytes + " bytes in " + keep;
        }
        open.sort(Comparator.comparing(Rescue::cuts));
        for (Rescue rescue : open) {
            rescue.carryOut(writes);
            if (!rescue.cuts()) {
                rescue.mustBeUnchanged();
            }
        }
        return "saved " + bytes + " bytes in " + keep;
    }
}
