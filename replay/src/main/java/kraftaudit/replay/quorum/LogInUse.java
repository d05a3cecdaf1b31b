package kraftaudit.replay.quorum;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Generation;
import kraftaudit.replay.lineage.Lineage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.Certainty;

/**
 * Says whether the last voters of a log are also those of the cluster. After a restore, they hold since that restore. If another
 * log has replaced this one, they only held until then. If it is open which of two logs is in use, the voters can be open too.
 */
record LogInUse(QuorumEvidence quorum) {
    Committed qualify(Committed voters) {
        // If this log is known to have ended, there is nothing to add.
        if (voters.proviso(Proviso.Until.class).isPresent()) {
            return voters;
        }
        Lineage lineage = quorum.lineage();
        boolean isEarlierGeneration = lineage.present().history() != quorum.cluster();
        if (isEarlierGeneration) {
            return voters;
        }
        Optional<Break> replacing = quorum.replacedBy();
        if (replacing.isPresent()) {
            return withOnly(voters, new Proviso.Until(replacing.get()));
        }
        if (lineage.doubt().isPresent()) {
            return inEitherLog(voters, lineage.doubt().get());
        }
        Optional<Proviso> since = lineage.breaks().stream().filter(event -> event.kind().isSuccession() && event.isCertain())
            .reduce((earlier, later) -> later).map(Proviso.Since::new);
        return voters.proviso(Proviso.Since.class).isPresent() ? voters : voters.with(since.stream().toList());
    }

    /** If it is open which log is in use, the voters are only known where all of those logs have the same. */
    private Committed inEitherLog(Committed voters, Break doubt) {
        Set<List<Integer>> candidates = new LinkedHashSet<>(voters.candidates());
        Stream.concat(quorum.lineage().generations().stream(), quorum.neighbours().stream().map(Lineage::present))
            .map(Generation::history)
            .flatMap(other -> doubt.sources().stream().flatMap(name -> other.copy(name).stream()))
            .forEach(copy -> candidates.add(lastVotersOf(copy)));
        Proviso either = new Proviso.EitherLog(doubt, candidates.stream().filter(ids -> !ids.isEmpty()).toList());
        boolean areTheSame = candidates.size() == 1 && doubt.basis() != Break.Basis.TEXT_LOG;
        return areTheSame ? withOnly(voters, either) : Committed.unknown(Certainty.UNDECIDED, List.of(either));
    }

    private static Committed withOnly(Committed voters, Proviso proviso) {
        return new Committed(voters.certainty(), voters.candidates(), voters.source(), Optional.empty(), List.of(proviso),
            voters.since());
    }

    private static List<Integer> lastVotersOf(CopyHistory copy) {
        return copy.state().voters().at(copy.held().endOffset() - 1).value().map(set -> List.copyOf(set.ids()))
            .orElseGet(() -> copy.quorumState().stream().flatMap(state -> state.currentVoters().stream()).sorted().toList());
    }
}
