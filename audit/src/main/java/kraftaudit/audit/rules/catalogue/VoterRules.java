package kraftaudit.audit.rules.catalogue;

import static kraftaudit.audit.facts.Severity.IRREGULAR;
import static kraftaudit.audit.facts.Severity.NOTE;
import static kraftaudit.audit.facts.Severity.VIOLATION;
import static kraftaudit.audit.rules.catalogue.RuleRows.rule;

import java.util.List;
import java.util.Set;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;

/** V: voters and kraft.version. */
final class VoterRules {
    static final List<Rule> ROWS = List.of(
        rule(RuleId.V01, "No two voters of a set share a node id or a directory id", VIOLATION, Set.of(), VoterSetRules::unique),
        rule(RuleId.V02, "Every voter has a directory id", IRREGULAR, Set.of(), VoterSetRules::directoryIds),
        rule(RuleId.V03, "A voter set is never empty", VIOLATION, Set.of(), VoterSetRules::notEmpty),
        rule(RuleId.V04, "One voter is added, removed or updated at a time", IRREGULAR, Set.of(Need.VOTERS),
            VoterChangeRules::oneStep),
        rule(RuleId.V05, "Majorities of consecutive voter sets overlap", VIOLATION, Set.of(Need.VOTERS),
            VoterChangeRules::overlap),
        rule(RuleId.V06, "kraft.version is recorded only as a control record", IRREGULAR, Set.of(Need.LOG),
            KraftVersionRules::noFeature),
        rule(RuleId.V07, "Every registered controller is a voter", NOTE, Set.of(Need.VOTERS),
            RegistrationRules::controllersVote),
        rule(RuleId.V08, "Voters and kraft.version 1 are recorded together", IRREGULAR, Set.of(), KraftVersionRules::together),
        rule(RuleId.V09, "kraft.version is a known level and never goes down", IRREGULAR, Set.of(), KraftVersionRules::known),
        rule(RuleId.V10, "No voter change was lost", NOTE, Set.of(), VoterChangeRules::notLost),
        rule(RuleId.V11, "Every voter has an endpoint on the common listener", IRREGULAR, Set.of(Need.VOTERS),
            VoterSetRules::commonListener),
        rule(RuleId.V12, "No endpoint of a voter has a wildcard host or port 0", IRREGULAR, Set.of(), VoterSetRules::reachable),
        rule(RuleId.V13, "No two voters share an address", IRREGULAR, Set.of(), VoterSetRules::ownAddress),
        rule(RuleId.V14, "Every voter supports the kraft.version in force", VIOLATION, Set.of(), KraftVersionRules::supported),
        rule(RuleId.V15, "No voter id is negative", IRREGULAR, Set.of(), VoterSetRules::ids),
        rule(RuleId.V16, "A voter change comes only after the previous one was committed", IRREGULAR, Set.of(Need.VOTERS),
        VoterChangeRules::afterTheLast),
        rule(RuleId.V17, "The first batch of an epoch changes at most the leader's own voter entry", VIOLATION,
            Set.of(Need.VOTERS), VoterChangeRules::firstBatch),
        rule(RuleId.V18, "No voter that was removed is added again", NOTE, Set.of(Need.VOTERS), VoterChangeRules::notAgain),
        rule(RuleId.V19, "Voters are registered with the endpoints that are recorded for them", NOTE, Set.of(Need.VOTERS),
        RegistrationRules::endpoints),
        rule(RuleId.V20, "Every registered node supports the levels in force, and none less than the others", IRREGULAR,
        Set.of(Need.LOG), RegistrationRules::levels),
        rule(RuleId.V21, "Every voter has registered as a controller", NOTE, Set.of(Need.LOG),
        RegistrationRules::votersRegistered),
        rule(RuleId.V22, "Only a leader writes voters", IRREGULAR, Set.of(Need.VOTERS), VotersByHand::none),
        rule(RuleId.V23, "No running node will miss a voters record when it comes back", NOTE,
        Set.of(Need.VOTERS, Need.SEVERAL_COPIES), MissedVoters::check));

    private VoterRules() {
    }
}
