// Remedies arrive written for the console, and end with their routes in the API. People at a shell get commands.
import { saidOtherCluster } from '@/lib/core/old-wording';
import { withoutApi } from '@/lib/core/remedies/for-scripts';
import type { RemedyTarget } from '@/lib/core/remedies/target';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { withoutButtons } from './buttons';
import { type CommandScope, commandFor, operationCommand } from './commands';

/** A command that a remedy names without its cluster. */
const UNFINISHED = /(?<=(?:use|with|run) "?|执行[“ ])deck run ([a-z-]+)(?: --cluster NAME|(?=["”]))/g;
const ROUTE = /(?:call|(See)|调用) (GET \/[\w/{}-]+)/g;

function inWords(sentence: string, locale: Locale, subject: CommandScope): string {
  return sentence
    .replace(UNFINISHED, (_, operation: string) => operationCommand(operation, subject))
    .replace(ROUTE, (whole, see: string | undefined, route: RemedyTarget) => {
      // Only the runs tell how earlier upgrades ended.
      const command = commandFor(route.endsWith('/upgrades') ? 'GET /runs' : route, subject);
      if (!command) return whole;
      return locale === 'zh' && !see ? `执行“${command}”` : `${see ?? 'run'} "${command}"`;
    });
}

/** Returns a text in the command line's own terms. Where only the console can help, the text keeps naming its page. */
export function advise(text: Text, locale: Locale, known: CommandScope): string {
  const { sentence, targets } = withoutApi(text);
  if (targets.length === 0) return inWords(pick(text, locale), locale, known);
  const subject =
    text.otherCluster || saidOtherCluster(sentence.en) ? { ...known, cluster: undefined } : known;
  const commandOf = (target: RemedyTarget): string | undefined => commandFor(target, subject);
  const said = withoutButtons(inWords(pick(sentence, locale), locale, subject), locale, targets, commandOf);
  // A command that only shows the state adds nothing to one that acts.
  const acting = targets.filter((target) => !target.startsWith('GET ') && commandOf(target));
  const commands = new Set((acting.length > 0 ? acting : targets).flatMap((each) => commandOf(each) ?? []));
  const left = [...commands].filter((command) => !said.includes(command));
  if (left.length === 0) return said;
  return locale === 'zh'
    ? `${said}对应的命令：${left.map((each) => `“${each}”`).join('、')}。`
    : `${said} On the command line: ${left.map((each) => `"${each}"`).join(', ')}.`;
}
