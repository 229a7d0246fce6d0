import type { Problem } from '@/lib/api/schemas';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Cell } from '@/lib/protocols/dolphindb/value';
import { asTable } from '@/lib/workspace/query/as-table';
import type { ScriptHead } from '@/lib/workspace/query/one-script';
import { printable, printableJson } from '../../printable';
import { UsageError } from '../../usage-error';
import type { ClientCommand, Context } from '../context';
import { EXIT, Failure, failure } from '../failure';
import { explainingInterrupt } from '../interrupt';
import { asCsv, asJson, asText } from './formats';
import { loginFor } from './login';
import { readScript } from './script';

type Events = AsyncGenerator<Record<string, string | undefined>>;

const MAY_HAVE_RUN: Text = {
  en: 'Deck cancels the script if it is still running. It may have run fully or in part, so check the data before you run it again.',
  zh: '如果脚本仍在执行，Deck 会将其取消。脚本可能已全部或部分执行，再次执行前请先检查数据。',
};

const incomplete = (): Failure =>
  failure(
    new AppError('CLIENT-RESPONSE', {
      en: 'The result is incomplete, because Deck’s response ended early.',
      zh: 'Deck 的响应提前结束，结果不完整。',
      remedy: {
        en: 'The script has run. Run it again only if it is safe to repeat.',
        zh: '脚本已执行。确认可以重复执行后再重试。',
      },
    }),
    EXIT.problem,
  );

/** Resolves to false if the reader has left, as `head` does. */
const write = (text: string): Promise<boolean> =>
  new Promise((done) => process.stdout.write(text, (error) => done(!error)));

/** Deck reads only the start of a long vector or table inside a cell. */
function isCut(cell: Cell): boolean {
  if (cell === null || typeof cell !== 'object') return false;
  if (Array.isArray(cell)) return cell.some(isCut);
  const table = asTable(cell);
  return table !== undefined && (table.rows.length < table.total || isCut(table.rows));
}

async function printResult(head: ScriptHead, events: Events, { out, flags }: Context): Promise<number> {
  let hasCutCell = false;
  async function* batches(): AsyncGenerator<Cell[][]> {
    for (let count = 0; count < head.total; ) {
      const data = (await events.next().catch(() => undefined))?.value?.data;
      if (!data) throw incomplete();
      const rows: Cell[][] = JSON.parse(data);
      count += rows.length;
      hasCutCell ||= isCut(rows);
      yield rows;
    }
  }
  const format = out.json ? asJson : flags.csv ? asCsv : asText;
  for await (const part of format(head, batches(), out)) if (!(await write(part))) break;
  const isUnshown = head.form === 'other';
  if (isUnshown)
    out.progress({
      en: 'Deck cannot show this kind of result. Return a scalar, vector, dictionary, matrix or table.',
      zh: 'Deck 无法显示此类结果。请返回标量、向量、字典、矩阵或表。',
    });
  if (hasCutCell)
    out.progress({
      en: 'The result is incomplete: a long vector or table inside a cell was cut. Return that value by itself.',
      zh: '结果不完整：单元格内过长的向量或表已被截断。请单独返回该值。',
    });
  return (hasCutCell || isUnshown) && format !== asText ? EXIT.problem : EXIT.ok;
}

async function printOutcome(events: Events, context: Context): Promise<number> {
  const { out, flags } = context;
  const first = await explainingInterrupt(
    context,
    () => [MAY_HAVE_RUN],
    () => events.next(),
    EXIT.noAccess,
  );
  if (!first.value?.data) throw incomplete();
  const head: ScriptHead = JSON.parse(first.value.data);
  const printed = head.prints.map((text) => `${printable(text)}\n`).join('');
  if (printed && !out.json) (flags.csv ? process.stderr : process.stdout).write(printed);
  if (head.arePrintsCut)
    out.progress({
      en: 'The script printed more than Deck keeps, so its printed output is incomplete.',
      zh: '脚本打印的内容超出 Deck 的保留上限，打印输出不完整。',
    });
  if (!head.error) return printResult(head, events, context);
  const { error, node, prints } = head;
  // The message of an ordinary error already quotes the server.
  const isQuoted = error.seen !== undefined && error.text.en.includes(error.seen);
  out.problem({ ...error, ...(isQuoted && { seen: undefined }) } as Problem);
  if (out.json) await write(printableJson({ error, node, prints }));
  return EXIT.problem;
}

/** Deck's own advice is for the Query page. */
function withLoginAdvice(error: unknown): never {
  if (!(error instanceof Failure) || error.problem.code !== 'QUERY-LOGIN-REJECTED') throw error;
  const remedy = {
    en: 'Check the account and password, including DOLPHINDB_USER and DOLPHINDB_PASSWORD if they are set. The script did not run.',
    zh: '请核对账户和密码；如已设置 DOLPHINDB_USER 和 DOLPHINDB_PASSWORD，也请一并检查。脚本未执行。',
  };
  throw new Failure({ ...error.problem, remedy }, error.exitCode);
}

export const query: ClientCommand = async (cluster, context) => {
  const { api, flags, args = [] } = context;
  if (flags.csv && flags.json)
    throw new UsageError({ en: 'give either --csv or --json, not both', zh: '--csv 和 --json 只能指定一个' });
  const { id } = await api.cluster(cluster).catch((error: unknown) => {
    const isUnknown = error instanceof Failure && error.problem.code === 'NOT-FOUND';
    if (!isUnknown || args[1] !== undefined || !/[\s(]/.test(cluster)) throw error;
    throw new UsageError({
      en: "give the cluster before the script: deck query CLUSTER 'SCRIPT'",
      zh: "请在脚本前指定集群：deck query CLUSTER 'SCRIPT'",
    });
  });
  const script = await readScript(args[1], flags.file);
  const path = `/clusters/${id}/script`;
  const target = await api.query<{ node: string; needsLogin: boolean }>(`${path}/check`, {
    alias: flags.node,
  });
  const login = await loginFor(target.needsLogin, context);
  const finished = new AbortController();
  const events = api.events(path, finished.signal, { script, alias: target.node, login });
  return printOutcome(events, context)
    .catch(withLoginAdvice)
    .finally(() => finished.abort());
};
