import { withoutPages } from '@/lib/core/remedies/target';
import { type Locale, pick, type Remedy } from '@/lib/core/text';
import { type CommandScope, commandFor } from './commands';

function commandsFor({ targets = [], otherCluster }: Remedy, known: CommandScope): string[] {
  const subject = otherCluster ? { ...known, cluster: undefined } : known;
  const possible = withoutPages(targets).filter((target) => commandFor(target, subject));
  // A command that only shows the state adds nothing to one that acts.
  const acting = possible.filter((target) => !target.startsWith('GET '));
  const chosen = acting.length > 0 ? acting : possible;
  return [...new Set(chosen.flatMap((target) => commandFor(target, subject) ?? []))];
}

/** Returns a text as it is written, followed by the commands for its targets. */
export function advise(remedy: Remedy, locale: Locale, known: CommandScope): string {
  const text = pick(remedy, locale);
  const commands = commandsFor(remedy, known);
  if (commands.length === 0) return text;
  return locale === 'zh'
    ? `${text}对应的命令：${commands.map((each) => `“${each}”`).join('、')}。`
    : `${text} On the command line: ${commands.map((each) => `"${each}"`).join(', ')}.`;
}
