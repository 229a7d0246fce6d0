import type { OperationInfo } from '@/lib/api/requests/operation-schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { show } from '@/lib/core/show';
import type { Locale } from '@/lib/core/text';
import operationHelp from '../help/operations.generated.json';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import { Api } from './api';
import { connectionOf } from './connection';
import { EXIT, Failure } from './failure';
import { Output } from './output';
import { fieldLines, type Schema } from './run-input';

type Help = Omit<OperationInfo, 'input'> & { input?: Schema };

function builtIn(name: string): Help | undefined {
  if (!Object.hasOwn(operationHelp, name)) return undefined;
  return { name, ...operationHelp[name as keyof typeof operationHelp] };
}

/** Only a running Deck has the schemas. Help also works without one. */
async function fromDeck(name: string, flags: Flags): Promise<Help | undefined> {
  try {
    const all = await new Api(await connectionOf(flags)).list<Help>('/operations');
    return all.find((each) => each.name === name);
  } catch (error) {
    if (error instanceof Failure || error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Describes one operation, with an example as flags and as JSON. */
export async function runHelp(name: string, flags: Flags, locale: Locale): Promise<number> {
  const help = { ...builtIn(name), ...(await fromDeck(name, flags)) };
  const { summary, notes, input, example = {} } = help;
  if (!summary)
    throw new UsageError({
      en: `unknown operation ${show(name)}: use ${Object.keys(operationHelp).join(', ')}`,
      zh: `未知操作 ${show(name)}。可用的操作：${Object.keys(operationHelp).join('、')}`,
    });
  const out = new Output(flags.json ?? false, locale);
  out.line(`${name}: ${summary}`);
  if (notes) out.line(`\n${notes.replace(/(.{1,100})(?: |$)/g, '$1\n').trimEnd()}`);
  out.line({ en: '\nExample:', zh: '\n示例：' });
  out.line(`  ${deckCommand.example({ operation: name, input: example }, flags.cluster ?? 'prod')}`);
  out.line({ en: 'The same input, for --input FILE:', zh: '相同的输入（用于 --input FILE）：' });
  out.line(`  ${JSON.stringify(example)}`);
  out.line({
    en: 'To start it, replace --dry-run with --wait and the confirmations that the review names.\n',
    zh: '如需执行，请将 --dry-run 换成 --wait，并加上检查结果所提示的确认选项。\n',
  });
  const fields = input ? fieldLines(input) : [];
  if (fields.length > 0) out.line({ en: 'Fields ([optional]):', zh: '字段（方括号表示可选）：' });
  out.table(fields);
  if (!input)
    out.line({
      en: 'With a connection to Deck (DECK_URL and DECK_TOKEN), this help also lists every field.',
      zh: '连接到 Deck（设置 DECK_URL 和 DECK_TOKEN）后，此帮助还会列出全部字段。',
    });
  out.result(help);
  out.end();
  return EXIT.ok;
}
