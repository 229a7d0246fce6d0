import 'server-only';
import { z } from 'zod';
import { declaredLostOf, noteLost } from '@/lib/cluster/records/lost-hosts';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Operation } from '@/lib/operations/operation';
import { requireHost } from '@/lib/operations/rebuild/reinstall-facts';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { lastSeen } from '@/lib/table-backups/controller-recovery/remains';
import { auditStep } from '@/lib/table-backups/offsite/shared';
import { savedTables } from './backups';
import { type Loss, outlookOf } from './outlook';
import { signsOfLife } from './signs-of-life';
import { survivingFiles } from './surviving-files';

const Input = z.object({
  clusterId: z.string().max(64),
  /** Their addresses, names or ids. */
  hosts: z.array(z.string().min(1).max(255)).min(1).max(500),
});
type Input = z.infer<typeof Input>;

interface Facts {
  /** Their addresses. */
  hosts: string[];
  signs: Finding[];
  loss: Loss;
}

export const recordLost: Action<{ hosts: string[] }> = {
  name: 'record-lost',
  impact: 'routine',
  args: z.object({ hosts: z.array(z.string()) }),
  describe: ({ hosts }) => ({ commands: [shell`# note in Deck that these hosts will not return: ${hosts}`] }),
  async apply(ctx, { hosts }) {
    const cluster = await resolveCluster(ctx.clusterId);
    const ids = cluster.hosts.flatMap(({ id, address }) => (hosts.includes(address) ? id : []));
    await db().$transaction(async (tx) => {
      await noteLost(tx, cluster.id, ids);
      await auditStep(tx, ctx, 'cluster.declare-lost', { hosts: hosts.join(', ') });
    });
  },
};

async function gatherFacts(cluster: ResolvedCluster, input: Input): Promise<Facts> {
  const named = [...new Set(await Promise.all(input.hosts.map((host) => requireHost(cluster, host))))];
  const lostIds = [...(await declaredLostOf(cluster.id)), ...named.map(({ id }) => id)];
  return {
    hosts: named.map(({ address }) => address),
    signs: await signsOfLife(cluster, named),
    loss: {
      hosts: cluster.hosts.flatMap(({ id, address }) => (lostIds.includes(id) ? address : [])),
      saved: await savedTables(cluster.id, lostIds),
      tables: (await lastSeen(cluster.id, [])).tables,
      files: await survivingFiles(cluster, lostIds),
    },
  };
}

const confirmation = (hosts: string[]): Finding =>
  finding.warning('LOST-CONFIRM', {
    en: `I confirm that the nodes on ${hosts.join(', ')} will never return with their data.`,
    zh: `我确认 ${hosts.join('、')} 上的节点及其数据已无法恢复。`,
    accept: 'answer',
    routine: true,
    remedy: {
      en: 'If a host or its disks can be repaired, do that instead: it loses nothing.',
      zh: '如果主机或其磁盘还能修复，请优先修复，这样不会丢失任何数据。',
    },
  });

const title = { en: 'Record the loss in Deck', zh: '在 Deck 中记录主机丢失' };

/** Makes Deck's advice stop waiting for these hosts. Changes no host. */
export const declareLost: Operation<Input, Facts> = {
  kind: 'declare-lost',
  policy: { effect: 'none', resumeAfter: [] },
  help: {
    summary: { en: 'Declare hosts permanently lost', zh: '声明主机永久丢失' },
    notes:
      'It changes no host. The next step then leads to a replacement, a recovery or a new cluster. The declaration lapses if the host returns.',
  },
  example: { hosts: ['10.0.0.13'] },
  outcome: {
    changes: {
      en: 'Deck stops waiting for these hosts. Nothing changes on any host.',
      zh: 'Deck 不再等待这些主机恢复，也不改动任何主机。',
    },
    back: {
      en: 'The declaration lapses if a host returns before it is replaced.',
      zh: '主机若在被替换之前恢复，声明自动失效。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'Deck no longer waits for the lost hosts.', zh: 'Deck 不再等待已丢失的主机。' },
    advice: { en: 'Restore any tables that lost data.', zh: '如有表丢失了数据，请从恢复点恢复。' },
    links: [to.health, to.points],
  },
  family: 'none',
  actions: [recordLost],
  input: Input,
  title: ({ facts: { hosts } }) => ({
    en: `Declare ${hosts.join(', ')} permanently lost`,
    zh: `声明 ${hosts.join('、')} 已永久丢失`,
  }),
  gatherFacts,
  validate: ({ cluster, facts: { hosts, signs, loss } }) =>
    signs.some(forbids)
      ? signs.filter(forbids)
      : [...signs, ...outlookOf(cluster, loss), confirmation(hosts)],
  plan: ({ facts: { hosts } }) => [clusterStage(recordLost, title, { hosts }, MINUTE)],
};
