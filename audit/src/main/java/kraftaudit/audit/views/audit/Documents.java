package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import kraftaudit.audit.Examined;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.StoppedAnswer;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.QuorumState;
import kraftaudit.reader.record.Profile;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.CopyId;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.clusterid.ClusterIdWrites;
import kraftaudit.replay.quorum.watermark.Watermarks;

/** The JSON documents of the commands. A component that can be unknown is optional and becomes {@code null}. */
public final class Documents {
    private Documents() {
    }

    /**
     * Output of {@code audit}; {@code answers} holds the same as the first screen of the text.
     *
     * @param diagnoses the most urgent first
     */
    public record AuditDocument(int schemaVersion, Product tool, List<DiagnosisEntry> diagnoses, List<PlanStep> plan,
                                List<Examined> examined, AnswersDocument answers, ProfileDocument profile, String verdict,
                                Optional<Severity> worst, Counts counts, List<ClusterDocument> clusters,
                                List<OutcomeDocument> captureOutcomes, List<FindingDocument> findings,
                                List<FileDocument> filesNotUsed) {
    }

    /**
     * Output of {@code voters}.
     *
     * @param quorum the answers for the moment of {@code --at}, or else for the present, in the order of the clusters
     */
    public record VotersDocument(int schemaVersion, Product tool, OptionalLong at, List<ClusterVoters> clusters,
        Optional<String> outcome, List<QuorumAt> quorum) {
    }

    /** Output of {@code rules}. */
    public record RulesDocument(int schemaVersion, Product tool, List<RuleDocument> rules) {
    }

    /** A cluster in {@code voters}; {@code stoppedProves} is what {@code --stopped} would decide, null if nothing. */
    public record ClusterVoters(String clusterId, List<CopyDocument> copies, List<BranchDocument> branches,
        List<ChangeDocuments.StrainDocument> strained, Optional<ChangeDocuments.StoppedDocument> stoppedProves) {
    }

    /** @param needs what must be in the capture, in words */
    public record RuleDocument(String id, String title, Severity severity, List<String> needs, List<String> explainedBy) {
    }

    /** Which record key and level carry KIP-1262. */
    public record ProfileDocument(String name, int apiKey, int firstLevel, boolean provisional) {
    }

    /** Outcomes by kind and findings by severity, over all clusters. */
    public record Counts(long held, long broken, long notApplicable, long undecided, long violations, long irregular,
        long notes) {
    }

    /**
     * A cluster in {@code audit}.
     *
     * @param changes       of the voters and of kraft.version, on every branch
     * @param strained      assumptions of proofs that this capture weakens
     * @param stoppedProves what {@code --stopped} would decide, null if nothing
     */
    public record ClusterDocument(String clusterId, List<String> clusterIds, boolean conflict, List<String> tiedByIdOnly,
        List<CopyDocument> copies, List<DirectoryDocument> otherDirectories, List<BranchDocument> branches,
        List<ChangeDocuments.ChangeDocument> changes, List<ChangeDocuments.StrainDocument> strained,
        Optional<ChangeDocuments.StoppedDocument> stoppedProves, List<ClusterIdDocument> clusterIdRecords,
        List<OutcomeDocument> outcomes) {
    }

    /** A copy and how far it goes; {@code endOffset} is exclusive. */
    public record CopyDocument(String name, String label, OptionalInt nodeId, Optional<String> directoryId,
        Optional<String> clusterId, long startOffset, long endOffset, OptionalInt lastEpoch, OptionalInt quorumStateEpoch,
        OptionalInt quorumStateLeader, List<String> checkpoints) {
    }

    /** A log directory without a metadata log. */
    public record DirectoryDocument(String name, String label, OptionalInt nodeId, Optional<String> directoryId,
        Optional<String> clusterId) {
    }

    /**
     * A branch: offsets from {@code startOffset} to {@code endOffset} (exclusive); everything below {@code provenEnd} is proven.
     * If it is not {@code main} and has no {@code forkOffset}, it shares no offset with the main branch, and nothing shows
     * whether they part.
     */
    public record BranchDocument(boolean main, OptionalLong forkOffset, long startOffset, long endOffset, long provenEnd,
        long exposedEnd, List<String> copies, List<ProofDocument> proofs, List<SpanDocument> committedVoters) {
    }

    /** A proof for every offset below {@code endOffset}. */
    public record ProofDocument(String kind, long endOffset, OptionalInt epoch, long shownAt, Optional<String> timestamp,
                                boolean exposed, List<EvidenceDocument> evidence, List<String> assumptions) {
    }

    /** A place that a proof rests on. */
    public record EvidenceDocument(String copy, String file, long position, long length, OptionalLong offset) {
    }

    /**
     * Committed voters for high watermarks from {@code highWatermarkFrom} to {@code highWatermarkTo}, both inclusive; {@code
     * heldBy} are the copies that hold the record or checkpoint where the span begins, and {@code assumptions} what the set
     * assumes apart from its proofs. Both high watermarks are -1 if the status is LOST.
     */
    public record SpanDocument(long highWatermarkFrom, long highWatermarkTo, Optional<String> status, List<String> proof,
        String source, OptionalLong votersOffset, OptionalInt votersEpoch, Optional<String> votersTimestamp,
        Optional<PlaceDocument> place, OptionalInt kraftVersion, Optional<List<VoterDocument>> voters, List<String> heldBy,
        Optional<String> why, List<String> assumptions) {
    }

    /** Bytes of a file. */
    public record PlaceDocument(String file, long position, long length) {
    }

    /** A voter; {@code directoryId} and {@code kraftVersion} are unknown in a static set. */
    public record VoterDocument(int id, Optional<String> directoryId, List<String> endpoints,
        Optional<RangeDocument> kraftVersion) {
    }

    /** Supported levels, both inclusive. */
    public record RangeDocument(int min, int max) {
    }

    /** A ClusterIdRecord that takes effect. */
    public record ClusterIdDocument(String clusterId, long offset, int epoch, Optional<String> timestamp, OptionalInt writer,
        String copy, PlaceDocument place) {
    }

    /** @param why reason for "not applicable" and "undecided"; for "broken", what else is undecided */
    public record OutcomeDocument(String ruleId, String title, Severity severity, String outcome, OptionalLong examined,
                                  Optional<String> why, List<FindingDocument> findings) {
    }

    /**
     * A finding; {@code message} is the sentence in the text report, {@code locator} the place as {@code dump} and {@code gui}
     * take it.
     */
    public record FindingDocument(String ruleId, Severity severity, Optional<String> copy, OptionalLong offset, OptionalInt epoch,
                                  Optional<String> timestamp, Optional<PlaceDocument> place, String subject, String expected,
                                  String found,
                                  String message, Optional<String> locator) {
    }

    /** A file that was seen and not used, and why. */
    public record FileDocument(String name, String kind, long length, String why) {
    }

    /** @param options with which the capture was read, for the commands of the plan */
    public static AuditDocument audit(AuditReport report, List<String> options) {
        Counts counts = new Counts(report.count(Outcome.Held.class), report.count(Outcome.Broken.class),
            report.count(Outcome.NotApplicable.class), report.count(Outcome.Undecided.class), report.count(Severity.VIOLATION),
            report.count(Severity.IRREGULAR), report.count(Severity.NOTE));
        Answers answers = Answers.of(report).readWith(options);
        return new AuditDocument(Product.SCHEMA_VERSION, Product.THIS, TriageTables.entries(answers.triage()), answers.triage()
            .plan(),
            answers.triage().examined(), AnswersDocument.of(answers), profile(report.profile()),
            Words.verdict(report, answers.triage()), report.worst(), counts,
            report.clusters().stream().map(Documents::cluster).toList(),
            report.shared().stream().map(Documents::outcome).toList(),
            report.findings().stream().map(Documents::finding).toList(),
            Words.filesNotUsed(report.capture()).stream().map(Documents::file).toList());
    }

    /** The document of {@code voters}, for what {@code --at} selects. */
    public static VotersDocument voters(CaptureInput input, AskedFor asked, List<QuorumAt> quorum) {
        OptionalLong at = asked.highWatermark();
        Optional<Standing> standing = asked.outside().map(outside -> Standing.NOT_EXAMINED);
        if (standing.isEmpty() && at.isPresent() && input.clusters().size() == 1) {
            Analysis analysis = input.analyses().get(0);
            standing = analysis.cluster().branches().stream()
                .flatMap(branch -> Watermarks.of(analysis.quorum(), branch).at(at.getAsLong()).stream()).findFirst()
                .map(asked::standing);
        }
        return new VotersDocument(Product.SCHEMA_VERSION, Product.THIS, asked.isBeyondRows() ? OptionalLong.empty() : at,
            Rules.checkStrains(input).stream().map(report -> voters(report, at, asked::on)).toList(),
                    standing.map(Standing::word), quorum);
    }

    private static ClusterVoters voters(ClusterReport report, OptionalLong at, Function<Branch, OptionalLong> onBranch) {
        CaptureHistory cluster = report.cluster();
        return new ClusterVoters(Words.clusterId(cluster), cluster.copies().stream().map(Documents::copy).toList(),
            cluster.branches().stream().map(branch -> branch(report, branch, onBranch.apply(branch)))
            .filter(b -> at.isEmpty() || !b.committedVoters().isEmpty())
                .toList(), Strain.of(cluster, report.findings()).stream().map(ChangeDocuments::strain).toList(),
            StoppedAnswer.of(cluster).map(ChangeDocuments::stopped));
    }

    /** The document of {@code rules}. */
    public static RulesDocument rules(List<Rule> rules) {
        return new RulesDocument(Product.SCHEMA_VERSION, Product.THIS,
            rules.stream().map(rule -> new RuleDocument(rule.id(), rule.title(),
            rule.severity(), rule.needs().stream().map(need -> need.thing()).toList(), RuleId.names(rule.explainedBy())))
                    .toList());
    }

    /** A profile. */
    public static ProfileDocument profile(Profile profile) {
        return new ProfileDocument(profile.name(), profile.apiKey(), profile.firstLevel(), profile.provisional());
    }

    private static ClusterDocument cluster(ClusterReport report) {
        CaptureHistory cluster = report.cluster();
        return new ClusterDocument(report.clusterId(), cluster.clusterIds(), cluster.conflict(), cluster.tiedByIdOnly(),
            cluster.copies().stream().map(Documents::copy).toList(),
            cluster.others().stream().map(other -> directory(other.id())).toList(),
            cluster.branches().stream().map(branch -> branch(report, branch, OptionalLong.empty())).toList(),
            QuorumChanges.of(report.analysis().quorum()).records().stream().map(ChangeDocuments::change).toList(),
            Strain.of(cluster, report.findings()).stream().map(ChangeDocuments::strain).toList(),
            StoppedAnswer.of(cluster).map(ChangeDocuments::stopped),
            cluster.main().map(branch -> clusterIds(new ClusterIdWrites(branch.state()))).orElse(List.of()),
            report.outcomes().stream().map(Documents::outcome).toList());
    }

    public static CopyDocument copy(CopyHistory copy) {
        Optional<QuorumState> state = copy.quorumState();
        return new CopyDocument(copy.id().name(), copy.id().label(), copy.id().nodeId(),
            copy.id().directoryId().map(DirectoryId::toString), copy.id().clusterId(), copy.held().startOffset(),
            copy.endOffset(), copy.held().lastEpoch(),
            state.map(s -> OptionalInt.of(s.leaderEpoch())).orElse(OptionalInt.empty()),
            state.map(QuorumState::leaderId).orElse(OptionalInt.empty()),
            copy.checkpoints().stream().map(c -> c.file().ownName()).toList());
    }

    private static DirectoryDocument directory(CopyId copy) {
        return new DirectoryDocument(copy.name(), copy.label(), copy.nodeId(), copy.directoryId().map(DirectoryId::toString),
            copy.clusterId());
    }

    private static BranchDocument branch(ClusterReport report, Branch branch, OptionalLong at) {
        CaptureHistory cluster = report.cluster();
        return new BranchDocument(branch.isMain(), branch.apart() ? OptionalLong.empty() : branch.forkOffset(),
            branch.held().startOffset(), branch.held().endOffset(), branch.provenEnd(), branch.exposedEnd(),
            Words.inOrder(branch.copies(), cluster), branch.proofs().stream().map(Documents::proof).toList(),
            Watermarks.of(report.analysis().quorum(), branch).table().rows(at).stream()
                .map(span -> span(span, Words.inOrder(span.copies(), cluster))).toList());
    }

    public static ProofDocument proof(Proof proof) {
        return new ProofDocument(proof.kind().name(), proof.endOffset(), proof.epoch(), proof.shownAt(),
            Times.iso(proof.timestamp()), proof.kind().exposed(),
            proof.evidence().stream().map(e -> new EvidenceDocument(e.copy(), e.place().file(),
                e.place().position(), e.place().length(), e.offset())).toList(),
                proof.assumptions().stream().map(Assumption::text).toList());
    }

    public static SpanDocument span(VoterSpan span) {
        return span(span, span.copies());
    }

    private static SpanDocument span(VoterSpan span, List<String> copies) {
        Optional<Cause> record = span.record();
        boolean recorded = span.source() == VoterSource.VOTERS_RECORD || span.source() == VoterSource.CHECKPOINT;
        Optional<Cause> shown = record.filter(r -> recorded);
        return new SpanDocument(Words.highWatermark(span, span.from()), Words.highWatermark(span, span.to()),
            span.status().map(Enum::name), span.proofs().stream().map(Enum::name).toList(), span.source().name(),
            shown.map(r -> OptionalLong.of(r.offset())).orElse(OptionalLong.empty()),
            shown.map(r -> OptionalInt.of(r.epoch())).orElse(OptionalInt.empty()), shown.flatMap(r -> Times.iso(r.timestamp())),
            record.filter(r -> !r.place().file().isEmpty()).map(r -> place(r.place())), span.kraftVersion(),
            span.voters().map(Documents::voters), copies, Optional.of(span.why()).filter(w -> !w.isEmpty()),
            span.assumptions().stream().map(Assumption::text).toList());
    }

    public static List<VoterDocument> voters(VoterSet set) {
        return set.voters().stream().map(Documents::voter).toList();
    }

    public static VoterDocument voter(Voter voter) {
        boolean recorded = !voter.endpoints().isEmpty() || !voter.directoryId().isZero();
        return new VoterDocument(voter.id(),
            Optional.of(voter.directoryId()).filter(id -> !id.isZero()).map(DirectoryId::toString),
            voter.endpoints().stream().map(Endpoint::toString).toList(),
            recorded ? Optional.of(new RangeDocument(voter.kraftVersion().min(), voter.kraftVersion().max())) : Optional.empty());
    }

    public static PlaceDocument place(Place place) {
        return new PlaceDocument(place.file(), place.position(), place.length());
    }

    private static List<ClusterIdDocument> clusterIds(ClusterIdWrites records) {
        return records.applied().stream().map(sourced -> clusterId(records, sourced)).toList();
    }

    private static ClusterIdDocument clusterId(ClusterIdWrites records, LogState.Sourced sourced) {
        RecordAt at = sourced.event().at();
        return new ClusterIdDocument(((Event.ClusterId) sourced.event()).clusterId(), at.offset(), at.epoch(),
            Times.iso(at.timestamp()), records.writer(at), sourced.copy(), place(at.place()));
    }

    static OutcomeDocument outcome(RuleOutcome outcome) {
        Outcome what = outcome.outcome();
        Optional<String> why = Words.why(what);
        return new OutcomeDocument(outcome.rule().id(), outcome.rule().title(), outcome.rule().severity(), what.word(),
            Words.examined(what), why, outcome.findings().stream().map(Documents::finding).toList());
    }

    static FindingDocument finding(Finding finding) {
        return new FindingDocument(finding.ruleId(), finding.severity(),
            Optional.of(finding.where().copy()).filter(r -> !r.isEmpty()),
            finding.where().offset(), finding.where().epoch(), Times.iso(finding.where().timestamp()),
            finding.where().place().map(Documents::place), finding.subject(), finding.expected(), finding.found(),
            finding.message(),
            Words.locator(finding));
    }

    private static FileDocument file(CapturedFile file) {
        return new FileDocument(file.name(), file.kind().name(), file.length(), Words.why(file));
    }
}
