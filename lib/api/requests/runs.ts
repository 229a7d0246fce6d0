import 'server-only';
import { z } from 'zod';
import { waysAfterRun, withFailedHosts } from '@/lib/cluster/observe/run-ways';
import { changedAddresses } from '@/lib/cluster/revisions/changed-addresses';
import { type Access, wantedClusters } from '@/lib/core/access/access';
import { download } from '@/lib/core/http/download';
import { eventStreamHeaders } from '@/lib/core/http/sse';
import { getLocale } from '@/lib/core/i18n/locale';
import { MAX_STORED_INTEGER } from '@/lib/core/input/stored-integer';
import { withSentence } from '@/lib/core/text';
import { observedState } from '@/lib/monitoring/last-known/observed';
import { resultOfRun } from '@/lib/page-data/run-result';
import { wayBack } from '@/lib/partitions/drop/way-back';
import { db } from '@/lib/platform/db/client';
import { runNotFound } from '@/lib/runs/conflict';
import { logTextStream } from '@/lib/runs/log-download';
import { readLog, tailStart } from '@/lib/runs/log-reader';
import { getRunPlan, getRunView, listRuns } from '@/lib/runs/queries';
import { planScript } from '@/lib/runs/script';
import { runEventStream } from '@/lib/runs/stream';
import { activeStatuses } from '@/lib/runs/transitions';
import type { RunView } from '@/lib/runs/view';
import { stateForRun } from '@/lib/safety/state-guard';
import { notResumable } from '@/lib/state/refusals/messages';
import { numberCursor, olderThanCursor, Paging, pageOf, toPage } from '../paging';
import { request } from '../request';
import { LogLine, Run, RunSummary, Status } from './run-schemas';

const OfRun = z.object({ runId: z.string() });

const RunQuery = Paging.extend({
  clusterId: z.string().max(100).optional(),
  kind: z.string().max(100).optional(),
  status: Status.optional(),
});

/** Returns what the cluster's present state adds to a run that can be resumed. */
async function fromState({
  clusterId,
  id,
  changes,
}: RunView): Promise<Pick<Run, 'changes' | 'resumeObstacle'>> {
  const ways = await waysAfterRun(await withFailedHosts(await observedState(clusterId)), id);
  const { rule: code, message: text, remedy } = ways.obstacle ?? notResumable;
  return {
    changes: changes && withSentence(changes, ways.down),
    ...(!ways.canResume && { resumeObstacle: { code, text, remedy } }),
  };
}

export async function runView(runId: string): Promise<Run> {
  const view = await getRunView(runId);
  const present = view.canResume && (await fromState(view));
  const active = activeStatuses.includes(view.status);
  const dropped = view.kind === 'drop-partitions' && !active ? await wayBack(runId) : undefined;
  const addresses = view.status === 'succeeded' &&
    (await changedAddresses(runId)) && { addressesChanged: true };
  return { ...view, ...present, ...addresses, dropped, active, canPause: view.canWish };
}

async function runPage(query: z.infer<typeof RunQuery>, { access }: { access: Access }) {
  const { clusterId, kind, status, limit } = query;
  const rows = await db().run.findMany({
    where: {
      clusterId: wantedClusters(access, clusterId),
      kind,
      status,
      ...olderThanCursor(query, 'createdAt'),
    },
    select: { id: true, createdAt: true },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    take: limit + 1,
  });
  const { items, next } = toPage(rows, query, ({ createdAt, id }) => [createdAt, id]);
  const runs = await listRuns({ ids: items.map(({ id }) => id), limit });
  return { items: runs.map((run) => ({ ...run, active: activeStatuses.includes(run.status) })), next };
}

const read = { method: 'GET', tag: 'Runs', role: 'viewer' } as const;

export const runs = {
  listRuns: request({
    ...read,
    path: '/runs',
    summary: 'List runs, newest first',
    on: 'any',
    input: RunQuery,
    output: pageOf(RunSummary),
    run: runPage,
  }),
  getRun: request({
    ...read,
    path: '/runs/{runId}',
    summary: 'Get a run with its steps',
    description: 'To follow a run, poll this endpoint about once a second until `active` is false.',
    output: Run,
    run: ({ runId }) => runView(runId),
  }),
  listRunLog: request({
    ...read,
    path: '/runs/{runId}/log',
    summary: 'Read the log of a run, oldest line first',
    input: Paging.extend({
      after: z.coerce
        .number()
        .int()
        .min(0)
        .max(MAX_STORED_INTEGER)
        .default(0)
        .describe(
          'Returns only log lines whose `seq` number is higher than this value. Use it to fetch the new lines of an active run.',
        ),
      stepKey: z.string().max(500).optional(),
    }),
    output: pageOf(LogLine),
    async run({ runId, ...query }) {
      if ((await db().run.count({ where: { id: runId } })) === 0) throw runNotFound();
      const after = numberCursor(query) ?? query.after;
      const lines = await readLog(runId, { after, limit: query.limit + 1, stepKey: query.stepKey });
      return toPage(lines, query, ({ seq }) => seq);
    },
  }),
  /** Streams a run's state and log, resuming after the last line that the browser received. */
  followRun: request({
    ...read,
    input: OfRun.extend({
      after: z.coerce.number().int().min(0).optional(),
      tail: z.coerce.number().int().min(1).max(100_000).optional(),
    }),
    download: 'text/event-stream',
    async run({ runId, after, tail }, _, { http, signal }) {
      await getRunPlan(runId);
      const seen = Number.parseInt(http.headers.get('last-event-id') ?? '', 10);
      const from = seen >= 0 ? seen : (after ?? (tail ? await tailStart(runId, tail) : 0));
      return new Response(runEventStream({ runId, after: from, signal }), { headers: eventStreamHeaders });
    },
  }),
  downloadRunLog: request({
    ...read,
    input: OfRun.extend({ stepKey: z.string().optional() }),
    download: 'text/plain',
    async run({ runId, stepKey }) {
      await getRunPlan(runId);
      const text = logTextStream(runId, { after: 0, stepKey }, await getLocale());
      return download(`run-${runId}.log`, 'text/plain', text);
    },
  }),
  /** The script has complete config files, including values that viewers may not see. */
  downloadRunScript: request({
    ...read,
    role: 'operator',
    input: OfRun,
    download: 'text/x-shellscript',
    async run({ runId }) {
      const plan = await getRunPlan(runId);
      return download(`${plan.kind.replace(/[^a-z0-9-]/gi, '-')}.sh`, 'text/x-shellscript', planScript(plan));
    },
  }),
  /** Only a run that succeeded has a result. */
  getRunResult: request({
    ...read,
    input: OfRun,
    run: async ({ runId }) => ({ result: await resultOfRun(await getRunView(runId)) }),
  }),
  /** What can be done about a stopped run now. It asks the hosts, as the review of a resume does. */
  getWaysOn: request({
    ...read,
    role: 'operator',
    input: OfRun,
    async run({ runId }) {
      const { clusterId } = await getRunView(runId);
      return waysAfterRun(await stateForRun(clusterId, runId), runId);
    },
  }),
};
