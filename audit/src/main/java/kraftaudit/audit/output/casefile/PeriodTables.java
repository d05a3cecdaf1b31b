package kraftaudit.audit.output.casefile;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Rows;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.table.GenerationPeriod;
import kraftaudit.audit.verdict.table.StalledMoments;
import kraftaudit.audit.views.access.AccessRow;
import kraftaudit.audit.views.access.ClusterAccess;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.changes.ChangeRow;
import kraftaudit.audit.views.changes.ChangesText;
import kraftaudit.audit.views.changes.ClusterChanges;
import kraftaudit.audit.views.changes.StateAt;
import kraftaudit.audit.views.changes.StateRow;
import kraftaudit.audit.views.changes.Wanted;
import kraftaudit.audit.views.logs.ChosenLogs;
import kraftaudit.audit.views.logs.LogsDocument;
import kraftaudit.audit.views.voters.VotersCsv;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.access.AccessQuery;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.state.ClusterState;

/**
 * The tables of a case folder that depend on its period. They are written while the log is read.
 *
 * @param accounts   one for each cluster
 * @param authorizer settings that take precedence over those in the capture
 */
public record PeriodTables(CaptureInput capture, List<PeriodAccount> accounts, Authorizer authorizer, boolean csvRaw) {
    public PeriodTables {
        accounts = List.copyOf(accounts);
    }

    /** @param periods one for each cluster, or none for all of each log */
    public static PeriodTables of(CaptureInput capture, List<Period> periods, Authorizer authorizer, boolean csvRaw)
        throws IOException {
        List<PeriodAccount> accounts = new ArrayList<>();
        for (Analysis analysis : capture.analyses()) {
            accounts.add(new PeriodAccount(analysis, periods.isEmpty() ? PeriodAccount.WHOLE : periods.get(accounts.size())));
        }
        return new PeriodTables(capture, accounts, authorizer, csvRaw);
    }

    /** The capture to audit: it has only the incidents of the period. */
    public CaptureInput narrowed() {
        return new CaptureInput(capture.capture(), capture.clusters(), capture.profile(), capture.schemas(), capture.files(),
            accounts.stream().map(PeriodAccount::narrowed).toList(), capture.textLogs(), capture.jars());
    }

    private CsvForm form() {
        return CsvForm.of(csvRaw, capture.capture());
    }

    public List<PeriodSection> sections() {
        return accounts.stream().flatMap(account -> PeriodWords.section(account).stream()).toList();
    }

    public String coverage() {
        return CoverageCsv.coverage(accounts, form());
    }

    /** The net difference across each gap. */
    public void gaps(Consumer<String> out) {
        CoverageCsv.gaps(accounts, form(), out);
    }

    /** The starts, ends and errors in the text logs; only those of the period if it is given as times. */
    public String logs() {
        long from = accounts.stream().mapToLong(account -> account.period().timeFrom().orElse(Long.MIN_VALUE)).min()
            .orElse(Long.MIN_VALUE);
        long until = accounts.stream().mapToLong(account -> account.period().timeTo().orElse(Long.MAX_VALUE)).max()
            .orElse(Long.MAX_VALUE);
        return LogsDocument.of(ChosenLogs.of(capture.textLogs(), List.of(), ChosenLogs.Filter.between(from, until))).csv(form());
    }

    public String voters() {
        return VotersCsv.during(Rules.checkClusterIds(capture), accounts.stream().map(PeriodAccount::offsets).toList(), form());
    }

    /** The state at the last moment of the period that the copies cover. */
    public void state(Consumer<String> out) throws IOException {
        Rows<StateRow> rows = Rows.csv(out, form(), StateRow.TABLE);
        for (PeriodAccount account : accounts) {
            CaptureHistory cluster = account.analysis().cluster();
            try (StateAt fold = new StateAt(capture, cluster)) {
                boolean atEnd = account.isWhole() || account.lastHeld().orElse(-1) > account.analysis().last().offset();
                Optional<ClusterState> state = atEnd ? account.analysis().orThrow().end()
                    : account.lastHeld().isPresent() ? fold.at(account.lastHeld().getAsLong()) : Optional.empty();
                OptionalLong time = atEnd ? OptionalLong.empty() : account.period().timeTo();
                long committed = StalledMoments.committedEnd(account.analysis(), time);
                state.ifPresent(known -> known.entities()
                    .forEach(entity -> rows.addAll(StateRow.of(cluster, entity, committed))));
            }
        }
        rows.flush();
    }

    public void changes(Consumer<String> out) throws IOException {
        PeriodTables all = acrossGenerations();
        Rows<ChangeRow> rows = Rows.csv(out, all.form(), ChangeRow.TABLE);
        for (PeriodAccount account : all.accounts) {
            CaptureHistory cluster = account.analysis().cluster();
            new ClusterChanges(all.capture, cluster, Wanted.ALL, account.offsets())
                .each(change -> rows.addAll(ChangeRow.of(cluster, change)));
        }
        rows.flush();
    }

    public void sentences(Consumer<String> out) throws IOException {
        PeriodTables all = acrossGenerations();
        for (PeriodAccount account : all.accounts) {
            CaptureHistory cluster = account.analysis().cluster();
            out.accept(new Page(Style.PLAIN).line(0, 2, Words.cluster(cluster)).toString());
            new ClusterChanges(all.capture, cluster, Wanted.ALL, account.offsets())
                .groups(new ChangesText(out, Style.PLAIN, true, account.analysis().profile().levels()));
            out.accept("\n");
        }
    }

    public void access(Consumer<String> out) throws IOException {
        Rows<AccessRow> rows = Rows.csv(out, form(), AccessRow.TABLE);
        for (PeriodAccount account : acrossGenerations().accounts) {
            ClusterAccess.during(account.analysis(), AccessQuery.ALL, authorizer, account.period()).write(rows);
        }
        rows.flush();
    }

    /** The same period, with an account for each generation that it reaches into. */
    public PeriodTables acrossGenerations() throws IOException {
        if (capture.analyses().stream().allMatch(analysis -> analysis.generations().size() == 1)) {
            return this;
        }
        List<GenerationPeriod> shares = new ArrayList<>();
        for (PeriodAccount account : accounts) {
            shares.addAll(GenerationPeriod.of(account.analysis(), account.period()));
        }
        return of(Generations.only(capture, shares.stream().map(GenerationPeriod::generation).toList()),
            shares.stream().map(GenerationPeriod::period).toList(), authorizer, csvRaw);
    }

    /** Each generation once, the newest first, because it begins with the break that is its worst incident. */
    public PeriodTables forIncidents() throws IOException {
        PeriodTables across = acrossGenerations();
        List<PeriodAccount> shares = new ArrayList<>(across.accounts);
        if (shares.size() == accounts.size()) {
            return across;
        }
        Collections.reverse(shares);
        shares.removeIf(share -> SecondLogs.repeatsEarlier(share.analysis()));
        return new PeriodTables(Generations.only(capture, shares.stream().map(PeriodAccount::analysis).toList()), shares,
            authorizer, csvRaw);
    }
}
