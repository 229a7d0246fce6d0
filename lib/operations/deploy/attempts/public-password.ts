// A new node accepts DolphinDB's public password until the deployment has replaced it. It must not outlive the run.
import 'server-only';
import pMap from 'p-map';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { startJob } from '@/lib/core/scheduler/scheduler';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { ownSites } from '@/lib/operations/destroy/survey';
import { db } from '@/lib/platform/db/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import type { ActionContext, HostContext } from '@/lib/runs/action';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { reopenSteps } from '@/lib/runs/reversal';
import type { SafetyRule } from '@/lib/runs/rules';
import { HOSTS_AT_ONCE, MINUTE } from '@/lib/runs/steps';
import { activeStatuses } from '@/lib/runs/transitions';
import { setPassword } from '../set-password';
import { type Exposure, exposureOf, exposuresLeftBehind } from './exposure';
import { type HostSites, START_AFRESH } from './record';
import { stopSites } from './stop';

/** A node that has just started has nothing to flush. */
const STOP_MS = 2 * MINUTE;

/** A start that a cancel cut short may still bring up its node, so Deck keeps looking for this long after a stop. */
const RECHECK_MS = 2 * MINUTE;

type Asking = Pick<ActionContext, 'clusterId'> & Partial<ActionContext>;
type Failure = { host: HostSites; seen: string };

/** Returns what failed, with the host of each failure. */
async function onEach(
  run: Asking,
  hosts: HostSites[],
  work: (ctx: HostContext, host: HostSites) => Promise<void>,
): Promise<Failure[]> {
  const visit = (host: HostSites): Promise<Failure[]> =>
    withHost(host.hostId, (conn) => {
      const ctx = inspectionContext(run.clusterId, conn);
      const step = { ...ctx.step, hostId: host.hostId, timeoutMs: STOP_MS };
      return work({ ...ctx, ...run, step, signal: AbortSignal.timeout(STOP_MS) }, host);
    }).then(
      () => [],
      (error: unknown) => [{ host, seen: `${host.address}: ${toAppError(error).text.en}` }],
    );
  return (await pMap(hosts, visit, { concurrency: HOSTS_AT_ONCE })).flat();
}

async function stopAll(run: Asking, { hosts, note }: Exposure): Promise<Failure[]> {
  const failed = await onEach(run, hosts, (ctx, { sites }) => stopSites(ctx, sites, false));
  const reached = hosts.filter((each) => !failed.some(({ host }) => host === each));
  failed.push(...(await onEach(run, reached, (ctx, { sites }) => stopSites(ctx, sites, true))));
  if (failed.length === 0) await note(Date.now());
  return failed;
}

const stopped = (): AppError =>
  new AppError('DEPLOY-NODES-STOPPED', {
    en: 'Deck has left no node running, because DolphinDB’s default password had not been replaced yet.',
    zh: 'DolphinDB 的默认密码尚未替换，因此 Deck 已确保没有节点在运行。',
    remedy: { en: 'Resume the run, or deploy again.', zh: '请继续执行任务，或重新部署。' },
  });

const notStopped = (open: HostSites[], causes: string[] = []): AppError => {
  const hosts = open.map(({ address }) => address).join(', ');
  return new AppError('DEPLOY-NODES-OPEN', {
    en: `Deck has not stopped the nodes on ${hosts}. If they still run, anyone can sign in to them with DolphinDB’s default password.`,
    zh: `Deck 尚未停止 ${hosts} 上的节点。若它们仍在运行，任何人都可以用 DolphinDB 的默认密码登录。`,
    seen: causes.join('\n'),
    remedy: {
      en: 'Make sure that the hosts can be reached, then deploy again. An administrator can also destroy the cluster, and skip a lost host.',
      zh: '请确认主机可以连接，然后重新部署。管理员也可以销毁该集群，并跳过无法恢复的主机。',
    },
  });
};

/** Throws DEPLOY-NODES-OPEN while a draft's nodes may run with the public password. Only the draft knows them. */
export async function requireNodesStopped(clusterId: string): Promise<void> {
  const exposure = await exposureOf(clusterId);
  if (exposure && !exposure.stoppedAt) throw notStopped(exposure.hosts);
}

export const publicPasswordRule: SafetyRule = {
  name: 'public-password',
  hooks(plan) {
    const steps = planSteps(plan);
    if (!steps.some(({ action }) => action === setPassword.name)) return undefined;
    return {
      async afterHalt(run) {
        const exposure = await exposureOf(run.clusterId);
        if (!exposure || exposure.stoppedAt) return undefined;
        const first = steps.findIndex((step) => effectsOf(step).starts.length > 0);
        await reopenSteps(
          run.runId,
          steps.slice(first).map(({ key }) => key),
        );
        const failed = await stopAll(run, exposure);
        if (failed.length > 0)
          return notStopped(
            failed.map(({ host }) => host),
            failed.map(({ seen }) => seen),
          );
        return stopped();
      },
    };
  },
};

/** Nodes of a deployment that have run with the public password. */
export interface OpenDraft {
  id: string;
  name: string;
  hosts: string[];
  /** A run is at work on the cluster. */
  isBusy: boolean;
  stoppedAt: number | undefined;
}

const startedDrafts = sharedValue('started-drafts', async (): Promise<OpenDraft[]> => {
  const runs = { where: { status: { in: activeStatuses } }, select: { id: true } };
  const clusters = await db().cluster.findMany({
    where: {
      OR: [
        { deployedAt: null, runs: { some: { kind: 'deploy' } } },
        { runs: { some: { kind: 'deploy', steps: { some: { key: START_AFRESH } } } } },
      ],
    },
    select: { id: true, name: true, runs },
  });
  const found: OpenDraft[] = [];
  for (const { id, name, runs: active } of clusters) {
    const all = [await exposureOf(id), ...(await exposuresLeftBehind(id))].filter(
      (each) => each !== undefined,
    );
    if (all.length === 0) continue;
    const open = all.filter(({ stoppedAt }) => !stoppedAt);
    const hosts = [...new Set(open.flatMap((each) => each.hosts.map(({ address }) => address)))];
    const stoppedAt = open.length > 0 ? undefined : Math.max(...all.map((each) => each.stoppedAt ?? 0));
    found.push({ id, name, hosts, isBusy: active.length > 0, stoppedAt });
  }
  return found;
});

/** Returns those that may still run. */
export const openDrafts = async (): Promise<OpenDraft[]> =>
  (await startedDrafts()).filter(({ stoppedAt }) => !stoppedAt);

const watchedDrafts = async (): Promise<OpenDraft[]> =>
  (await startedDrafts()).filter(
    ({ stoppedAt }) => !stoppedAt || Math.abs(Date.now() - stoppedAt) < RECHECK_MS,
  );

/** Notes whether a draft's nodes run, and finishes the stop on a host that a fresh start could not reach. */
export async function checkOpenDrafts(): Promise<void> {
  for (const { id: clusterId } of (await watchedDrafts()).filter(({ isBusy }) => !isBusy)) {
    const exposure = await exposureOf(clusterId);
    if (exposure) await look(clusterId, exposure);
    for (const left of await exposuresLeftBehind(clusterId))
      if (!left.stoppedAt) await stopAll({ clusterId }, left);
  }
}

async function look(clusterId: string, { hosts, stoppedAt, note }: Exposure): Promise<void> {
  let runs = false;
  const failed = await onEach({ clusterId }, hosts, async (ctx, { sites }) => {
    if ((await runningNodes(ctx, await ownSites(ctx, sites))).length > 0) runs = true;
  });
  if (runs && stoppedAt) await note(undefined);
  if (!runs && !stoppedAt && failed.length === 0) await note(Date.now());
}

export function startOpenDraftJob(): void {
  startJob({
    name: 'open-drafts',
    title: { en: 'Check the nodes of unfinished deployments', zh: '检查未完成部署的节点' },
    firstMs: 0,
    everyMs: 30_000,
    hangsAfterMs: 10 * MINUTE,
    run: checkOpenDrafts,
    isUsed: async () => (await watchedDrafts()).length > 0,
  });
}
