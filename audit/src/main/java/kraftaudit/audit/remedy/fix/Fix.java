package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;
import kraftaudit.reader.stored.RedactionMarks;

/**
 * Carries out one step of a plan in one log directory. {@code fix.sh} gives it these arguments:
 *
 * <pre>
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID install|release RECORDS ADDED KEPT HIGHEST_EPOCH PLANNED...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID rescue (save|cut FOLDER OFFSET SHAPE)...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID holds ENTRY...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID change EDIT...
 * MODE DIRECTORY OLD NAME NODE CLUSTER_ID DIRECTORY_ID log|segments FOLDER COMPLAINT CONTENT...
 * </pre>
 *
 * <p>MODE is {@code real}, {@code dry}, or {@code verify}, which only succeeds if the disk shows that the step is done. In a
 * real run, {@code install}, {@code rescue} and {@code holds} verify their result too, and print nothing but the receipt.
 * The system property {@code log.dirs} lists all log directories of a node that has several, and {@code inode}
 * tells the directory from a copy of it.
 */
public final class Fix {
    private static final int COMMAND = 7;
    /** Java itself ends with 1 if it cannot run the program, and the script has to tell the two apart. */
    private static final int STOPPED = 4;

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

    public static void main(String[] arguments) throws IOException {
        // Java does not compare the checksums in a jar when it loads a class, but reading the entries does.
        try (ZipInputStream jar = new ZipInputStream(Files.newInputStream(Path.of(System.getProperty("java.class.path"))))) {
            while (jar.getNextEntry() != null) {
                jar.closeEntry();
            }
        }
        System.exit(run(List.of(arguments), new Writes(() -> { }), System.out, System.err) == 0 ? 0 : STOPPED);
    }

    static int run(List<String> arguments, Writes writes, PrintStream out, PrintStream err) {
        try (LogDirectory directory = new LogDirectory(Path.of(arguments.get(1)))) {
            Fix fix = new Fix(arguments, directory, writes);
            String where = "node " + arguments.get(4) + ", " + directory.path() + ": ";
            boolean givesReceipt = !fix.dryRun && List.of("install", "rescue", "holds").contains(arguments.get(COMMAND));
            (givesReceipt ? err : out).println(where + fix.carryOut());
            if (givesReceipt) {
                out.println(where + fix.receipt());
            }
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
        if (Files.exists(directory.path().resolve(RedactionMarks.NOTE))) {
            throw new Refusal(directory.path() + " is a redacted copy, and not the log directory of a node");
        }
        List<String> rest = arguments.subList(COMMAND + 1, arguments.size());
        return switch (arguments.get(COMMAND)) {
            case "change" -> change(new Change(directory.path(), keep(), rest));
            case "rescue" -> rescue(rest);
            case "holds" -> holds(rest);
            case "install" -> install(metadata(rest));
            case "release" -> release(metadata(rest));
            case "log" -> compare(rest, any -> true);
            case "segments" -> compare(rest, file -> file.isSegment() && file.length() > 0);
            default -> throw new Refusal("fix.jar belongs to a different plan: copy the folder again");
        };
    }

    private MetadataRepair metadata(List<String> words) throws IOException, Refusal {
        mustBeOwn();
        directory.mustBeStopped(dryRun);
        return new MetadataRepair(directory, writes, arguments.get(3), words);
    }

    private String install(MetadataRepair repair) throws IOException, Refusal {
        String result = verifies() ? receipt() : repair.install(keep(), dryRun);
        if (verifies() || !dryRun) {
            repair.mustBeFinished();
        }
        return result;
    }

    /** Other steps may have had to correct these files, so they are only compared at the end. */
    private String release(MetadataRepair repair) throws IOException, Refusal {
        directory.mustLetControllerStart(arguments.get(4));
        return repair.release(dryRun);
    }

    /** Compares some files of a metadata log with those that a recovery expects. */
    private static String compare(List<String> words, Predicate<Content> counts) throws IOException, Refusal {
        Set<Content> found = Content.ofLog(Path.of(words.get(0))).stream().filter(counts).collect(Collectors.toSet());
        if (!found.equals(Content.parse(words.subList(2, words.size())))) {
            throw new Refusal(words.get(1));
        }
        return words.get(0) + " is as expected";
    }

    private void mustBeOwn() throws IOException, Refusal {
        directory.mustBelongTo(arguments.get(4), arguments.get(5), arguments.get(6));
    }

    private boolean verifies() {
        return arguments.get(0).equals("verify");
    }

    private void mustNotVerify() throws Refusal {
        if (verifies()) {
            throw new Refusal("node " + arguments.get(4) + " is only partly repaired: run its earlier steps again");
        }
    }

    private String receipt() {
        return "verified " + arguments.get(3) + " (inode " + System.getProperty("inode", "unknown") + ")";
    }

    private String done(String result) {
        return verifies() ? receipt() : "done before: " + result;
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

    private String holds(List<String> words) throws IOException, Refusal {
        mustBeOwn();
        Holdings.mustBeIn(directory.path(), words);
        return verifies() ? receipt() : "its replicas are as they were copied";
    }

    /** Copying changes nothing in the log directory, so only a cut needs a stopped broker. */
    private String rescue(List<String> words) throws IOException, Refusal {
        mustBeOwn();
        Path keep = keep();
        List<Rescue> open = new ArrayList<>();
        for (int i = 0; i < words.size(); i += Rescue.WORDS) {
            Rescue rescue = Rescue.of(directory, keep, words.subList(i, i + Rescue.WORDS));
            rescue.mustBeUnchanged();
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
            bytes += rescue.bytes();
        }
        Writes.needRoom(keep, bytes);
        if (dryRun) {
            return "would save " + bytes + " bytes in " + keep;
        }
        open.sort(Comparator.comparing(Rescue::cuts));
        for (Rescue rescue : open) {
            rescue.carryOut(writes);
            rescue.mustBeUnchanged();
            if (!rescue.isDone()) {
                throw new Refusal("what was saved in " + keep + " differs from the log: "
                    + "check that disk, and run this step again");
            }
        }
        return "saved " + bytes + " bytes in " + keep;
    }
}
