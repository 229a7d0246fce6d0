import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { failuresOf } from '@/lib/cluster/compatibility/rehearsal';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';

/** Makes the simulator behave in these ways on the first `hosts` hosts. Its README lists them. */
export async function setDoubts(doubts: string[], hosts = 1, more: object = {}): Promise<void> {
  const json = JSON.stringify({ doubts, ...more });
  for (const at of addresses.slice(0, hosts).keys())
    await onHost(at, `echo '${json}' > /opt/dolphindb/server/simulator-backup.json`);
}

/** Returns the failed checks of the last rehearsal, such as `swap TSDB`. */
export const failedChecks = async (clusterId: string): Promise<string[]> =>
  failuresOf(await storedRehearsal(clusterId)).map(({ check, engine }) => `${check} ${engine}`);
