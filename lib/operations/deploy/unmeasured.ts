// Deck sizes only hosts that it has measured. A draft waits for the others, and is sized once they are.
import 'server-only';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { awaitedHosts, fitDraft, readFitting } from './fit-draft';

/** Sizes a draft again if a host has been measured since Deck proposed its settings. The user's own values stay. */
export async function fitMeasured(id: string): Promise<void> {
  if ((await awaitedHosts(db(), id)).measured.length === 0) return;
  await db().$transaction(async (tx) => {
    const runs = { none: { status: { in: activeStatuses } } };
    const draft = await tx.cluster.findFirst({ where: { id, deployedAt: null, runs } });
    if (!draft) return;
    const spec = ClusterSpec.parse(draft.spec);
    await fitDraft(tx, id, spec, await readFitting(tx, id, spec));
    await tx.cluster.update({ where: { id }, data: { revision: { increment: 1 } } });
    await storeLayout(tx, id);
    const details = { changed: ['spec'] };
    await writeAudit(
      tx,
      { userName: 'system' },
      { action: 'cluster.update-draft', ...about('cluster', id, draft.name), details },
    );
  });
}

export const unmeasuredText = (addresses: string[]): Text & { remedy: Remedy } => ({
  en: `Deck has not measured ${addresses.join(', ')}, so it cannot fit memory limits and threads to them.`,
  zh: `Deck 尚未获取 ${addresses.join('、')} 的硬件信息，无法据此确定内存上限和线程数。`,
  remedy: {
    en: 'Check these hosts on the Hosts page, and correct their login if it is rejected.',
    zh: '请在“主机”页检查这些主机；若登录被拒绝，请先更正登录信息。',
    targets: ['page hosts', 'POST /hosts/{hostId}/check'],
  },
});

/** Returns the finding for a draft whose settings were proposed without some of its hosts. */
export async function unmeasuredFindings(id: string): Promise<Finding[]> {
  const { unmeasured } = await awaitedHosts(db(), id);
  if (unmeasured.length === 0) return [];
  return [finding.error('DEPLOY-UNMEASURED', unmeasuredText(unmeasured))];
}
