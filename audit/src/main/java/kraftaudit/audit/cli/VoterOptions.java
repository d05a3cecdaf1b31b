package kraftaudit.audit.cli;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.output.recover.WantedVoter;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.members.VoterRequest;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.diagnosis.VoterPlan;
import kraftaudit.reader.event.Endpoint;
import picocli.CommandLine.Option;

/** The options of {@code plan} that ask for other voters. */
final class VoterOptions {
    @Option(names = "--voters", paramLabel = "IDS",
        description = "print the steps that change the quorum to these voters, such as 1,2,4; write a new machine or a new "
            + "address as 4=host:port")
    private Optional<String> voters = Optional.empty();

    @Option(names = "--dynamic", description = "print the steps that convert a static quorum to a dynamic one (Kafka 4.1 and "
        + "later)")
    private boolean dynamic;

    boolean areGiven() {
        return voters.isPresent() || dynamic;
    }

    SortedMap<Integer, List<Endpoint>> wanted() throws WrongUsage {
        try {
            return new TreeMap<>(voters.map(WantedVoter::parse).orElse(List.of()).stream()
                .collect(Collectors.toMap(WantedVoter::id, WantedVoter::endpoints)));
        } catch (IllegalArgumentException wrong) {
            throw new WrongUsage("--voters: " + wrong.getMessage());
        }
    }

    VoterPlan plan(AuditReport report) throws WrongUsage {
        String option = voters.isPresent() ? "--voters: " : "--dynamic: ";
        List<ClusterReport> clusters = report.clusters().stream().filter(one -> !Members.of(one.analysis()).isForeign()).toList();
        if (clusters.size() != 1) {
            throw new WrongUsage(option + "expected the copies of one cluster, found " + clusters.size()
                + " histories; `kraft-audit audit` shows them");
        }
        try {
            ClusterReport cluster = clusters.get(0);
            return VoterPlan.of(report, cluster, new VoterRequest(Members.of(cluster.analysis()), wanted(), dynamic));
        } catch (VoterRequest.Refused refused) {
            throw new WrongUsage(option + refused.getMessage());
        }
    }
}
