package kraftaudit.audit.cli;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import kraftaudit.audit.output.casefile.CompliancePackage;
import picocli.CommandLine.Option;

/** The long tables that a case folder holds only on request. */
final class TableOptions {
    @Option(names = "--with-state",
        description = "--output: also write state.csv, the cluster's metadata at the end of the log or the period")
    private boolean withState;

    @Option(names = "--with-changes", description =
        "--output: also write changes.csv and changes.txt, every change of the cluster's metadata")
    private boolean withChanges;

    @Option(names = "--with-access", description = "--output: also write access.csv, who could do what from when until when")
    private boolean withAccess;

    void check(CaseOptions folder) throws WrongUsage {
        if (!folder.isGiven() && !tables().isEmpty()) {
            String table = tables().iterator().next().name().toLowerCase(Locale.ROOT);
            throw new WrongUsage("--with-" + table + " requires --output; `kraft-audit " + table + "` prints it");
        }
    }

    Set<CompliancePackage.Table> tables() {
        Set<CompliancePackage.Table> tables = EnumSet.noneOf(CompliancePackage.Table.class);
        if (withState) {
            tables.add(CompliancePackage.Table.STATE);
        }
        if (withChanges) {
            tables.add(CompliancePackage.Table.CHANGES);
        }
        if (withAccess) {
            tables.add(CompliancePackage.Table.ACCESS);
        }
        return tables;
    }
}
