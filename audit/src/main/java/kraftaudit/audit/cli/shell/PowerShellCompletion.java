package kraftaudit.audit.cli.shell;

import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Completion for PowerShell: tables of commands, options and values, and a few lines that look them up. */
public final class PowerShellCompletion {
    private static final String LOOK_UP = """
                $typed = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_" })
                if ($word -and $typed.Count) { $typed = @($typed | Select-Object -SkipLast 1) }
                $command = $typed | Where-Object { $options.ContainsKey($_) } | Select-Object -First 1
                $before = $typed | Select-Object -Last 1
                $found = if (-not $command) { $options.Keys | Sort-Object }
                    elseif ($command -eq 'recover' -and $before -eq '--from') { kraft-audit completion --copies $typed }
                    elseif ($options[$command][$before]) { $options[$command][$before] }
                    elseif ($word -like '-*') { $options[$command].Keys | Sort-Object }
                    else { $words[$command] }
                $found | Where-Object { $_ -like "$word*" } |
                    ForEach-Object {
                    $escaped = [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($_)
                    $text = if ($_ -cmatch '^[A-Za-z0-9_./:-]+$') { $_ } else { "'$escaped'" }
                    [System.Management.Automation.CompletionResult]::new($text, $_, 'ParameterValue', $_)
                }
            }
            """;

    private PowerShellCompletion() {
    }

    /** The whole script. */
    public static String script(CommandLine whole) {
        StringBuilder script = new StringBuilder("# Completion of kraft-audit for PowerShell 5 and later.\n"
            + "Register-ArgumentCompleter -Native -CommandName kraft-audit -ScriptBlock {\n"
            + "    param($word, $line, $position)\n    $options = @{\n");
        whole.getSubcommands().forEach((name, command) -> {
            script.append("        '").append(name).append("' = @{\n");
            for (OptionSpec option : command.getCommandSpec().options()) {
                script.append("            '").append(option.longestName()).append("' = ")
                    .append(list(FishCompletion.values(option.completionCandidates()))).append('\n');
            }
            script.append("        }\n");
        });
        script.append("    }\n    $words = @{\n");
        whole.getSubcommands().forEach((name, command) -> {
            List<String> words = FishCompletion.words(command);
            if (!words.isEmpty()) {
                script.append("        '").append(name).append("' = ").append(list(words)).append('\n');
            }
        });
        return script.append("    }\n").append(LOOK_UP).toString();
    }

    private static String list(List<String> values) {
        return values.stream().map(value -> "'" + value.replace("'", "''") + "'").collect(Collectors.joining(", ", "@(", ")"));
    }
}
