package kraftaudit.audit.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.release.Behaviour;
import kraftaudit.audit.settings.Releases;
import kraftaudit.audit.tools.KafkaTools;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.members.Member;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Member.Trait;
import kraftaudit.replay.members.Move;

/**
 * The change of one node's server.properties.
 *
 * @param remarks sentences on what the lines do not say
 */
record SettingLines(List<String> lines, List<String> remarks) {
    /** Stands for a host and port that no file shows. */
    static final String UNKNOWN = "HOST:PORT";

    /** @param where the address that each controller is to have */
    static SettingLines of(Members members, Move move, Member member, IntFunction<Optional<Endpoint>> where) {
        boolean isDynamic = move.before().isDynamic();
        Optional<ServerSettings> own = members.machines().settings(member.id());
        String listener = members.addresses().listener();
        Optional<Endpoint> address = where.apply(member.id());
        boolean leaves = member.isController() && !move.list().contains(member.id());
        List<String> lines = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        if (member.has(Trait.NEW_MACHINE)) {
            boolean hasAutoJoin = isDynamic && move.before().voters().stream()
                .anyMatch(id -> Releases.of(members.analysis(), id).possibly(Behaviour.JOINS_BY_ITSELF));
            remarks.add("Begin with the settings of another controller and an empty log directory"
                + (hasAutoJoin ? ", and leave auto-join off." : "."));
            lines.addAll(List.of("process.roles=" + (member.role() == Role.COMBINED ? "broker,controller" : "controller"),
                "node.id=" + member.id(), line(Addresses.NAMES, listener)));
        } else if (member.has(Trait.OTHER_ID)) {
            remarks.add("First make sure that no other machine is node " + member.id() + ". If one is, this disk is a clone: "
                + "stop here, and repeat the audit with the files of both.");
            lines.add("node.id=" + member.id());
        }
        if (member.has(Trait.NO_ROLE)) {
            lines.add("process.roles=broker,controller");
        }
        if (leaves && !isDynamic) {
            lines.add("process.roles=broker");
            lines.addAll(listeners(own, listener, Optional.empty(), Optional.empty()));
            remarks.add("It stays a broker, without the listener " + listener + ".");
        } else if (member.has(Trait.NEW_MACHINE) || member.has(Trait.MOVING) || member.has(Trait.NO_ROLE)) {
            lines.addAll(at(members, member, address).lines);
            remarks.addAll(at(members, member, address).remarks);
        } else if (member.has(Trait.LOOPBACK) || member.has(Trait.UNNAMED) && isDynamic) {
            lines.add(replaced(own, Addresses.ADVERTISED, listener, Optional.of(text(address))));
            remarks.addAll(keepOthers(own, member));
        }
        if (leaves && (member.has(Trait.AUTO_JOIN) || isDynamic && members.mayHideAutoJoin(member.id()))) {
            lines.add(MemberFacts.AUTO_JOIN + "=false");
        }
        String key = isDynamic ? Addresses.SERVERS : Addresses.VOTERS;
        List<String> entries = move.list().stream().map(id -> (isDynamic ? "" : id + "@") + text(where.apply(id))).toList();
        boolean isRight = member.configured().equals(move.list())
            && own.filter(file -> file.list(key).equals(entries)).isPresent();
        if (!isRight || lines.isEmpty()) {
            lines.add(line(key, String.join(",", entries)));
        }
        if (member.has(Trait.OTHER_KIND) || member.has(Trait.NEW_MACHINE)) {
            remarks.add("Remove `" + (isDynamic ? Addresses.VOTERS : Addresses.SERVERS) + "` if it is there.");
        }
        if (lines.stream().anyMatch(line -> line.contains(UNKNOWN))) {
            remarks.add("The files do not show every address, so replace " + UNKNOWN + " with that controller's.");
        }
        return new SettingLines(lines, remarks);
    }

    /** The lines that make a controller listen at an address. One that binds all interfaces goes on doing so. */
    static SettingLines at(Members members, Member member, Optional<Endpoint> address) {
        Optional<ServerSettings> own = members.machines().settings(member.id());
        Optional<Endpoint> wildcard = own.flatMap(file -> Addresses.inSetting(file, Addresses.BOUND))
            .filter(bound -> !Addresses.hasHost(bound));
        Optional<Endpoint> bound = address.map(to -> new Endpoint(to.name(), wildcard.orElse(to).host(), to.port()));
        boolean advertises = (member.has(Trait.NEW_MACHINE) ? members.listings().voters() : List.of(member.id())).stream()
            .anyMatch(id -> Releases.of(members.analysis(), id).certainly(Behaviour.HAS_DYNAMIC_QUORUM));
        return new SettingLines(listeners(own, members.addresses().listener(), Optional.of(text(bound)),
            advertises ? Optional.of(text(address)) : Optional.empty()), keepOthers(own, member));
    }

    private static List<String> keepOthers(Optional<ServerSettings> own, Member member) {
        boolean areUnknown = own.flatMap(file -> file.wholeValue(Addresses.BOUND)).isEmpty()
            && (!member.has(Trait.NEW_MACHINE) || member.role() == Role.COMBINED);
        return areUnknown ? List.of("Keep its other listeners in those lists.") : List.of();
    }

    private static List<String> listeners(Optional<ServerSettings> own, String name, Optional<String> bound,
        Optional<String> advertised) {
        List<String> lines = new ArrayList<>();
        if (own.isPresent() || bound.isPresent()) {
            lines.add(replaced(own, Addresses.BOUND, name, bound));
        }
        if (advertised.isPresent() || own.flatMap(file -> Addresses.inSetting(file, Addresses.ADVERTISED)).isPresent()) {
            lines.add(replaced(own, Addresses.ADVERTISED, name, advertised));
        }
        return lines;
    }

    /** A node without advertised.listeners advertises its listeners, so the new line has to keep those. */
    private static String replaced(Optional<ServerSettings> own, String key, String name, Optional<String> address) {
        Stream<String> others = own.stream().flatMap(file -> file.list(file.list(key).isEmpty() ? Addresses.BOUND : key).stream())
            .filter(entry -> !entry.toUpperCase(Locale.ROOT).startsWith(name + "://"));
        return line(key, Stream.concat(others, address.map(known -> name + "://" + known).stream())
            .collect(Collectors.joining(",")));
    }

    private static String text(Optional<Endpoint> address) {
        return address.map(KafkaTools::hostAndPort).orElse(UNKNOWN);
    }

    private static String line(String key, String value) {
        return key + "=" + Quote.property(value);
    }
}
