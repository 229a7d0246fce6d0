// Reads shell scripts just well enough to see that one does nothing more after its server exits. Doubt counts against it.

/** Commands that cannot start a server, so a loop of these only waits or prepares. */
const HARMLESS = new Set(
  `: . [ [[ ]] awk basename break case cat cd chmod chown continue curl cut date dirname echo esac exit export false
find getent getopts grep head kill kinit let ln local logger ls mail mailx mkdir mount mountpoint mv nc ncat netstat pgrep pidof ping
printf ps read readlink return rm sed seq set shift sleep source ss sysctl tail tee test touch tr true ulimit umask unset wc fi`.split(
    /\s+/,
  ),
);
const LEADING = /^(if|then|elif|else|do|while|until|time|!|\w+\+?=\S*)(\s+|$)/;

/** Returns a script's simple commands, without comments. Quoted text and variables become `$word`. */
function commandsIn(script: string): string[] {
  return script
    .replace(/\\\n/g, ' ')
    .replace(/(^|\s)#.*|"((?:[^"\\]|\\.)*)"|'[^']*'/gm, (_, comment, quoted) => {
      if (comment !== undefined) return '';
      return /^\$\{?(0|BASH_SOURCE)\b/.test(quoted ?? '') ? '$0' : '$word';
    })
    .replace(/\$?\(\(.*?\)\)|\$\{.*?\}/g, '$word')
    .replace(/\d*[<>]&[\d-]|&>/g, '>')
    .replace(/(^|;;|\bin\s)\s*[^\s();]+\)/gm, '$1;')
    .replace(/(\w+)\s*\(\)/g, 'function $1;')
    .replace(/;;/g, ';esac;')
    .replace(/&&|\|\|/g, ';')
    .split(/(?<=&)|[;|\n(){`]|(?=\})/)
    .map((command) => command.trim())
    .filter(Boolean);
}

function withoutKeywords(command: string): string {
  const rest = command.replace(LEADING, '');
  return rest === command ? command : withoutKeywords(rest);
}

/** True if a loop runs a command that could be the server. A `for` over a list may start it in the background. */
function loops(commands: string[]): boolean {
  const open: ('list' | 'endless')[] = [];
  for (const command of commands) {
    const head = command.replace(/^((do|then|else)\s+)+/, '');
    if (/^(done|end)\b/.test(head)) open.pop();
    else if (/^(for\s+\w+(\s+in\b|$)|foreach\b)/.test(head)) open.push('list');
    else if (/^(for|select|repeat)\b/.test(head)) open.push('endless');
    else {
      if (/^(while|until)\b/.test(head)) open.push('endless');
      const [name = ''] = withoutKeywords(head).split(/\s+/);
      const inBackground = command.endsWith('&') && !open.includes('endless');
      if (open.length > 0 && name && !/^[}<>&]/.test(name) && !HARMLESS.has(name) && !inBackground)
        return true;
    }
  }
  return false;
}

/** True if the script runs itself again, jumps, or has a function that calls itself. */
function recurses(commands: string[]): boolean {
  let inside: string | undefined;
  return commands.map(withoutKeywords).some((command) => {
    const [name, second] = command.split(/\s+/);
    if (name === 'function') inside = command.split(/\s+/).at(-1) ?? second;
    else if (name === '}') inside = undefined;
    else if (name === inside || name === 'goto') return true;
    return /^((exec|nohup|setsid|\S*sh)\s+)*\$(0|BASH_SOURCE)(\s+\$(word|[@*]))?\s*(&|>.*)?$/.test(command);
  });
}

/** True if a script may start its server again after the server exits. */
export function mayRestart(script: string): boolean {
  const commands = commandsIn(script);
  return loops(commands) || recurses(commands);
}

/** Commands that reach beyond one known child: by name, by process group, or through another manager. */
const WIDE_STOP =
  /\b(pkill|killall|stopAllNode|reboot|poweroff)\b|\bkill\s+(-\S+\s+)*0(?![\w>])|\bkill\s+(-\S+\s+)+-\S|\b(xargs|tmux)\b.*\bkill\b|\b(systemctl|supervisorctl|service|docker)\s.*\b(stop|restart|kill)\b/;

/** A trap that runs when the script or a child exits, and does more than tidy up. */
const EXIT_TRAP = /\btrap\s+(?!['"]?(rm|echo|logger|kill|-)\s|(''|""))\S.*\s(EXIT|0|(SIG)?CHLD|ERR)\b/;

/** True if the script has a command that Deck does not know after the one that it waits in. `child`: that command's file name. */
function continuesAfter(commands: string[], child: string): boolean {
  const nameOf = (command: string) => withoutKeywords(command).split(/\s+/)[0] ?? '';
  const isKnown = (command: string) =>
    /^(|[<>&].*|wait|done|for)$/.test(nameOf(command)) || HARMLESS.has(nameOf(command));
  const namesChild = (command: string) =>
    !isKnown(command) &&
    command.split(/\s+/).some((word) => word === '-mode' || word.split('/').at(-1) === child);
  const isVariable = (command: string) => nameOf(command).startsWith('$') && !command.endsWith('&');
  const found = [(command: string) => nameOf(command) === 'wait', namesChild].map((is) =>
    commands.findLastIndex(is),
  );
  const at = Math.max(...found) >= 0 ? Math.max(...found) : commands.findIndex(isVariable);
  const rest = at < 0 ? [] : commands.slice(at + 1);
  // The rest of a function or case branch ends here.
  const end = rest.findIndex((command) => /^(\}|esac\b)/.test(command));
  return !rest.slice(0, end < 0 ? undefined : end).every(isKnown);
}

/** True if a script may stop other processes when its server exits. `hasOthers`: it has other children. */
export function mayEndOthers(script: string, hasOthers: boolean, child = 'dolphindb'): boolean {
  // Traps are quoted, so this reads the text and not its commands.
  const text = script.replace(/(^|\s)#.*/gm, '');
  if (WIDE_STOP.test(text) || EXIT_TRAP.test(text)) return true;
  return (hasOthers && /\b(trap|kill)\b/.test(text)) || continuesAfter(commandsIn(script), child);
}
