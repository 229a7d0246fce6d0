import 'server-only';
import { z } from 'zod';
import { consoleAccount, nextPassword } from '@/lib/cluster/records/console-account';
import { FIRST_ACCOUNT } from '@/lib/cluster/records/password';
import { getCluster } from '@/lib/cluster/records/queries';
import type { ClusterView } from '@/lib/cluster/records/schemas';
import { NOT_IN_EFFECT } from '@/lib/cluster/revisions/compare';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { keyedMutex } from '@/lib/core/async/keyed-mutex';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { changedImages, checkContainers } from '@/lib/operations/container-repair/report';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { newestFirst } from '@/lib/runs/order';
import { storedHeading } from '@/lib/runs/stored-plan';
import { DeployOptions, OPTION_NAMES } from '../options/schema';
import { storedOptions } from '../options/store';
import { aligned, Numbered } from './align';
import { Fit } from './check';
import { type Difference, specDifferences } from './fields';
import { withOptionDifferences } from './options';

export const CompareInput = z.object({
  spec: ClusterSpec,
  fit: Fit.describe('Settings that are not compared.'),
  numbered: Numbered.optional(),
  installDir: z.string().max(1000).optional(),
  options: DeployOptions.optional().describe('Only those that are given are compared.'),
  adminPassword: z
    .string()
    .max(100)
    .optional()
    .describe('Compared only for an administrator. A wrong one is audited.'),
});

export interface Comparison {
  at: string;
  differences: Difference[];
  drift: string[];
  unchecked: Text[];
  createdBy: string;
  own: boolean;
  lastRun?: { id: string; current: boolean } | undefined;
}

/** Reads the hosts, and returns the entries that were edited outside Deck and what could not be read. */
export async function outsideEdits({
  id,
  deployed,
}: ClusterView): Promise<Pick<Comparison, 'drift' | 'unchecked'>> {
  if (!deployed) return { drift: [], unchecked: [] };
  const asked = new Date().toISOString();
  const { items, problems, checkedAt = '' } = await checkDrift(id);
  await checkContainers(id);
  const busy = {
    en: 'A run is in progress, so the config files on the hosts were not read.',
    zh: '有任务正在执行，因此未读取主机上的配置文件。',
  };
  return {
    drift: [
      ...items
        .filter(({ ignored }) => !ignored)
        .map(({ key, name, group, stored, files }) => {
          const isOnDisk = group === stored && files.some(({ notInEffect }) => notInEffect);
          return `${key}: ${name}${isOnDisk ? NOT_IN_EFFECT : ''}`;
        }),
      ...changedImages(id).map(({ alias, seen }) => `${alias}: ${seen}`),
    ],
    unchecked: checkedAt < asked ? [busy] : hideSecrets(problems),
  };
}

/** A run's plan is current if it deploys everything with these options, and the draft has not been edited since. */
async function lastRunOf(clusterId: string, options: DeployOptions = {}): Promise<Comparison['lastRun']> {
  const run = await db().run.findFirst({
    where: { clusterId, kind: 'deploy' },
    orderBy: newestFirst,
  });
  if (!run) return undefined;
  const edits = await db().auditEntry.count({
    where: { action: 'cluster.update-draft', objectId: clusterId, at: { gte: run.createdAt } },
  });
  const stored = await storedOptions(clusterId);
  const same = OPTION_NAMES.every((name) =>
    options[name] === undefined ? stored[name] !== false : options[name] === Boolean(stored[name]),
  );
  return { id: run.id, current: same && edits === 0 && storedHeading(run).complete === true };
}

const GUESSES = { max: 10, withinMs: 15 * 60_000 };

const tooManyGuesses = (): AppError =>
  new AppError('CLUSTER-FILE-GUESSES', {
    en: 'adminPassword was wrong too often, so Deck does not compare it now.',
    zh: 'adminPassword 错误次数过多，Deck 暂不比较该密码。',
    remedy: { en: 'Try again in 15 minutes.', zh: '请在 15 分钟后重试。' },
  });

async function passwordState(
  { id, name, deployed, consoleUser }: ClusterView,
  wanted: string | undefined,
  actor: Actor,
): Promise<'fits' | 'differs' | 'unchecked'> {
  if (wanted === undefined) return 'fits';
  const actual = (await nextPassword(id)) ?? (await consoleAccount(id, [])).password;
  if (!deployed && actual === FIRST_ACCOUNT.password) return 'fits';
  // The answer confirms a guess, so only those who may replace the password get it.
  if (actor.role !== 'administrator' || consoleUser !== FIRST_ACCOUNT.user) return 'unchecked';
  const action = 'cluster.password-mismatch';
  return singleton('password-guesses', keyedMutex)(id, async () => {
    const at = { gt: new Date(Date.now() - GUESSES.withinMs) };
    if ((await db().auditEntry.count({ where: { action, objectId: id, at } })) >= GUESSES.max)
      throw tooManyGuesses();
    if (actual === wanted) return 'fits' as const;
    await writeAudit(db(), actor, { action, ...about('cluster', id, name) });
    return 'differs' as const;
  });
}

/** Compares a cluster or draft with what a cluster file wants. Throws NOT-FOUND. */
export async function compareCluster(
  id: string,
  input: z.infer<typeof CompareInput>,
  actor: Actor,
): Promise<Comparison> {
  const cluster = await getCluster(id);
  const { drift, unchecked } = await outsideEdits(cluster);
  const differences = await withOptionDifferences(
    cluster,
    input.options,
    specDifferences(
      cluster.deployed ? aligned(input.spec, cluster.spec, input.numbered) : input.spec,
      cluster.spec,
      input.fit,
    ),
  );
  if (input.installDir !== undefined && input.installDir !== cluster.installDir)
    differences.push({ field: 'installDir', wanted: input.installDir, actual: cluster.installDir });
  const password = await passwordState(cluster, input.adminPassword, actor);
  if (password === 'differs') differences.push({ field: 'adminPassword', wanted: '***', actual: '***' });
  if (password === 'unchecked')
    unchecked.push({
      en: 'adminPassword is compared only with an administrator’s token, and only if Deck signs in as admin.',
      zh: '仅当使用管理员令牌且 Deck 以 admin 登录时，才会比较 adminPassword。',
    });
  const { createdBy } = await db().cluster.findUniqueOrThrow({ where: { id }, select: { createdBy: true } });
  const own = createdBy.startsWith(`${actor.userName.split(' (', 1)[0]} (`);
  return {
    differences,
    drift,
    unchecked,
    createdBy,
    own,
    lastRun: await lastRunOf(id, input.options),
    at: new Date().toISOString(),
  };
}
