import { pathsOf } from '@/lib/cluster/installations/paths';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext, Put } from '@/lib/runs/action';
import { isUsedInDeck, otherServers } from './neighbours';

/** Asks before a licence file changes that another server reads. */
export async function sharedLicence(
  ctx: HostContext,
  at: ResolvedInstallation,
  puts: Put[],
): Promise<Finding[]> {
  const { licence } = pathsOf(at);
  if (!puts.some(({ path }) => path === licence)) return [];
  const isShared =
    (await isUsedInDeck(ctx, at, [licence], (other) => [pathsOf(other).licence])) ||
    (await otherServers(ctx, at)).length > 0;
  if (!isShared) return [];
  return [
    finding.warning('LICENCE-SHARED', {
      en: `Another server on ${at.address} reads this licence file too. It gets the new licence at its next start.`,
      zh: `${at.address} 上的另一个节点也在读取此授权许可文件，下次启动时同样会使用新的授权许可。`,
      host: at.address,
      seen: licence,
      accept: 'read',
      remedy: {
        en: 'Check that the new licence also covers that server, or first give it its own copy of DolphinDB and of the licence.',
        zh: '请确认新的授权许可同样适用于该节点，或先为其单独准备一份 DolphinDB 和授权许可。',
      },
    }),
  ];
}
