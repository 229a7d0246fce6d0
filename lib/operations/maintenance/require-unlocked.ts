import 'server-only';
import { lockedTest } from '@/lib/cluster/installations/executable-lock';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { hostsInMaintenance } from '@/lib/cluster/records/maintenance';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { blockerError } from '@/lib/cluster/rollout/refusals';
import { quote } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { errorCases } from '@/lib/core/errors/system-errors';
import { inMaintenanceRefusal } from '@/lib/state/refusals/messages';

const LOST = ['SSH-UNREACHABLE', 'SSH-HOST-KEY-CHANGED'];

/** A missing lock counts only if the executable can be seen, or is known to be gone. */
const reportLock = (binary: string): string =>
  `if ${lockedTest(binary)}; then echo locked; elif ! e=$(stat -L -- ${quote(binary)} 2>&1); then case $e in ${errorCases('missing')}) ;; *) echo "$e" >&2; exit 1;; esac; fi`;

async function isLocked(hostId: string, binaries: string[]): Promise<boolean> {
  const command = binaries.map(reportLock).join('\n');
  const options = { timeoutMs: CHECK_MS, label: 'check whether the maintenance has locked the executable' };
  try {
    return (await onHost(hostId, (conn) => conn.exec(command, options))).stdout.includes('locked');
  } catch (error) {
    if (isAppError(error) && LOST.includes(error.code)) return false;
    throw error;
  }
}

/** Throws HOST-IN-MAINTENANCE while only Deck would unlock a host's nodes, or why it cannot tell. A lost host does not count. */
export async function requireUnlocked(clusterId: string): Promise<void> {
  for (const host of await hostsInMaintenance(clusterId)) {
    const { installations } = await resolveCluster(clusterId);
    const own = installations.filter(({ hostId, project }) => hostId === host.hostId && !project);
    const binaries = own.map((at) => pathsOf(at).binary);
    if (binaries.length > 0 && (await isLocked(host.hostId, binaries)))
      throw blockerError(inMaintenanceRefusal(host));
  }
}
