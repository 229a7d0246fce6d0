// The steps that clear up after earlier attempts, so that a corrected deployment starts afresh.
import 'server-only';
import { z } from 'zod';
import { succeeds } from '@/lib/cluster/installations/on-host';
import { hostAction } from '@/lib/cluster/installations/remote';
import { firstAccount } from '@/lib/cluster/records/console-account';
import { Site } from '@/lib/cluster/storage/own-names';
import { allowRetry } from '@/lib/core/access/login-guard';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { forgetDedicatedUsers } from '@/lib/inventory/hosts/dedicated-user';
import { asideIn } from '@/lib/operations/destroy/on-host';
import { moveAside } from '@/lib/operations/destroy/set-aside';
import { needsRoot, ownSites } from '@/lib/operations/destroy/survey';
import { removalStages, type Unit } from '@/lib/operations/destroy/units';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { noteAttemptFiles } from './files';
import { type HostSites, SET_ASIDE, START_AFRESH } from './record';
import { stopAttemptStages } from './stop';
import { tablesIn } from './tables';

const CheckArgs = z.object({ sites: z.array(Site), tables: z.array(z.string()) });

/** A table may have been created since the review. */
export const checkAttempt = hostAction<z.infer<typeof CheckArgs>>({
  name: 'check-attempt',
  impact: 'routine',
  args: CheckArgs,
  needsAdministrator: ({ tables }) => tables.length > 0,
  describe: () => ({ commands: ['# list the databases and persisted stream tables of the earlier nodes'] }),
  async apply(ctx, { sites, tables }) {
    const added = (await tablesIn(ctx, await ownSites(ctx, sites))).filter((name) => !tables.includes(name));
    if (added.length === 0) return;
    throw new AppError('DEPLOY-NEW-TABLES', {
      en: 'The earlier nodes hold tables that the review did not show. Deck has changed nothing.',
      zh: '此前的节点中存在检查时未列出的库表。Deck 未做任何改动。',
      seen: added.join('\n'),
      remedy: { en: 'Deploy again, and read the new review.', zh: '请重新部署，并查看新的检查结果。' },
    });
  },
});

const AsideArgs = z.object({
  hostId: z.string(),
  address: z.string(),
  sites: z.array(Site),
  /** Names the directories that take the files. */
  asideId: z.string(),
});

export const setAttemptAside = hostAction<z.infer<typeof AsideArgs>>({
  name: SET_ASIDE,
  impact: 'disruptive',
  args: AsideArgs,
  needs: ({ sites }) => [{ root: needsRoot(sites) }],
  describe: ({ sites, asideId }) => ({
    commands: sites.map(
      ({ dir }) =>
        shell`# move the files of ${dir} to ${asideIn(dir, asideId)}, and likewise in its data directories`,
    ),
  }),
  async apply(ctx, { asideId, ...host }) {
    const sites = await ownSites(ctx, host.sites);
    if (sites.length === 0) return;
    const { hostId, address } = host;
    // Deck may work as a dedicated user by the time that it deletes these files.
    const asRoot = needsRoot(sites) || (await succeeds(ctx, '[ "$(id -u)" = 0 ]'));
    await moveAside(ctx, { hostId, address, sites }, asideId, (roots) =>
      noteAttemptFiles(ctx.runId, { hostId, address, asideId, roots, asRoot }),
    );
  },
});

const AfreshArgs = z.object({ freedHosts: z.array(z.string()), plannedHosts: z.array(z.string()) });

/** Deck forgets what it had learned about the earlier nodes. The new ones have DolphinDB's first account. */
export const startAfresh: Action<z.infer<typeof AfreshArgs>> = {
  name: START_AFRESH,
  impact: 'disruptive',
  args: AfreshArgs,
  effects: () => ({ clears: true }),
  describe: () => ({ commands: ['# in Deck: forget the earlier nodes and their password'] }),
  async apply({ clusterId, reconnect }, { freedHosts, plannedHosts }) {
    const where = { clusterId };
    await db().$transaction(async (tx) => {
      await tx.nodeLaunch.deleteMany({ where });
      await tx.nodeData.deleteMany({ where });
      await tx.nodeWork.deleteMany({ where });
      await tx.nodeCertificate.deleteMany({ where });
      await tx.compatibilityCheck.deleteMany({ where });
      await forgetDedicatedUsers(tx, freedHosts);
      await tx.cluster.update({ where: { id: clusterId }, data: firstAccount(clusterId) });
    });
    await allowRetry(clusterId);
    for (const id of freedHosts.filter((each) => plannedHosts.includes(each))) await reconnect?.(id);
  },
};

/** A host that Deck reaches, with what the earlier attempts have left on it. */
export interface ClearedHost extends HostSites {
  units: Unit[];
  tables: string[];
  hasStarted: boolean;
}

export interface Clearing extends z.infer<typeof AfreshArgs> {
  hosts: ClearedHost[];
  asideId: string;
}

export function clearingStages({ hosts, asideId, freedHosts, plannedHosts }: Clearing): PlanStage[] {
  const started = hosts.filter(({ hasStarted }) => hasStarted);
  const checks = started.map(({ sites, tables, ...host }) => {
    const title = { en: `Look for tables on ${host.address}`, zh: `检查 ${host.address} 上是否有库表` };
    return stepOn(host, checkAttempt, title, { sites, tables }, 5 * MINUTE);
  });
  const moves = hosts.map(({ hostId, address, sites }) => {
    const title = { en: `Set the earlier files on ${address} aside`, zh: `移开 ${address} 上此前的文件` };
    return stepOn(
      { hostId, address },
      setAttemptAside,
      title,
      { hostId, address, sites, asideId },
      60 * MINUTE,
    );
  });
  return [
    ...stageOf('check-earlier', { en: 'Check the earlier attempt', zh: '检查此前的部署' }, checks),
    ...stopAttemptStages(started),
    ...removalStages(
      hosts.flatMap(({ units }) => units),
      'remove-earlier-services',
    ),
    ...stageOf('set-earlier-aside', { en: 'Set the earlier files aside', zh: '移开此前的文件' }, moves),
    clusterStage(startAfresh, { en: 'Start afresh', zh: '重新开始' }, { freedHosts, plannedHosts }, MINUTE),
  ];
}
