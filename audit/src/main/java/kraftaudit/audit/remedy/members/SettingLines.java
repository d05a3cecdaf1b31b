package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.reader.settings.Behaviour;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;

/** Works out the change of one node's settings. It never writes a line in place of a value that the files do not show. */
final class SettingLines {
    /** Stands for a host and port that no file shows. */
    private static final String UNKNOWN = "HOST:PORT";
    private static final String ROLES = "process.roles";

    private final Members members;
    private final Move move;
    private final Member member;
    private final PlannedAddresses addresses;
    private final boolean isDynamic;
    private final Optional<Integer> template;
    /** What the file has before the change. */
    private final Optional<ServerSettings> own;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final List<String> removed = new ArrayList<>();
    private final Set<String> byHand = new HashSet<>();
    private final List<String> remarks = new ArrayList<>();
    private boolean lacksAddress;

    SettingLines(Members members, Move move, Member member, PlannedAddresses addresses) {
        this.members = members;
        this.move = move;
        this.member = member;
        this.addresses = addresses;
        isDynamic = move.before().isDynamic();
        template = member.has(Trait.NEW_MACHINE) ? chooseTemplate() : Optional.empty();
        own = members.machines().settings(template.orElse(member.id()));
    }

    /** A voter that works, and if possible one whose settings can be checked, and that has the same roles. */
    private Optional<Integer> chooseTemplate() {
        return move.before().voters(voter -> !voter.has(Trait.NEW_MACHINE) && voter.isController()).stream()
            .map(move.before()::member).min(Comparator.comparing((Member voter) -> !voter.isRunning())
                .thenComparing(voter -> members.machines().settings(voter.id()).isEmpty())
                .thenComparing(voter -> voter.role() != member.role())).map(Member::id);
    }

    /** For a move that names the controllers, and corrects what else is wrong. */
    SettingsEdit configured() {
        boolean leaves = member.isController() && !move.list().contains(member.id());
        identity();
        if (move.kind() == Kind.DEMOTE || leaves && !isDynamic) {
            dropControllerRole();
        } else if (member.has(Trait.NEW_MACHINE) || member.has(Trait.MOVING) || member.has(Trait.NO_ROLE)) {
            listen(members.addresses().listeners());
        } else if (member.advertisesWrongly() || member.has(Trait.UNNAMED) && isDynamic) {
            List<String> first = List.of(members.addresses().listener());
            replace(Addresses.ADVERTISED, first, first.stream().map(this::advertised).toList());
        }
        if (leaves && (member.has(Trait.AUTO_JOIN) || isDynamic && members.mayHideAutoJoin(member.id()))) {
            values.put(MemberFacts.AUTO_JOIN, "false");
        }
        nameControllers();
        return edit();
    }

    /** For a move that only changes the address at which the other controllers call. */
    SettingsEdit moved() {
        listen(List.of(members.addresses().listener()));
        return edit();
    }

    private SettingsEdit edit() {
        removed.forEach(key -> remarks.add("Remove `" + key + "` if it is there."));
        if (lacksAddress) {
            remarks.add("The files do not show every address, so replace " + UNKNOWN + " with that controller's.");
        }
        return new SettingsEdit(template, values, removed, byHand, remarks);
    }

    private void identity() {
        if (member.has(Trait.NEW_MACHINE)) {
            newMachine();
        } else if (member.has(Trait.OTHER_ID)) {
            if (!members.machines().hasTakenId(member.id())) {
                remarks.add("First make sure that no other machine is node " + member.id() + ". If one is, this disk is a "
                    + "clone: stop here, and repeat the audit with the files of both.");
            }
            values.put("node.id", Integer.toString(member.id()));
        }
        if (member.has(Trait.NO_ROLE)) {
            values.put(ROLES, "broker,controller");
        }
    }

    /** Every key that names the other node has to be set or removed. */
    private void newMachine() {
        remarks.add("Begin with a copy of the settings of " + template.map(id -> members.name(move.before(), List.of(id)))
            .orElse("another controller") + ", and set the lines below in it. Its log directories must be empty.");
        remarks.addAll(new Credentials(members).ofNewMachine());
        values.put(ROLES, member.role() == Role.COMBINED ? "broker,controller" : "controller");
        values.put("node.id", Integer.toString(member.id()));
        values.put(Addresses.NAMES, String.join(",", members.addresses().listeners()));
        if (mayHave("broker.id")) {
            removed.add("broker.id");
        }
        if (isDynamic && mayHave(MemberFacts.AUTO_JOIN) && releases().anyMatch(one -> one.possibly(Behaviour.JOINS_BY_ITSELF))) {
            values.put(MemberFacts.AUTO_JOIN, "false");
        }
        if (member.role() == Role.COMBINED) {
            remarks.add("Give the broker's listeners the addresses of this machine.");
        }
    }

    private boolean mayHave(String key) {
        return own.filter(file -> file.leavesAtDefault(key)).isEmpty();
    }

    /** A new machine is assumed to get the release of the voters. */
    private Stream<Releases> releases() {
        List<Integer> nodes = member.has(Trait.NEW_MACHINE) ? members.listings().voters() : List.of(member.id());
        return nodes.stream().map(id -> Releases.of(members.analysis(), id));
    }

    private void dropControllerRole() {
        remarks.add("It goes on as a broker only.");
        values.put(ROLES, "broker");
        replace(Addresses.BOUND, members.addresses().listeners(), List.of());
        stopAdvertising(members.addresses().listeners());
    }

    private void listen(List<String> names) {
        replace(Addresses.BOUND, names, names.stream().map(this::bound).toList());
        if (isDynamic || releases().anyMatch(one -> one.certainly(Behaviour.HAS_DYNAMIC_QUORUM))) {
            replace(Addresses.ADVERTISED, names, names.stream().map(this::advertised).toList());
        } else {
            stopAdvertising(names);
        }
    }

    private void stopAdvertising(List<String> names) {
        if (own.isEmpty() || own.get().has(Addresses.ADVERTISED)) {
            replace(Addresses.ADVERTISED, names, List.of());
        }
    }

    private String advertised(String name) {
        return name + "://" + text(Addresses.ADVERTISED, addresses.of(member.id(), name));
    }

    /** A listener that binds all interfaces goes on doing so. */
    private String bound(String name) {
        Optional<Endpoint> wildcard = own.flatMap(file -> Addresses.inSetting(file, Addresses.BOUND, name))
            .filter(bound -> !Addresses.hasHost(bound));
        return name + "://" + text(Addresses.BOUND, addresses.of(member.id(), name)
            .map(to -> new Endpoint(name, wildcard.orElse(to).host(), to.port())));
    }

    /** Puts entries in place of those with some names. */
    private void replace(String key, List<String> names, List<String> entries) {
        Optional<List<String>> present = presentEntries(key);
        if (present.isEmpty()) {
            byHand.add(key);
            remarks.add("In `" + key + "`, " + (entries.isEmpty() ? "delete any entry for " + English.and(names)
                : "use " + English.and(entries)) + ", and keep the other listeners.");
            return;
        }
        Stream<String> others = present.get().stream()
            .filter(entry -> !names.contains(entry.split("://", 2)[0].toUpperCase(Locale.ROOT)));
        String value = Stream.concat(others, entries.stream()).collect(Collectors.joining(","));
        if (value.isEmpty()) {
            removed.add(key);
        } else {
            values.put(key, value);
        }
    }

    /** Empty if they are unknown. A node without advertised.listeners advertises its listeners. */
    private Optional<List<String>> presentEntries(String key) {
        if (member.has(Trait.NEW_MACHINE)) {
            return member.role() == Role.COMBINED ? Optional.empty() : Optional.of(List.of());
        }
        // A text log has the values after the config providers have filled them in.
        return own.filter(file -> file.form() != ServerSettings.Form.TEXT_LOG).flatMap(file -> {
            String source = file.values().getOrDefault(key, "").isEmpty() ? Addresses.BOUND : key;
            return file.wholeValue(source).map(any -> file.list(source));
        });
    }

    private void nameControllers() {
        String key = listKey();
        String otherKey = isDynamic ? Addresses.VOTERS : Addresses.SERVERS;
        Optional<String> listener = member.isController() ? Optional.of(members.addresses().listener())
            : members.addresses().listenerUsedBy(member.id());
        if (listener.isEmpty()) {
            byHand.add(key);
            remarks.add("Set `" + key + "` for the listener that comes first in its " + Addresses.NAMES + ": "
                + members.addresses().listeners().stream().map(name -> list(name) + " for " + name)
                    .collect(Collectors.joining(", or ")) + ".");
        } else if (own.filter(file -> file.has(key) && file.value(key).isEmpty()).isPresent()) {
            byHand.add(key);
            remarks.add("A config provider or a template fills in `" + key + "`, so make that yield " + list(listener.get())
                + ".");
        } else if (values.isEmpty() || !hasAlready(key, list(listener.get()))) {
            values.put(key, list(listener.get()));
        }
        if (member.has(Trait.OTHER_KIND) || member.has(Trait.NEW_MACHINE) && mayHave(otherKey)) {
            removed.add(otherKey);
        }
    }

    private boolean hasAlready(String key, String value) {
        return member.configured().equals(move.list())
            && own.filter(file -> String.join(",", file.list(key)).equals(value)).isPresent();
    }

    private String list(String listener) {
        return move.list().stream().map(id -> (isDynamic ? "" : id + "@") + text(listKey(), addresses.of(id, listener)))
            .collect(Collectors.joining(","));
    }

    private String listKey() {
        return isDynamic ? Addresses.SERVERS : Addresses.VOTERS;
    }

    /** An address for the value of a key. If it is unknown, the operator has to complete that value. */
    private String text(String key, Optional<Endpoint> address) {
        if (address.isEmpty()) {
            lacksAddress = true;
            byHand.add(key);
        }
        return address.map(KafkaTools::hostAndPort).orElse(UNKNOWN);
    }
}
