package kraftaudit.audit.views.access;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.AclWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.access.AccessSpan;
import kraftaudit.replay.access.Acl;
import kraftaudit.replay.access.Authorizer;
import kraftaudit.replay.access.Operation;
import kraftaudit.replay.access.Resource;
import kraftaudit.replay.access.Ruling;

/** {@code access} for people: under each resource who is allowed, then who may be, then who is not. */
public final class AccessText {
    private static final List<Ruling.Decision> ORDER = List.of(Ruling.Decision.ALLOWED, Ruling.Decision.UNDECIDED,
        Ruling.Decision.DENIED);

    private final Consumer<String> out;
    private final Style style;
    private final List<AccessSpan> ofResource = new ArrayList<>();
    private boolean clusterMayBeOpen;
    private Predicate<AccessSpan> isCommitted;

    /** What the operations on one line have in common. */
    private record Line(Ruling.Decision decision, String who, String when, String because) {
    }

    public AccessText(Consumer<String> out, Style style) {
        this.out = out;
        this.style = style;
    }

    /** @param when such as {@code " at the end of the log"} */
    public void write(ClusterAccess access, String when) {
        out.accept(new Page(style).line(0, 2, Words.cluster(access.analysis().cluster()) + ": access" + when).toString());
        isCommitted = access.isCommitted();
        access.table().each(span -> {
            if (!ofResource.isEmpty() && !ofResource.get(0).request().resource().equals(span.request().resource())) {
                flush();
            }
            clusterMayBeOpen |= span.ruling().conditions().contains(Ruling.Condition.CLUSTER_DEFAULT_UNKNOWN);
            ofResource.add(span);
        });
        flush();
        Page page = new Page(style).blank();
        notes(access).forEach(note -> page.line(0, 2, note));
        out.accept(page.toString());
    }

    private void flush() {
        if (ofResource.isEmpty()) {
            return;
        }
        Resource resource = ofResource.get(0).request().resource();
        Map<Line, List<Operation>> lines = new LinkedHashMap<>();
        ofResource.sort(Comparator.comparing((AccessSpan span) -> ORDER.indexOf(span.ruling().decision()))
            .thenComparing(span -> span.request().principal().equals(Acl.EVERYBODY)));
        ofResource.forEach(span -> lines.computeIfAbsent(line(span), line -> new ArrayList<>()).add(span.request().operation()));
        Page page = new Page(style).heading(AclWords.resource(resource));
        lines.forEach((line, operations) -> page.table(2, List.of(
            List.of(line.decision().name(), line.who() + ": " + (operations.size() > 2
                && operations.equals(resource.type().operations()) ? "ALL" : English.list(operations)) + line.when()),
            List.of(" ".repeat(Ruling.Decision.UNDECIDED.name().length()), line.because()))));
        out.accept(page.toString());
        ofResource.clear();
    }

    private Line line(AccessSpan span) {
        long from = span.from().time();
        long until = span.until().map(AccessSpan.Point::time).orElse(-1L);
        String when = from < 0 ? Times.ifKnown(", until ", until) : until < 0 ? Times.ifKnown(", since ", from)
            : ", " + Times.period(from, until) + " (" + Times.lasted(Math.max(0, until - from)) + ")";
        String who = span.request().principal();
        return new Line(span.ruling().decision(), (who.equals(Acl.EVERYBODY) ? "everybody else (User:*)" : who)
            + AclWords.from(span.request().host()), when + (isCommitted.test(span) ? "" : " (perhaps not committed yet)"),
                    AccessWords.because(span));
    }

    private List<String> notes(ClusterAccess access) {
        Authorizer settings = access.authorizer();
        List<String> notes = new ArrayList<>();
        notes.add(settings.superUsers().isEmpty() ? "Super users may do everything, and the capture does not show super.users: "
            + "add server.properties, or give --super-users." : settings.namedUsers().isEmpty() ? "There are no super users."
            : "Super users: " + String.join("; ", settings.namedUsers()) + ".");
        if (!settings.standard()) {
            notes.add("A server.properties does not name StandardAuthorizer in authorizer.class.name. A node without an "
                + "authorizer allows everything.");
        } else if (access.analysis().acls().principals().isEmpty() && settings.allowEveryone().isEmpty()) {
            notes.add("These copies hold no ACL. A cluster without an authorizer allows everything.");
        }
        if (clusterMayBeOpen) {
            notes.add("No ACL applies to the cluster. If allow.everyone.if.no.acl.found is true, everybody may therefore create, "
                + "delete and read any topic: add server.properties, or give --allow-everyone.");
        }
        if (access.query().resources().isEmpty() && access.query().principal().isEmpty()) {
            notes.add("A prefix or * is listed once. --topic NAME shows everything that applies to a topic.");
        }
        return notes;
    }
}
