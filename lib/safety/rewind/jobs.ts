// Scheduled jobs are metadata, but the leader does not list those of other nodes.

import { activeJobs } from '@/lib/cluster/backup-files/lasting-work';
import { nodesIn } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

/** Only nodes that answered are listed. */
export type JobsByNode = [alias: string, ids: string[]][];

export const jobsName = (backupId: string): string => `backup-jobs:${backupId}`;

export async function readJobs(clusterId: string): Promise<JobsByNode> {
  const { installations } = await resolveCluster(clusterId);
  const works = await readWorkloads(clusterId, installations.flatMap(nodesIn));
  return works.filter(({ scheduled }) => scheduled).map((work) => [work.node.alias, activeJobs(work)]);
}

/** Names the jobs that were scheduled after the backup. Pure. */
export function jobsLost(before: JobsByNode, now: JobsByNode): Finding[] {
  const had = new Map(before);
  const covers = now.flatMap(([alias, ids]) =>
    ids.filter((id) => had.get(alias)?.includes(id) === false).map((id) => `${alias}: ${id}`),
  );
  if (covers.length === 0) return [];
  return [
    finding.warning('RESTORE-NEW-JOBS', {
      en: 'These jobs were scheduled after the backup, and will be lost.',
      zh: '以下定时作业创建于备份之后，将会丢失。',
      seen: covers.join('\n'),
      covers,
      accept: 'read',
      remedy: {
        en: 'Keep the scripts that created them, and run those again afterwards.',
        zh: '请保留创建这些作业的脚本，并在之后重新执行。',
      },
    }),
  ];
}
