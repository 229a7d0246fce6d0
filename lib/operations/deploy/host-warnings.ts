import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { MIN_OPEN_FILES } from '@/lib/inventory/hosts/probe/check-system';
import { HostFacts } from '@/lib/inventory/hosts/probe/facts-schema';
import { cappedRemedy } from '@/lib/inventory/hosts/probe/fix-commands';
import { preChecks } from '@/lib/inventory/hosts/probe/pre-checks';
import type { Choice } from './options/choose';

/** Leaves out a limit that the deployment raises. Services have their own limits. */
function unlessRaised(found: Finding, hostId: string, choice: Choice | undefined): Finding[] {
  if (!(choice?.on.limits || choice?.on.services) || !['V-RES-12', 'H-LIM-01'].includes(found.rule))
    return [found];
  const stays =
    found.rule === 'V-RES-12' && choice.hosts.some((host) => host.hostId === hostId && host.capped);
  if (!stays) return [];
  return [
    finding.warning(found.rule, {
      en: `The host allows fewer than the recommended ${MIN_OPEN_FILES} open files.`,
      zh: `主机允许的最大打开文件数低于建议的 ${MIN_OPEN_FILES}。`,
      remedy: cappedRemedy,
    }),
  ];
}

/** Returns the warnings from each host's last check. */
export function hostWarnings(
  hosts: { id: string; address: string; nodeAddress?: string | null; facts: unknown }[],
  containers: boolean,
  choice?: Choice,
): Finding[] {
  return hosts.flatMap(({ id, address, nodeAddress, facts }) => {
    const parsed = HostFacts.safeParse(facts);
    return (parsed.success ? preChecks(parsed.data, { containers, address: nodeAddress ?? address }) : [])
      .filter(({ severity }) => severity === 'warning')
      .flatMap((found) => unlessRaised(found, id, choice))
      .map((found) => ({ ...found, host: address }));
  });
}
