package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.copies.Copies;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.members.KeptInstead;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;

/** The rows that the first screen has for a cluster. Offsets, and the ways to prove more, are left to the full answers. */
record Brief(ClusterAnswers answers, ClusterReport report, Recovery recovery, Triage triage, List<Reformatted> reformatted) {

    List<Answer> rows() {
        boolean isCalm = triage.certain().stream().noneMatch(diagnosis -> diagnosis.urgency().isPressing());
        List<Answer> rows = new ArrayList<>(List.of(voters()));
        if (isCalm) {
            CalmFacts.voterChanges(report.analysis()).ifPresent(rows::add);
        }
        rows.add(answers.kip1262().brief(report));
        otherFormat().ifPresent(words -> rows.add(new NodeAnswer(answers.kip1262().asCheck().question(), words, "")));
        ClusterFacts.emptyClusterId(report.analysis()).ifPresent(rows::add);
        oldOrNew().ifPresent(which -> rows.add(new NodeAnswer("Metadata log", which, "")));
        answers.overview().nodes().stream().skip(1).forEach(rows::add);
        if (recommendsSource()) {
            rows.add(new NodeAnswer(answers.recoverFrom().question(), source(), ""));
        }
        // The old log of a reformatted quorum does not show the present.
        if (reformatted.stream().noneMatch(pair -> pair.old() == history())) {
            MemberRows.table(report.analysis()).rows().forEach(row -> rows.add(new NodeAnswer(row.name(), row.words(), "")));
        }
        if (isCalm) {
            CalmFacts.behind(report.analysis().whole()).ifPresent(rows::add);
            CalmFacts.settings(report.analysis().whole(), false).ifPresent(rows::add);
            CalmFacts.withoutReplicas(report.analysis().whole()).ifPresent(rows::add);
            CalmFacts.notes(report, triage).ifPresent(rows::add);
        }
        if (triage.certain().stream().allMatch(one -> one.urgency() == Urgency.OVER || one.rootCause().isUnseenLoss())) {
            ClusterFacts.withoutVersion(report.analysis().whole()).ifPresent(rows::add);
            ClusterFacts.withoutTopics(report.analysis().whole()).ifPresent(rows::add);
            ClusterFacts.open(report.analysis()).stream().map(NodeAnswer::doubt).forEach(rows::add);
        }
        doubts().stream().map(NodeAnswer::doubt).forEach(rows::add);
        answers.overview().changesRow().ifPresent(rows::add);
        return rows;
    }

    private CaptureHistory history() {
        return report.cluster();
    }

    private Optional<String> otherFormat() {
        Profile profile = report.analysis().profile();
        return profile.replaces().map(assumed -> "KIP-1262 is still a draft, so Kafka builds differ in how they store "
            + "the cluster id. The audit detected this build's format automatically (record type " + profile.apiKey() + ", "
            + "feature level " + profile.firstLevel() + ").");
    }

    /** The histories before and after a new format have the same cluster id, and so the same heading. */
    private Optional<String> oldOrNew() {
        if (reformatted.stream().anyMatch(pair -> pair.anew() == history())) {
            return Optional.of("This is the NEW log, which began when the quorum was reformatted.");
        }
        return reformatted.stream().filter(pair -> pair.old() == history()).findAny()
            .map(pair -> "This is the OLD log, from before the quorum was reformatted.");
    }

    /** A single id would look like the number of voters. */
    private Answer voters() {
        CommittedVoters voters = CommittedVoters.ofPresent(report.analysis());
        return voters.ids().size() != 1 ? voters
            : new NodeAnswer(voters.question(), Nodes.of(report.analysis()).name(voters.ids()), voters.reason());
    }

    /** Between two histories, the plan itself offers the choice. */
    private boolean recommendsSource() {
        return !history().conflict() && triage.sides().isEmpty()
            && triage.plan().stream().filter(step -> step.clusterId().equals(answers.clusterId()))
                .anyMatch(step -> Action.Type.of(step) == Action.Type.RECOVER_QUORUM);
    }

    private String source() {
        Optional<String> copy = answers.recoverFrom().copy();
        Optional<KeptInstead> instead = KeptInstead.of(report.analysis());
        if (copy.isEmpty()) {
            return instead.isPresent() ? answers.recoverFrom().reason() : "There is no metadata to recover from.";
        }
        if (instead.isPresent()) {
            boolean isNew = instead.get().reason() == KeptInstead.Reason.NEW;
            return "the " + (isNew ? "NEW" : "OLD") + " log, not this one";
        }
        String owner = Copies.owners(report.analysis(), List.of(copy.get()));
        String warning = signsOfMore().isEmpty() ? "" : "Do NOT recover yet, because there may be later records (see below). ";
        CopyHistory source = history().copy(copy.get()).get();
        if (source.held().isEmpty() && !source.checkpoints().isEmpty()) {
            return warning + "There is no segment. All that can be recovered is the checkpoint of " + owner + " at offset "
                + source.checkpoints().getLast().id().endOffset() + ".";
        }
        return warning + "The best choice is the metadata log of " + owner + ". "
            + English.sentences(RecoverFrom.reasons(history(), recovery, Nodes.of(report.analysis())::brief, List.of())) + ".";
    }

    /** The last records of a healthy cluster are rarely proven, so that is only said if something else is in doubt. */
    private List<String> doubts() {
        List<String> rules = answers.undecided().rules();
        boolean cut = report.findings().stream().anyMatch(finding -> Unread.isLogEnd(finding, history()));
        boolean asked = history().options().highWatermark().isPresent();
        boolean inDoubt = cut || !rules.isEmpty()
            || triage.diagnoses().stream().anyMatch(one -> !one.rootCause().isUnseenLoss() && troublesQuorum(one));
        List<String> assumed = AnswerWords.assumptions(QuorumHistory.of(report.analysis().quorum()).present());
        if (!asked && !inDoubt && !recommendsSource()) {
            return assumed;
        }
        List<String> doubts = new ArrayList<>();
        // The records behind a stalled change are known not to be committed.
        boolean isStalled = ChangeVerdicts.ongoingStall(history()).isPresent();
        history().main().map(main -> main.held().endOffset() - main.provenEnd()).filter(count -> count > 0 && !isStalled)
            .ifPresent(count -> doubts.add(unproven("the last "
                + (count == 1 ? "metadata record" : Names.count(count, "metadata record")))));
        history().main().filter(main -> !main.undecidedBeforeGaps().isEmpty())
            .ifPresent(main -> doubts.add(unproven(QuorumWords.beforeGaps(main) + " in the metadata log")));
        if (!doubts.isEmpty() && StoppedAnswer.of(report.analysis()).isPresent()) {
            doubts.add("If all nodes were stopped when you copied the files, repeat the audit with --stopped. The audit may "
                + "then be able to prove that those records were committed.");
        }
        Undecided.unused(history()).ifPresent(why -> doubts.add("--high-watermark " + why + "."));
        if (cut) {
            doubts.add("At least one copy of the metadata log is cut short, so the audit may have missed the newest records.");
        }
        signsOfMore().forEach(sign -> doubts.add("The quorum may have later records: " + sign + "."));
        if (!rules.isEmpty()) {
            doubts.add("The audit could not finish " + Names.count(rules.size(), "check") + " (" + English.list(rules)
                + "). Add --details to see why.");
        }
        doubts.addAll(assumed);
        return doubts;
    }

    private List<String> signsOfMore() {
        return recovery.best().isEmpty() ? List.of()
            : RecoverFrom.signsOfMore(history(), recovery, Nodes.of(report.analysis())::brief);
    }

    private static String unproven(String records) {
        return "The files do not show whether the quorum committed " + records + ".";
    }

    private boolean troublesQuorum(Diagnosis diagnosis) {
        boolean ofQuorum = diagnosis.findings().isEmpty()
            || diagnosis.findings().stream().anyMatch(finding -> finding.rule().family().isAboutTheQuorum());
        return ofQuorum && diagnosis.urgency() != Urgency.OVER && diagnosis.clusterId().equals(answers.clusterId());
    }
}
