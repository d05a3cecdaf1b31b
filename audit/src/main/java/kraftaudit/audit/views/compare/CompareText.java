package kraftaudit.audit.views.compare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.audit.answers.BranchName;
import kraftaudit.audit.facts.copies.Recovery;
import kraftaudit.audit.facts.copies.Reformatted;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.RecoverFrom;
import kraftaudit.audit.views.audit.AnswersText;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.reader.text.Jackson;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.changes.Transitions;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** {@code compare} as text: which copy to recover from, then where the copies agree and where they part. */
public final class CompareText {
    /** How many notable records of a branch are shown; CSV and JSON have more. */
    private static final int SHOWN = 20;

    private CompareText() {
    }

    /** All clusters, then cluster ids that several of them share. */
    public static void render(Page page, List<Comparison> clusters, List<Comparison.Unrelated> unrelated) {
        List<CaptureHistory> givenUp = clusters.stream().filter(one -> one.instead().isPresent() && !one.hasNoDefault())
            .map(Comparison::cluster).toList();
        Reformatted.among(clusters.stream().map(Comparison::cluster).toList()).stream()
            .filter(pair -> givenUp.stream().anyMatch(one -> one == pair.anew())).forEach(pair -> page.line(0, 2,
                pair.advice(ids -> Names.nodes(pair.holder().id().nodeId().stream().anyMatch(ids::contains) ? "node"
                    : "controller", ids))).blank());
        for (int i = 0; i < clusters.size(); i++) {
            if (i > 0) {
                page.blank();
            }
            cluster(page, clusters.get(i));
        }
        unrelated.forEach(shared -> unrelated(page, shared));
    }

    private static void cluster(Page page, Comparison comparison) {
        CaptureHistory cluster = comparison.cluster();
        page.line(0, 2, Words.cluster(cluster) + ": "
            + English.count(cluster.copies().size(), "copy")
            + ", " + histories(cluster)
            + (cluster.conflict() ? ". The branches contradict each other, yet each has committed records." : ""));
        AnswersText.answer(page, RecoverFrom.of(cluster, comparison.recovery(), comparison.instead(),
            ids -> Names.nodes("voter", ids)));
        if (comparison.instead().isEmpty() || comparison.hasNoDefault()) {
            RecoveryText.render(page, comparison);
        }
        page.heading("Where the copies agree and where they diverge");
        if (cluster.copies().size() < 2) {
            page.line(2, 4, "There is only one copy, so there is nothing to compare.");
        }
        partings(page, comparison.pairs());
        cluster.branches().forEach(branch -> together(page, cluster, branch, comparison));
        odd(page, comparison);
        for (BranchContent content : comparison.branches()) {
            // A branch that consists only of checkpoints has no records to show.
            if (comparison.branches().size() > 1 && content.records() > 0) {
                content(page, content, cluster.branches().stream()
                    .filter(branch -> BranchName.of(branch).equals(content.branch()))
                    .findFirst().map(branch -> Transitions.of(cluster, branch)).orElse(List.of()));
            }
        }
        clashes(page, comparison.clashes());
    }

    private static String histories(CaptureHistory cluster) {
        long parted = cluster.branches().stream().filter(branch -> !branch.apart()).count();
        return parted > 1 ? parted + " branches" : parted == cluster.branches().size() ? "one history"
            : "one history wherever the copies overlap";
    }

    // ---- pairs ----

    /** One line for each place where copies part, however many copies are on either side. */
    private static void partings(Page page, List<PairOfCopies> pairs) {
        Map<String, Parting> partings = new LinkedHashMap<>();
        for (PairOfCopies pair : pairs) {
            pair.divergence().ifPresent(parted -> {
                boolean older = parted.one().epoch() <= parted.other().epoch();
                String key = parted.offset() + " " + Math.min(parted.one().epoch(), parted.other().epoch()) + " "
                    + Math.max(parted.one().epoch(), parted.other().epoch());
                Parting parting = partings.computeIfAbsent(key,
                    k -> new Parting(parted.offset(), older ? parted.one() : parted.other(),
                    older ? parted.other() : parted.one(), new TreeSet<>(), new TreeSet<>()));
                parting.lowCopies().add(older ? pair.one() : pair.other());
                parting.highCopies().add(older ? pair.other() : pair.one());
            });
        }
        partings.values().forEach(parting -> {
            page.line(Page.Mark.BAD, "DIVERGED", 2, 4, " at offset " + parting.offset() + ":");
            side(page, parting.lowCopies(), parting.low());
            side(page, parting.highCopies(), parting.high());
        });
    }

    static String names(Collection<String> copies) {
        return English.and(copies.stream().sorted().toList());
    }

    private record Parting(long offset, PairOfCopies.Side low, PairOfCopies.Side high, TreeSet<String> lowCopies,
        TreeSet<String> highCopies) {
    }

    private static void side(Page page, Collection<String> copies, PairOfCopies.Side side) {
        page.line(4, 6, names(copies) + (copies.size() == 1 ? " continues" : " continue") + " in epoch " + side.epoch()
            + (side.leader().isPresent() ? " under leader " + side.leader().getAsInt() : "")
            + (side.timestamp() >= 0 ? ", at " + Times.shown(side.timestamp()) : "") + ".");
        side.place().ifPresent(place -> page.line(6, 8, Words.place(place)));
    }

    /** Compares each copy of a branch with the longest one. */
    private static void together(Page page, CaptureHistory cluster, Branch branch, Comparison comparison) {
        if (branch.copies().size() < 2) {
            return;
        }
        String longest = comparison.recovery().ranking().stream().filter(r -> branch.copies().contains(r.copy()))
            .filter(r -> r.endOffset() == branch.held().endOffset()).map(Recovery.Ranked::copy).findFirst()
            .orElse(branch.copies().get(0));
        List<String> same = new ArrayList<>(List.of(longest));
        List<PairOfCopies> shorter = new ArrayList<>();
        List<String> apart = new ArrayList<>();
        int earlier = 0;
        for (PairOfCopies pair : comparison.pairs()) {
            boolean involved = pair.one().equals(longest) && branch.copies().contains(pair.other())
                || pair.other().equals(longest) && branch.copies().contains(pair.one());
            String other = pair.one().equals(longest) ? pair.other() : pair.one();
            if (involved && !cluster.series().isCurrent(other)) {
                earlier++;
            } else if (involved && pair.relation() == PairOfCopies.Relation.SAME_END) {
                same.add(other);
            } else if (involved && pair.relation() == PairOfCopies.Relation.NOTHING_SHARED) {
                apart.add(other);
            } else if (involved && pair.relation() != PairOfCopies.Relation.DIVERGED) {
                shorter.add(pair);
            }
        }
        if (same.size() > 1) {
            page.line(2, 4, names(same) + " hold the same log, which ends at " + branch.held().endOffset() + ".");
        }
        shorter.forEach(pair -> {
            boolean oneLonger = pair.one().equals(longest);
            page.line(2, 4, (oneLonger ? pair.other() : pair.one()) + " agrees with " + longest + ", but ends at "
                + (oneLonger ? pair.otherEnd() : pair.oneEnd()) + ", " + English.count(pair.ahead(), "record")
                + (pair.aheadMs().isPresent() ? " and " + ProofText.seconds(pair.aheadMs().getAsLong()) : "") + " earlier."
                + (cluster.options().stopped() ? "" : " It was copied earlier, or its node was behind."));
        });
        if (earlier > 0) {
            page.line(2, 4, "The history of " + longest + " includes " + English.count(earlier, "earlier copy") + ".");
        }
        List<String> bare = branch.copies().stream()
            .filter(name -> cluster.copy(name).filter(copy -> copy.held().isEmpty()).isPresent()).sorted().toList();
        apart.removeAll(bare);
        if (!bare.isEmpty()) {
            page.line(2, 4, names(bare) + (bare.size() == 1 ? " holds" : " hold") + " checkpoints and no log.");
        }
        if (!apart.isEmpty()) {
            page.line(2, 4, names(apart) + (apart.size() == 1 ? " shares" : " share") + " no offset with " + longest + ".");
        }
    }

    private static void odd(Page page, Comparison comparison) {
        comparison.pairs().forEach(pair -> pair.unequal()
            .ifPresent(unequal -> page.line(Page.Mark.BAD, "UNEQUAL", 2, 4, ": " + pair.one() + " and "
            + pair.other() + " have different bytes somewhere in offsets " + unequal.from() + " to " + (unequal.to() - 1)
            + ", although offsets and epochs are equal. Kafka cannot have written that.")));
        for (Comparison.ClaimedTwice twice : comparison.claimed()) {
            page.line(Page.Mark.ODD, "NODE " + twice.nodeId(), 2, 6,
                (twice.oneDirectory() ? " has several copies of one directory here: "
                : " has copies of several directories here: ") + twice.claims().stream().map(claim -> claim.copy() + " ("
                + claim.directoryId().map(Object::toString).orElse("no directory id")
                + (claim.votes() ? ", named by a voters record" : "") + ")")
                .collect(Collectors.joining(", ")));
        }
        comparison.cluster().branches().stream().filter(branch -> branch.apart() && !branch.held().isEmpty())
            .forEach(branch -> page.line(2, 4, "No shared offset shows whether the records " + branch.held().startOffset()
                + " to " + (branch.held().endOffset() - 1) + " of " + names(branch.copies()) + " are on the main branch."));
        Words.tiedByIdOnly(comparison.cluster()).ifPresent(line -> page.line(2, 6, line));
    }

    // ---- branches ----

    private static void content(Page page, BranchContent content, List<Transition> changes) {
        String copies = names(content.branch().copies());
        page.heading((content.branch().main() ? "Main branch (" + copies + ")" : "Branch of " + copies) + " from offset "
            + content.from() + ": " + English.count(content.records(), "record") + status(content));
        page.line(2, 4, "By type: " + content.counts().entrySet().stream().map(e -> e.getValue() + " " + e.getKey())
            .collect(Collectors.joining(", ")));
        for (BranchContent.Notable record : content.notable().stream().limit(SHOWN).toList()) {
            String what = changes.stream().filter(c -> c.offset() == record.at().offset()).findFirst()
                .map(c -> VoterChangesText.what(c.change())).orElseGet(() -> what(record));
            page.line(2, 6, "Offset " + record.at().offset() + " (epoch " + record.at().epoch() + ", "
                + Times.shown(record.at().timestamp()) + "): " + what);
            page.line(6, 8, Words.place(record.at().place()));
        }
        long more = Math.max(0, content.notable().size() - SHOWN) + content.left();
        if (more > 0) {
            page.line(2, 6, English.count(more, "more record") + " of this kind");
        }
        content.unread().forEach(line -> page.line(2, 6, line));
    }

    private static String status(BranchContent content) {
        if (content.branch().main()) {
            return "";
        }
        return switch (content.status()) {
            case PROVEN -> ", final";
            case LOST -> ", lost";
            case UNPROVEN -> content.proven() > 0 ? ", " + content.proven() + " of them final" : ", not known to be final";
        };
    }

    /** An election in words, and any other record as {@code dump} shows it. */
    private static String what(BranchContent.Notable record) {
        String asDumped = record.type() + " " + record.payload();
        if (!record.type().equals("LEADER_CHANGE")) {
            return asDumped;
        }
        try {
            JsonNode election = Jackson.MAPPER.readTree(record.payload());
            return !election.has("leaderId") ? asDumped : "controller " + election.get("leaderId") + " was elected. It lists "
                + "the voters " + voterIds(election.path("voters")) + ", and got the votes of "
                + voterIds(election.path("grantingVoters")) + ".";
        } catch (JacksonException undecoded) {
            return asDumped;
        }
    }

    private static String voterIds(JsonNode voters) {
        return English.list(voters.findValues("voterId").stream().map(JsonNode::asInt).sorted().toList());
    }

    private static String place(String copy, RecordAt at) {
        return copy + ", " + Words.place(at.place());
    }

    private static void clashes(Page page, List<TopicClash> clashes) {
        if (clashes.isEmpty()) {
            return;
        }
        page.heading("Topics that two branches created under one name");
        for (TopicClash clash : clashes) {
            page.line(2, 6, clash.name());
            for (TopicClash.Created created : List.of(clash.one(), clash.other())) {
                page.line(6, 8, "id " + created.topicId() + " at offset " + created.at().offset() + ", epoch "
                    + created.at().epoch() + " on "
                    + place(created.copy(), created.at()));
            }
        }
        page.line(2, 6, "Brokers store data under the topic id that they were given. Data under the other id is orphaned once "
            + "its branch is discarded.");
    }

    // ---- one id, several histories ----

    private static void unrelated(Page page, Comparison.Unrelated shared) {
        page.heading("One cluster id, " + shared.histories().size() + " histories");
        page.line(2, 6, "Cluster id " + shared.clusterId()
            + " belongs to histories that share no record. Each is compared on its own.");
        for (Comparison.Told told : shared.histories()) {
            page.line(6, 8, String.join(", ", told.folders()) + ": last epoch "
                + (told.lastEpoch() < 0 ? "none" : told.lastEpoch()) + ", log end "
                + told.endOffset() + (told.voters().isEmpty() ? "" : ", voters " + English.list(told.voters())));
        }
        for (Comparison.Told told : shared.histories()) {
            shared.histories().stream().filter(other -> other != told && !told.votersGoneTo(other).isEmpty())
                .forEach(other -> goneVoters(page, told, other));
        }
    }

    private static void goneVoters(Page page, Comparison.Told told, Comparison.Told other) {
        String holders = String.join(", ", told.folders());
        List<Integer> gone = told.votersGoneTo(other);
        String text = "The history in " + holders + " has lost " + Names.nodes("voter", gone) + " to the history in "
            + String.join(", ", other.folders()) + ", as after formatting again.";
        if (told.voters().stream().anyMatch(told.nodes()::contains)) {
            page.line(2, 6, text);
        } else {
            page.line(Page.Mark.BAD, "ONLY HOLDER", 2, 6, ": " + text + " The records up to " + told.endOffset() + " are only in "
                + holders + ", and the end of an observer's log does not prove that they were committed.");
        }
    }
}
