import type { Invocation } from '../invocation';
import { UsageError } from '../usage-error';

/** Each passes the words up to the cursor, quotes the names that come back, and falls back to files. Inside an open quote, bash keeps that quote and closes it. */
const SCRIPTS: Record<string, string> = {
  bash: `_deck() {
  local name quote="'\\\\''"
  COMPREPLY=()
  while IFS= read -r name; do
    case \${COMP_WORDS[COMP_CWORD]} in
      \\'*) name=\${name//\\'/"$quote"} ;;
      \\"*) name=$(printf %s "$name" | sed 's/[\\\\"$\`]/\\\\&/g') ;;
      *) printf -v name %q "$name" ;;
    esac
    COMPREPLY+=("$name")
  done < <(deck __complete "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -o default -F _deck deck`,
  zsh: `_deck() {
  local -a names
  names=(\${(f)"$(deck __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( $#names )); then compadd -a names; else _files; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef _deck deck`,
  fish: `function __deck_complete
  set -l words (commandline -opc)
  set -e words[1]
  set -l typed (commandline -ct)
  set -l names (deck __complete $words "$typed" 2>/dev/null)
  if set -q names[1]
    printf '%s\\n' $names
  else
    __fish_complete_path "$typed"
  end
end
complete -c deck -f -a '(__deck_complete)'`,
};

export async function printScript({ argument = '' }: Invocation): Promise<number> {
  if (!Object.hasOwn(SCRIPTS, argument))
    throw new UsageError({
      en: 'completion needs a shell: bash, zsh or fish',
      zh: 'completion 需要指定 shell：bash、zsh 或 fish',
    });
  process.stdout.write(`${SCRIPTS[argument]}\n`);
  return 0;
}
