package kraftaudit.audit.views.incidents;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.Tells;
import kraftaudit.audit.facts.account.Unnoticed;
import kraftaudit.audit.facts.history.Discard;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.facts.words.DiscardWords;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.LateWords;
import kraftaudit.audit.facts.words.LossWords;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.audit.AnswersDocument;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.audit.views.voters.BreakEntry;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.health.Reach;
import kraftaudit.replay.quorum.timing.LateSpell;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;

/** The JSON of {@code incidents}. */
public record IncidentsDocument(int schemaVersion, List<ClusterIncidents> clusters) {
    /**
     * @param assumedMinIsr whether 1 was assumed where nothing in the capture sets min.insync.replicas
     * @param unrecorded    the faults that are in no incident
     */
    public record ClusterIncidents(String clusterId, AnswersDocument.CoverageAnswer coverage, boolean assumedMinIsr,
        List<IncidentEntry> incidents, Optional<List<UnrecordedFault>> unrecorded, Optional<List<BreakEntry>> breaks,
        Optional<List<StallEntry>> stalls, Optional<List<LateEntry>> lateCommits, Optional<List<DiscardEntry>> discarded,
        Optional<AccountDocument> account) {
        public static ClusterIncidents of(ChosenIncidents cluster) {
            IncidentPages pages = new IncidentPages(cluster);
            return new ClusterIncidents(Words.clusterId(cluster.cluster()), AnswersDocument.CoverageAnswer.of(cluster.coverage()),
                cluster.assumedMinIsr(), entries(cluster, pages),
                Optional.of(pages.unrecordedRows().stream().map(Map.Entry::getValue).map(UnrecordedFault::of).toList()),
                Optional.of(cluster.breaks().keySet().stream().map(one -> BreakEntry.of(Words.clusterId(cluster.cluster()), one))
                        .toList()),
                Optional.of(cluster.stalls().stream().map(StallEntry::of).toList()),
                Optional.of(cluster.late().stream().map(LateEntry::of).toList()),
                Optional.of(cluster.discards().stream().map(DiscardEntry::of).toList()),
                Optional.of(AccountDocument.of(cluster, pages)));
        }
    }

    /**
     * A voter change during which the quorum committed nothing.
     *
     * @param until    it lasted at least until then; null if it is ongoing
     * @param waitsFor ids of the voters that it waited for; empty if the files do not name them
     */
    public record StallEntry(long offset, int epoch, Optional<String> from, Optional<String> until, List<Integer> waitsFor,
        String summary, String evidence) {
        static StallEntry of(Stall stall) {
            return new StallEntry(stall.record().offset(), stall.record().epoch(), Times.iso(stall.record().timestamp()),
                Times.iso(stall.isOngoing() ? -1 : stall.until()), stall.waitsFor(), StallWords.outage(stall),
                StallWords.evidence(stall));
        }
    }

    /**
     * A time in which the quorum committed late or not at all.
     *
     * @param until    null if it is ongoing
     * @param waitsFor ids of the followers
     */
    public record LateEntry(long offset, int epoch, int leader, Optional<String> from, Optional<String> until, long longestWaitMs,
                            List<Integer> waitsFor, String summary, String evidence) {
        static LateEntry of(LateSpell spell) {
            return new LateEntry(spell.offset(), spell.epoch(), spell.leader(), Times.iso(spell.time().from()),
                Times.iso(spell.isOngoing() ? -1 : spell.time().until()), spell.longest(), spell.followers(),
                LateWords.outage(spell), LateWords.evidence(spell));
        }
    }

    /**
     * Records that a leader wrote, and that the next one did not have.
     *
     * @param records how many there were at least
     * @param until   null if the leader was killed at an unknown time
     */
    public record DiscardEntry(long offset, int epoch, OptionalInt leader, long records, Optional<String> from,
        Optional<String> until, String summary, String evidence) {
        static DiscardEntry of(Discard lost) {
            return new DiscardEntry(lost.offset(), lost.epoch(), lost.leader(), lost.count(), Times.iso(lost.from()),
                Times.iso(lost.until().orElse(-1)), DiscardWords.clause(lost), lost.place());
        }
    }

    /** A fault that is in no incident, because the metadata log has no record of it. */
    public record UnrecordedFault(String causeKind, List<Integer> causeNodes, Optional<String> began, boolean lasts,
        String summary) {
        static UnrecordedFault of(Unrecorded fault) {
            return new UnrecordedFault(fault.blame().kind().name(), fault.blame().nodes(), Times.iso(fault.time()), fault.lasts(),
                fault.clause());
        }
    }

    /**
     * An incident, or a piece of routine.
     *
     * @param until          null if it lasts when the log ends
     * @param uncleanLeaders partitions that elected a replica that was, or may have been, out of sync
     * @param before         what changed shortly before
     * @param causes         what the text logs of its nodes state
     * @param began          when its node went away, if the files show that; otherwise the same as {@code from}
     * @param leaderDown     partitions whose leader was down before Kafka moved the lead
     * @param waiting        other partitions, whose writes with acks=all waited for a replica that was down
     * @param longestClientOutageMs the longest of those times, with the time offline that followed it, at least; null if there is
     * none
     * @param number         of its incident in the text and in the account, which several entries can share; null for routine
     * @param messagesLost   how many are known to be lost in that incident; only in its first entry
     * @param lastedMs       from {@code began} to {@code until}; null if it is ongoing
     */
    public record IncidentEntry(int rank, Incident.Type kind, boolean planned, Optional<String> from, Optional<String> until,
        long fromOffset,
        OptionalLong untilOffset, Status status, List<Integer> brokers, int partitionsOffline, int partitionsBelowMinIsr,
        int uncleanLeaders,
        String summary, int lastLeadersReturned, Optional<String> endedBy, Optional<String> trigger, List<TopicReach> offline,
        List<TopicReach> belowMinIsr,
        List<TopicReach> unclean, List<EarlierChange> before, Optional<String> messages, List<LoggedCause> causes,
        Optional<String> began, List<TopicReach> leaderDown, List<TopicReach> waiting, OptionalLong longestClientOutageMs,
        OptionalLong lastedMs, OptionalInt number, long messagesLost) {
    }

    /** @param topic null if no copy has the name */
    public record TopicReach(Optional<String> topic, String topicId, int partitions) {
    }

    /** A line of a text log that states why a node was away. */
    public record LoggedCause(int node, Optional<String> timestamp, String summary, String file, long line) {
    }

    /** A change shortly before an incident. */
    public record EarlierChange(Optional<String> timestamp, long offset, String change) {
    }

    public static IncidentsDocument of(List<ClusterIncidents> clusters) {
        return new IncidentsDocument(Product.SCHEMA_VERSION, clusters);
    }

    static List<IncidentEntry> entries(ChosenIncidents cluster, IncidentPages pages) {
        return cluster.incidents().stream().map(incident -> entry(incident, cluster, pages))
            .sorted(Comparator.comparingInt(IncidentEntry::rank)).toList();
    }

    private static IncidentEntry entry(Incident incident, ChosenIncidents cluster, IncidentPages pages) {
        long began =
            pages.pageOf(incident).map(page -> new Tells(page).began(incident, cluster.analysis())).orElseGet(incident::began);
        Optional<Origin> until = incident.lasts() ? Optional.empty() : Optional.of(incident.until());
        Unnoticed felt = Unnoticed.of(incident, cluster.analysis());
        Origin end = cluster.analysis().last();
        Optional<IncidentAccount> corrected = Accounts.correcting(incident, cluster.analysis());
        return new IncidentEntry(pages.rankOf(incident), incident.type(), incident.planned(),
            Times.iso(incident.from().timestamp()),
            until.flatMap(at -> Times.iso(at.timestamp())), incident.from().offset(),
            until.stream().mapToLong(Origin::offset).findFirst(), incident.status(), incident.brokers(),
            incident.offline().partitions(), incident.belowMinIsr().partitions(), incident.unclean().partitions(),
            PostMortem.summary(incident, cluster.analysis()),
            incident.reach(Episode.Type.LAST_LEADER_RETURNED).partitions(), until.map(at -> IncidentWords.end(incident)),
            corrected.flatMap(page -> PostMortem.cause(page, cluster.analysis()))
                .or(() -> Optional.of(incident).filter(its -> !its.planned()).map(IncidentWords::trigger)),
            topics(incident.offline().topics()), topics(incident.belowMinIsr().topics()), topics(incident.unclean().topics()),
            incident.before().stream().map(change -> new EarlierChange(Times.iso(change.at().timestamp()), change.at().offset(),
            ChangeSentences.of(change))).toList(),
            incident.unclean().isEmpty() ? Optional.empty()
                    : Optional.of(LossWords.of(incident.of(Episode.Type.UNCLEAN_ELECTION), cluster.analysis().replicas())),
            StatedCause.of(incident).stream().map(cause -> new LoggedCause(cause.node(),
                Times.iso(cause.time().millis()), cause.summary(), cause.line().file(), cause.line().number())).toList(),
            Times.iso(began), topics(Reach.topics(felt.leadersDown().partitions())),
            topics(Reach.topics(felt.waiting().partitions())),
            felt.longestIn(incident, end),
            incident.lasts() ? OptionalLong.empty()
                : OptionalLong.of(began < 0 ? 0 : Math.max(0, incident.until().timestamp() - began)),
            pages.numberOf(incident), pages.messagesLost(incident));
    }

    private static List<TopicReach> topics(List<Reach.Topic> topics) {
        return topics.stream().map(one -> new TopicReach(Optional.of(one.topic()).filter(Entity::isNamed)
            .map(Entity::name),
            one.topic().id().orElseThrow().toString(), one.partitions())).toList();
    }
}
