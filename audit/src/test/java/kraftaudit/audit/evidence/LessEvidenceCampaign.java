package kraftaudit.audit.evidence;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.verdict.compliance.TrialCopies;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;

/**
 * {@code LessEvidenceCampaign SEED REDUCTIONS HISTORIES [ARCHIVES]} tries so many reductions of each packed capture, and of so
 * many histories of Kafka's Raft client. ARCHIVES is a pattern for the paths of the captures. With {@code -Dkeep=true}, it keeps
 * each reduced capture that has a violation.
 */
public final class LessEvidenceCampaign {
    private LessEvidenceCampaign() {
    }

    public static void main(String[] arguments) throws Exception {
        long seed = Long.parseLong(arguments[0]);
        int reductions = Integer.parseInt(arguments[1]);
        String archives = arguments.length > 3 ? arguments[3] : ".*";
        Path target = Files.createDirectories(Samples.all().resolveSibling("audit/target"));
        Path work = Files.createTempDirectory(target, "reduced");
        ReducedCaptures reduced = new ReducedCaptures(work);
        for (String archive : Captures.archives().filter(name -> name.matches(archives)).toList()) {
            ofArchive(reduced, archive, seed, reductions);
        }
        for (long history = seed; history < seed + Integer.parseInt(arguments[2]); history++) {
            ofHistory(reduced, history, work, reductions);
        }
        reduced.violations().forEach(System.out::println);
        System.out.println(reduced.violations().size() + " violations in " + reduced.count() + " reduced captures");
        System.exit(reduced.violations().isEmpty() ? 0 : 1);
    }

    static void ofArchive(ReducedCaptures reduced, String archive, long seed, int reductions) throws Exception {
        Path unpacked = Captures.unpacked(Samples.all().resolveSibling(archive));
        for (Path capture : TrialCopies.setsIn(unpacked)) {
            reduced.examine(unpacked.getParent().relativize(capture).toString(), capture, seed, reductions);
        }
    }

    static void ofHistory(ReducedCaptures reduced, long seed, Path work, int reductions) throws Exception {
        reduced.examine("history " + seed, RaftHistory.play(seed, Files.createTempDirectory(work, "raft")).copies(), seed,
            reductions);
    }
}
