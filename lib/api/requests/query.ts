import 'server-only';
import { Readable } from 'node:stream';
import { z } from 'zod';
import { ownAccountsOf } from '@/lib/cluster/records/query-access';
import { OfCluster } from '@/lib/cluster/records/schemas';
import type { Subject } from '@/lib/core/changes/subjects';
import { versionOf } from '@/lib/core/changes/versions';
import { download } from '@/lib/core/http/download';
import { webStream } from '@/lib/core/http/web-stream';
import { historyOf } from '@/lib/workspace/query/history';
import { OneScriptInput, runOneScript, scriptTarget } from '@/lib/workspace/query/one-script';
import {
  logIn,
  logOut,
  OwnAccountsInput,
  OwnLoginInput,
  setOwnAccounts,
} from '@/lib/workspace/query/own-account';
import {
  cancelScript,
  clusterDatabases,
  lastAnswer,
  openClusterShell,
  resultCsv,
  resultPoints,
  runClusterScript,
  Script,
  scriptPage,
  variablesOf,
} from '@/lib/workspace/query/shell';
import { columnWords, functionWords } from '@/lib/workspace/query/words';
import { request } from '../request';
import { Version } from '../schemas';

const OfNode = OfCluster.extend({ alias: z.string().min(1).max(200) });
/** Only the user who opened a shell can use it. */
const OfShell = OfCluster.extend({ shellId: z.string() });
const InShell = OfNode.extend({ shellId: z.string().optional() });

const read = { method: 'GET', role: 'operator' } as const;
/** Not `data`: each script would make every open Data page scan the nodes' disks again. */
const subjects: Subject[] = ['accounts'];
const write = { method: 'POST', role: 'operator', subjects } as const;
const setting = { path: '/clusters/{clusterId}/query-accounts', tag: 'DolphinDB accounts' } as const;
const byToken = { tag: 'Scripts', runsScripts: true } as const;

export const query = {
  getQueryAccounts: request({
    ...read,
    ...setting,
    summary: 'Get whether users of Query need their own DolphinDB accounts',
    output: z.object({
      on: z.boolean().describe('Everyone does.'),
      operators: z.boolean().describe('Operators do, as on every new cluster.'),
      version: Version,
    }),
    async run({ clusterId }) {
      const saved = await ownAccountsOf(clusterId);
      return { ...saved, version: versionOf(saved) };
    },
  }),
  setQueryAccounts: request({
    ...write,
    ...setting,
    summary: 'Set whether users of Query need their own DolphinDB accounts',
    description: 'Only an administrator can loosen this.',
    audit: 'cluster.own-accounts',
    input: OwnAccountsInput,
    replaces: ({ clusterId }) => ownAccountsOf(clusterId),
    run: setOwnAccounts,
  }),
  logInToQuery: request({
    ...write,
    exempt: 'deck-only',
    audit: 'cluster.query-login',
    input: OwnLoginInput,
    run: (login, actor, { user }) => logIn(login, user, actor),
  }),
  logOutOfQuery: request({
    ...write,
    exempt: 'deck-only',
    audit: 'cluster.query-logout',
    input: OfCluster,
    run: ({ clusterId }, actor, { user }) => logOut(clusterId, user, actor),
  }),
  /** Opens a session before its first script, so that the script can be cancelled. */
  openShell: request({
    ...write,
    exempt: 'reads',
    input: InShell,
    run: (wanted, _, { user }) => openClusterShell(wanted, user),
  }),
  runScript: request({
    ...write,
    exempt: 'checks-itself',
    audit: 'cluster.script',
    input: InShell.extend({
      script: Script,
      completes: z.enum(['database', 'query']).optional(),
    }),
    run: (script, actor, { user }) => runClusterScript(script, user, actor),
  }),
  checkScript: request({
    ...write,
    ...byToken,
    path: '/clusters/{clusterId}/script/check',
    summary: 'Get the node that a script would run on, and whether it needs a login',
    exempt: 'reads',
    reviews: 'cluster.script',
    input: OneScriptInput.pick({ alias: true }),
    output: z.object({ node: z.string(), needsLogin: z.boolean() }),
    run: (wanted, _, { user }) => scriptTarget(wanted, user),
  }),
  runOneScript: request({
    ...write,
    ...byToken,
    path: '/clusters/{clusterId}/script',
    summary: 'Run a DolphinDB script in a new session',
    description:
      'Responds when the script has ended. The event `result` has `node`, `prints`, `arePrintsCut`, `form`, `columns`, `total` and `durationMs`. If DolphinDB failed, it has `error`, and the status is still 200. Events named `rows` follow until `total` rows are sent. Closing the connection cancels the script. Do not retry automatically.',
    exempt: 'checks-itself',
    audit: 'cluster.script',
    input: OneScriptInput,
    download: 'text/event-stream',
    run: async (script, actor, { user, signal }) =>
      new Response(webStream(await runOneScript(script, user, actor, signal)), {
        headers: { 'Content-Type': 'text/event-stream', 'Cache-Control': 'no-store' },
      }),
  }),
  cancelScript: request({
    ...write,
    exempt: 'first-aid',
    audit: 'cluster.script-cancel',
    input: OfShell,
    run: ({ shellId }, actor, { user }) => cancelScript(shellId, user, actor),
  }),
  /** Waits until the shell's last script has finished. */
  getScriptOutcome: request({
    ...read,
    input: OfShell,
    run: ({ shellId }, { userId }) => lastAnswer(shellId, userId),
  }),
  getResultPage: request({
    ...read,
    input: OfShell.extend({
      variable: z.string().max(100).optional(),
      offset: z.coerce.number().int().min(0),
      limit: z.coerce.number().int().min(1).max(500),
    }),
    run: (page, { userId }) => scriptPage(page, userId),
  }),
  getResultPoints: request({
    ...read,
    subjects: [],
    input: OfShell,
    run: ({ shellId }, { userId }) => resultPoints(shellId, userId) ?? null,
  }),
  exportResult: request({
    ...read,
    input: OfShell,
    download: 'text/csv',
    run: ({ shellId }, { userId }) =>
      download('result.csv', 'text/csv', Readable.from(resultCsv(shellId, userId))),
  }),
  listShellVariables: request({
    ...read,
    subjects: [],
    input: OfShell,
    run: ({ shellId }, { userId }) => variablesOf(shellId, userId),
  }),
  listPastQueries: request({
    ...read,
    subjects: ['audit'],
    input: OfCluster,
    run: ({ clusterId }, { userId }) => historyOf(clusterId, userId),
  }),
  listNodeDatabases: request({
    ...read,
    input: OfNode,
    run: (node, _, { user }) => clusterDatabases(node, user),
  }),
  listNodeFunctions: request({
    ...read,
    subjects: [],
    input: OfNode,
    run: (node, _, { user }) => functionWords(node, user),
  }),
  listTableColumns: request({
    ...read,
    input: OfNode.extend({ database: z.string().min(1).max(500), name: z.string().min(1).max(200) }),
    run: ({ database, name, ...node }, _, { user }) => columnWords(node, user, { database, name }),
  }),
};
