package kraftaudit.audit.rules;

import static kraftaudit.audit.rules.Control.CHANGES_COMPLETED;
import static kraftaudit.audit.rules.Control.CLUSTER_ID_RECORDED;
import static kraftaudit.audit.rules.Control.CLUSTER_ID_SAME;
import static kraftaudit.audit.rules.Control.FILES_INTACT;
import static kraftaudit.audit.rules.Control.ONE_HISTORY;
import static kraftaudit.audit.rules.Control.VOTERS_KNOWN;
import static kraftaudit.audit.rules.Meaning.about;
import static kraftaudit.audit.rules.Subject.CHECKPOINTS;
import static kraftaudit.audit.rules.Subject.CLUSTER_ID;
import static kraftaudit.audit.rules.Subject.COPIES;
import static kraftaudit.audit.rules.Subject.DIRECTORIES;
import static kraftaudit.audit.rules.Subject.ELECTIONS;
import static kraftaudit.audit.rules.Subject.ELECTION_PACE;
import static kraftaudit.audit.rules.Subject.FILES;
import static kraftaudit.audit.rules.Subject.LINEAGE;
import static kraftaudit.audit.rules.Subject.NEXT_START;
import static kraftaudit.audit.rules.Subject.NODES;
import static kraftaudit.audit.rules.Subject.PARTITIONS;
import static kraftaudit.audit.rules.Subject.RECORDS;
import static kraftaudit.audit.rules.Subject.SETTINGS;
import static kraftaudit.audit.rules.Subject.TEXT_LOGS;
import static kraftaudit.audit.rules.Subject.VOTERS;
import static kraftaudit.audit.rules.Subject.VOTER_ENTRIES;
import static kraftaudit.audit.rules.Subject.WORKING_QUORUM;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.rules.Meaning.Trait;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.textlog.KnownMessage;

/**
 * The built-in rules, each with its meaning. Their titles and functions are in the packages {@code rules} and {@code start}.
 * A cause has to be declared above its symptoms, so the compiler rules out circular explanations.
 */
public enum RuleId {
    F01(about(FILES).leavingOpen(FILES_INTACT)),
    F02(about(FILES).leavingOpen(FILES_INTACT).symptomOf(F01)),
    F03(about(FILES).leavingOpen(FILES_INTACT)),
    F04(about(FILES).leavingOpen(FILES_INTACT)),
    F05(about(FILES).under(FILES_INTACT)),
    F06(about(FILES).under(FILES_INTACT)),
    M18(about(RECORDS).under(FILES_INTACT)),
    F07(about(FILES).failing(FILES_INTACT).symptomOf(M18)),
    F08(about(FILES).under(FILES_INTACT)),
    F09(about(FILES).under(FILES_INTACT)),
    F10(about(FILES).leavingOpen(FILES_INTACT)),
    F11(about(FILES).under(FILES_INTACT)),
    F12(about(FILES).under(FILES_INTACT)),
    F13(about(FILES).leavingOpen(FILES_INTACT)),
    F14(about(FILES).leavingOpen(FILES_INTACT).symptomOf(F01, F05, F13).symptomOf(MemberFault.FAULTY_NODE)
        .with(Trait.DOUBT_AS_NOTE)),
    O01(about(RECORDS).leavingOpen(FILES_INTACT).symptomOf(F03, F04, F05, F06, F13)),
    E01(about(ELECTIONS).under(ONE_HISTORY)),
    O02(about(RECORDS).under(FILES_INTACT).symptomOf(F12, E01)),
    E02(about(ELECTIONS).under(ONE_HISTORY).symptomOf(E01)),
    E03(about(ELECTIONS).failing(ONE_HISTORY).symptomOf(E01, E02, O01)),
    I02(about(FILES).leavingOpen(FILES_INTACT)),
    E04(about(ELECTIONS).under(ONE_HISTORY).symptomOf(I02)),
    I03(about(FILES).leavingOpen(FILES_INTACT)),
    E05(about(ELECTIONS).under(ONE_HISTORY).symptomOf(E01, I03, O01, F03, F04, F05, F06, F13)),
    E12(about(ELECTIONS).under(ONE_HISTORY).symptomOf(MemberFault.FOREIGN_LEADER).with(Trait.KNOWN_BUG_OF_KAFKA)),
    E08(about(ELECTIONS).failing(ONE_HISTORY).symptomOf(E12).symptomOf(MemberFault.ANY_FAULT)),
    E06(about(ELECTIONS).failing(ONE_HISTORY).symptomOf(E08)),
    E07(about(ELECTIONS).under(ONE_HISTORY).symptomOf(E06)),
    E09(about(ELECTION_PACE).under(ONE_HISTORY).symptomOf(I02)),
    E10(about(ELECTION_PACE).under(ONE_HISTORY)),
    E11(about(ELECTION_PACE).under(ONE_HISTORY).symptomOf(F12)),
    E13(about(WORKING_QUORUM).under(ONE_HISTORY).symptomOf(MemberFault.LOST_MAJORITY)),
    V01(about(VOTER_ENTRIES).under(VOTERS_KNOWN).symptomOf(MemberFault.ANY_FAULT)),
    V02(about(VOTERS).failing(VOTERS_KNOWN)),
    V03(about(VOTERS).failing(VOTERS_KNOWN)),
    V16(about(VOTERS).failing(VOTERS_KNOWN)),
    V17(about(VOTERS).failing(VOTERS_KNOWN)),
    V04(about(VOTERS).failing(VOTERS_KNOWN).symptomOf(V16, V17)),
    V05(about(VOTERS).under(VOTERS_KNOWN).symptomOf(V17)),
    V06(about(VOTERS).under(VOTERS_KNOWN)),
    V10(about(VOTERS).under(VOTERS_KNOWN)),
    V07(about(VOTERS).under(VOTERS_KNOWN).symptomOf(V10)),
    V09(about(VOTERS).failing(VOTERS_KNOWN)),
    V08(about(VOTERS).failing(VOTERS_KNOWN).symptomOf(V09)),
    V11(about(VOTER_ENTRIES).failing(VOTERS_KNOWN)),
    V12(about(VOTER_ENTRIES).failing(VOTERS_KNOWN)),
    V13(about(VOTER_ENTRIES).failing(VOTERS_KNOWN).symptomOf(V01).symptomOf(MemberFault.ANY_FAULT)),
    V14(about(VOTERS).under(VOTERS_KNOWN).symptomOf(V08, V09)),
    V15(about(VOTERS).failing(VOTERS_KNOWN)),
    V18(about(VOTERS).under(VOTERS_KNOWN).symptomOf(V04)),
    V19(about(VOTERS).under(VOTERS_KNOWN)),
    V20(about(VOTERS).under(VOTERS_KNOWN)),
    V21(about(VOTERS).under(VOTERS_KNOWN)),
    V22(about(VOTERS).failing(VOTERS_KNOWN).symptomOf(E01)),
    V23(about(VOTERS).under(VOTERS_KNOWN)),
    M01(about(RECORDS).under(FILES_INTACT)),
    M02(about(RECORDS).under(FILES_INTACT).symptomOf(M01)),
    M03(about(RECORDS).under(FILES_INTACT).symptomOf(M01)),
    M04(about(RECORDS).under(FILES_INTACT).symptomOf(M01, F03)),
    M05(about(RECORDS).under(FILES_INTACT).symptomOf(M01)),
    M06(about(RECORDS).under(FILES_INTACT).symptomOf(F03, F04, O01)),
    M07(about(RECORDS).under(FILES_INTACT).symptomOf(F03, F04, O01)),
    M10(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED).symptomOf(M01)),
    M13(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED).symptomOf(M01)),
    M11(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED).symptomOf(M10, M13)),
    M12(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED)),
    M14(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED).symptomOf(M12)),
    M15(about(CLUSTER_ID).leavingOpen(CLUSTER_ID_RECORDED)),
    N01(about(DIRECTORIES)),
    M16(about(CLUSTER_ID).under(CLUSTER_ID_SAME).symptomOf(N01).symptomOf(MemberFault.OTHER_CLUSTER_ID)),
    C02(about(CHECKPOINTS).failing(FILES_INTACT)),
    M17(about(CLUSTER_ID).failing(CLUSTER_ID_RECORDED).symptomOf(M10, C02)),
    C01(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02, F01)),
    C05(about(CHECKPOINTS).under(FILES_INTACT)),
    C03(about(CHECKPOINTS).under(VOTERS_KNOWN).symptomOf(C02, C05)),
    C04(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02, C05)),
    C06(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(F03, F04, F05, F06, F13, O01)),
    C07(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02)),
    C08(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02)),
    C09(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C05)),
    C10(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02, C05, C09)),
    C11(about(CHECKPOINTS).under(FILES_INTACT).symptomOf(C02, C03, C04).with(Trait.KNOWN_BUG_OF_KAFKA)),
    C12(about(CHECKPOINTS).under(VOTERS_KNOWN).symptomOf(C02).symptomOf(MemberFault.ANY_FAULT)),
    I01(about(FILES).leavingOpen(CLUSTER_ID_SAME).symptomOf(M15)),
    I04(about(FILES).under(FILES_INTACT)),
    I05(about(FILES).under(FILES_INTACT).symptomOf(N01)),
    I06(about(FILES).under(FILES_INTACT).symptomOf(MemberFault.FAULTY_NODE)),
    I07(about(FILES).under(VOTERS_KNOWN).symptomOf(I01).symptomOf(MemberFault.CLONED_DISK)),
    I08(about(FILES).leavingOpen(CHANGES_COMPLETED).symptomOf(I02).symptomOf(MemberFault.ANY_FAULT)),
    I09(about(FILES).under(FILES_INTACT).symptomOf(I01)),
    I10(about(FILES).under(FILES_INTACT)),
    I11(about(FILES).under(FILES_INTACT).symptomOf(I01, V02).symptomOf(MemberFault.ANY_FAULT).causedBy(CauseKind.DISK_REPLACED)),
    I12(about(FILES).under(FILES_INTACT)),
    T01(about(RECORDS).under(FILES_INTACT).symptomOf(F03, F04, O01)),
    T02(about(RECORDS).under(FILES_INTACT).symptomOf(T01)),
    T03(about(RECORDS).under(FILES_INTACT).symptomOf(T01, F07)),
    R01(about(COPIES).under(ONE_HISTORY).symptomOf(E12).symptomOf(MemberFault.DIVERGED_DUPLICATES)),
    R02(about(COPIES).under(ONE_HISTORY).symptomOf(R01).symptomOf(MemberFault.LOST_BRANCH)),
    R03(about(LINEAGE).under(ONE_HISTORY).symptomOf(MemberFault.SECOND_QUORUM)),
    R04(about(COPIES).leavingOpen(ONE_HISTORY).symptomOf(I07).symptomOf(MemberFault.CLONED_DISK)),
    R05(about(LINEAGE).under(ONE_HISTORY).symptomOf(E02, R03, R01, R02).symptomOf(MemberFault.DIVERGED_DUPLICATES)),
    R06(about(COPIES).under(ONE_HISTORY).symptomOf(R01, E01, E12)),
    R07(about(COPIES).under(ONE_HISTORY).symptomOf(R03).symptomOf(MemberFault.SECOND_QUORUM)),
    R08(about(COPIES).under(ONE_HISTORY).symptomOf(R07).symptomOf(MemberFault.LOST_MAJORITY).with(Trait.DOUBT_AS_NOTE)),
    H01(about(PARTITIONS)),
    H02(about(PARTITIONS)),
    H03(about(NODES)),
    H04(about(NODES)),
    H05(about(PARTITIONS)),
    H06(about(PARTITIONS)),
    H07(about(NODES).symptomOf(MemberFault.DUPLICATE_NODE).with(Trait.SETTLED_BY_RECOVERY)),
    H08(about(NODES).symptomOf(MemberFault.ABSENT_VOTER).with(Trait.SETTLED_BY_RECOVERY)),
    H09(about(NODES).symptomOf(MemberFault.DUPLICATE_NODE)),
    H10(about(TEXT_LOGS)),
    H11(about(PARTITIONS)),
    H12(about(NODES).symptomOf(MemberFault.FAULTY_NODE)),
    H13(about(NODES)),
    H14(about(WORKING_QUORUM)),
    N02(about(SETTINGS).symptomOf(MemberFault.ANY_FAULT).causedBy(CauseKind.SETTING).with(Trait.SETTLED_BY_RECOVERY)),
    N03(about(NEXT_START).with(Trait.SETTLED_BY_RECOVERY)),
    N04(about(DIRECTORIES)),
    N05(about(PARTITIONS)),
    N06(about(PARTITIONS)),
    N07(about(PARTITIONS)),
    N08(about(NEXT_START)),
    N09(about(SETTINGS).causedBy(CauseKind.SETTING)),
    N10(about(NEXT_START)),
    N11(about(NEXT_START)),
    N12(about(PARTITIONS)),
    N13(about(SETTINGS).causedBy(CauseKind.SETTING)),
    N14(about(NEXT_START)),
    N15(about(NEXT_START)),
    N16(about(NEXT_START).causedBy(CauseKind.SETTING)),
    D01(about(NEXT_START).causedBy(CauseKind.DISK_FULL)),
    D02(about(PARTITIONS)),
    D03(about(NEXT_START));

    private final Meaning meaning;

    RuleId(Meaning meaning) {
        this.meaning = meaning;
    }

    /** The rule that finds in the files what a message of a text log reports. */
    public static Optional<RuleId> of(KnownMessage message) {
        return message.rule().map(RuleId::valueOf);
    }

    public Meaning meaning() {
        return meaning;
    }

    /** The family that the first letter names. */
    public Family family() {
        return Family.valueOf(name().substring(0, 1));
    }

    /** What the findings of this rule share, unless they have a root cause of their own. */
    public RootCause rootCause() {
        return new RootCause.OfRule(this);
    }

    /** The ids as reports spell them. */
    public static List<String> names(List<RuleId> rules) {
        return rules.stream().map(RuleId::name).toList();
    }
}
