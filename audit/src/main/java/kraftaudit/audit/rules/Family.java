package kraftaudit.audit.rules;

import java.util.EnumSet;

/** The families of rules, in the order of reports. The first letter of a rule's id names its family. */
public enum Family {
    F("files and bytes"),
    O("offsets"),
    E("epochs and leaders"),
    V("voters and kraft.version"),
    M("metadata versions and cluster ids"),
    C("checkpoints"),
    I("identity files"),
    T("transactions"),
    R("across copies"),
    H("health of the cluster"),
    N("next start of the nodes"),
    D("disks and retention");

    private final String title;

    Family(String title) {
        this.title = title;
    }

    /** Whether its findings can bear on which records the quorum has, and so on which copy is best. */
    public boolean isAboutTheQuorum() {
        return EnumSet.of(F, O, E, V, C, T, R).contains(this);
    }

    /** A few words without a full stop. */
    public String title() {
        return title;
    }
}
