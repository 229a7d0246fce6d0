import 'server-only';
import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { needsOwnAccount } from '@/lib/cluster/records/query-access';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { type PublicError, publicError } from '@/lib/core/http/http';
import { logger } from '@/lib/core/logger';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { withRemedies } from '@/lib/core/remedies/remedies';
import { show } from '@/lib/core/show';
import { runsQueries } from '@/lib/core/topology/roles';
import { endStreamsOfSession } from '@/lib/identity/auth/streams';
import type { Actor } from '@/lib/platform/audit/write';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { keepPrint } from '@/lib/protocols/dolphindb/script';
import { endShells, stopped } from '@/lib/protocols/dolphindb/shell';
import { asTable, type DdbTable, type DdbValue } from './as-table';
import { firstQueryNode, logIn, OwnLoginInput, type Requester } from './own-account';
import { cancelScript, exportPage, runClusterScript, Script } from './shell';

export const OneScriptInput = z.object({
  script: Script,
  alias: z.string().min(1).max(200).optional().describe('Default: the first running data or compute node.'),
  login: OwnLoginInput.omit({ clusterId: true })
    .optional()
    .describe('Your own DolphinDB account, if the cluster requires it. Deck does not keep the password.'),
});
type OneScript = z.infer<typeof OneScriptInput> & { clusterId: string };

/** The first event of a script's stream. The rows follow. */
export interface ScriptHead extends Pick<DdbTable, 'columns' | 'total'> {
  node: string;
  prints: string[];
  arePrintsCut: boolean;
  form: DdbValue['form'];
  durationMs?: number;
  error?: PublicError;
}

/** Returns the node that a script would run on, and whether it needs a login. Throws NOT-FOUND and QUERY-NO-NODE. */
export async function scriptTarget(
  { clusterId, alias }: Pick<OneScript, 'clusterId' | 'alias'>,
  { role }: Requester,
): Promise<{ node: string; needsLogin: boolean }> {
  const { spec } = await resolveCluster(clusterId);
  const choices = spec.nodes.filter(runsQueries).map((node) => node.alias);
  if (alias && !choices.includes(alias))
    throw new AppError('NOT-FOUND', {
      en: `The cluster has no data or compute node ${show(alias)}.`,
      zh: `集群中没有名为 ${show(alias)} 的数据节点或计算节点。`,
      remedy: { en: `Choose one of: ${choices.join(', ')}.`, zh: `可选节点：${choices.join('、')}。` },
    });
  const node = alias ?? (await firstQueryNode(clusterId)).alias;
  return { node, needsLogin: await needsOwnAccount(clusterId, role) };
}

const wrongLogin = (needsLogin: boolean): AppError => {
  const text = needsLogin
    ? {
        en: 'This cluster requires your own DolphinDB account.',
        zh: '该集群要求使用您自己的 DolphinDB 账户。',
      }
    : {
        en: 'On this cluster, your scripts run with Deck’s account. Leave out the login.',
        zh: '在该集群上，您的脚本使用 Deck 的账户执行。请去掉 login。',
      };
  return new AppError('INVALID', { ...text, fields: { login: text } });
};

const event = (name: string, data: unknown): string => `event: ${name}\ndata: ${JSON.stringify(data)}\n\n`;

function* eventsOf(
  head: ScriptHead,
  first: DdbTable['rows'],
  more: (offset: number) => DdbValue,
): Generator<string> {
  yield event('result', head);
  for (let rows = first, sent = 0; rows.length > 0; ) {
    yield event('rows', rows);
    sent += rows.length;
    rows = (sent < head.total && asTable(more(sent))?.rows) || [];
  }
}

/**
 * Runs a script as the Query page does, in a session and with a login that end with the returned events. `signal`
 * cancels it. An error of DolphinDB is part of the first event, so that what the script printed is not lost.
 */
export async function runOneScript(
  { login, ...input }: OneScript,
  user: Requester,
  actor: Actor,
  signal: AbortSignal,
): Promise<Readable> {
  const { clusterId } = input;
  const { node, needsLogin } = await scriptTarget(input, user);
  if (needsLogin !== (login !== undefined)) throw wrongLogin(needsLogin);
  // Logins are kept by session, so no other request can use this one.
  const requester = { ...user, sessionId: randomUUID() };
  const head: ScriptHead = { node, prints: [], arePrintsCut: false, form: 'void', columns: [], total: 0 };
  let shellId = '';
  let rows: DdbTable['rows'] = [];
  let cancelling: Promise<void> | undefined;
  const cancel = (): void => {
    cancelling = cancelScript(shellId, requester, actor).catch((err: unknown) =>
      logger().warn({ err }, 'could not cancel a script'),
    );
  };
  const release = (): void => {
    signal.removeEventListener('abort', release);
    endStreamsOfSession(requester);
    void endShells(({ id }) => id === shellId, user.name);
  };
  try {
    if (login) await logIn({ clusterId, ...login }, requester, actor);
    const request = { ...input, alias: node, isOneOff: true };
    const { result, durationMs } = await runClusterScript(request, requester, actor, {
      onOpen(id) {
        shellId = id;
        if (signal.aborted) throw stopped(user.name);
        signal.addEventListener('abort', cancel);
      },
      onPrint(text) {
        if (!keepPrint(head.prints, text)) head.arePrintsCut = true;
      },
    });
    const { columns = [], total = 0, rows: first = [] } = asTable(result) ?? {};
    Object.assign(head, { form: result.form, columns, total, durationMs });
    rows = first;
  } catch (error) {
    release();
    if (!isDdbError(error)) throw error;
    head.error = forScripts(withRemedies(publicError(error)));
  } finally {
    signal.removeEventListener('abort', cancel);
    await cancelling;
  }
  if (signal.aborted) release();
  else signal.addEventListener('abort', release);
  const events = eventsOf(head, rows, (offset) => exportPage(shellId, user.id, offset));
  return Readable.from(events).once('close', release);
}
