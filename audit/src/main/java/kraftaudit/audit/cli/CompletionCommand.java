package kraftaudit.audit.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import kraftaudit.audit.cli.shell.FishCompletion;
import kraftaudit.audit.cli.shell.PowerShellCompletion;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.views.dump.Look;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.capture.CaptureFinder;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints completion scripts, made from the same definitions that parse the command line. */
@Command(addMethodSubcommands = false, name = "completion",
    header = "tab completion for bash, zsh, fish or PowerShell", synopsisHeading = "Usage: ",
    customSynopsis = "kraft-audit completion SHELL",
    description = {"", "Prints a script to be sourced, for bash 3 and later, zsh, fish and PowerShell.", ""},
    footer = {"", "Examples:", "  source <(kraft-audit completion bash)",
    "  kraft-audit completion zsh > ~/.kraft-audit.zsh && echo 'source ~/.kraft-audit.zsh' >> ~/.zshrc",
    "  kraft-audit completion fish > ~/.config/fish/completions/kraft-audit.fish",
        "  kraft-audit completion powershell | Out-String | Invoke-Expression"})
final class CompletionCommand implements Callable<Integer> {
    /** Shells. */
    enum Shell {
        BASH, ZSH, FISH, POWERSHELL;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Only the capture has the names of its copies, so the scripts ask for them. */
    private static final String COPIES = """

        # Names of copies stand in the capture: after recover --from, and in the locators of dump and gui.
        _kraft_audit() {
          local word cur=${COMP_WORDS[COMP_CWORD]} command=${COMP_WORDS[1]} suffix= names
          _complete_kraft-audit "$@"
          if [ "$command" = recover ] && [ "${COMP_WORDS[COMP_CWORD-1]}" = --from ]; then
            suffix=
          elif [ -n "$cur" ] && { [ "$command" = dump ] || [ "$command" = gui ]; } && ! compgen -f -- "$cur" >/dev/null; then
            suffix=:offset=
            type compopt >/dev/null 2>&1 && compopt -o nospace 2>/dev/null
          else
            return 0
          fi
          names=$(kraft-audit completion --copies "${COMP_WORDS[@]:2}" 2>/dev/null)
          [ -z "$names" ] || while IFS= read -r word; do
            case $word in "$cur"*) COMPREPLY+=("$(printf %q "$word")$suffix") ;; esac
          done <<<"$names"
        }
        complete -F _kraft_audit -o default kraft-audit
        """;

    @Parameters(paramLabel = "SHELL", arity = "0..1", description = "${COMPLETION-CANDIDATES}")
    private Optional<Shell> shell = Optional.empty();
    @Option(names = "--copies", paramLabel = "PATH", arity = "0..*",
        description = "print the names of the copies below these PATHs")
    private List<Path> copies = List.of();
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "help: -h on one screen, --help in full")
    private boolean help;
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws WrongUsage, NothingFound {
        if (shell.isEmpty()) {
            return names();
        }
        CommandLine whole = CommandLineTool.whole();
        spec.commandLine().getOut().print(switch (shell.get()) {
            case FISH -> FishCompletion.script(whole);
            case POWERSHELL -> PowerShellCompletion.script(whole);
            case BASH -> bash(whole);
            // The script uses zsh's emulation of bash completion, which needs the completion system of zsh.
            case ZSH -> "autoload -U +X compinit && compinit\n" + bash(whole);
        });
        return ExitCode.NOTHING;
    }

    /**
     * Picocli's script passes names of files through {@code compgen -W}, which runs any command in them. Without its lines for
     * files, the shell completes and quotes them itself ({@code -o default}).
     */
    private static String bash(CommandLine whole) {
        return AutoComplete.bash("kraft-audit", whole)
            .replaceAll("(?m)^( *).*(compgen -f|compopt -o filenames|compopt \\+o default).*$", "$1:") + COPIES;
    }

    /** Prints the name of each copy. Words of the command line that are not files are left out. */
    private int names() throws WrongUsage, NothingFound {
        List<Path> paths = copies.stream().filter(path -> !path.toString().isBlank() && Files.exists(path)).toList();
        if (paths.isEmpty()) {
            throw new WrongUsage("which shell? " + String.join(", ", Stream.of(Shell.values()).map(Shell::toString).toList()));
        }
        Look.names(CaptureFinder.find(paths)).stream().distinct().filter(name -> name.codePoints().noneMatch(Quote::isHidden))
            .forEach(name -> spec.commandLine().getOut().println(name));
        return ExitCode.NOTHING;
    }
}
