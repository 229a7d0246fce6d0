import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { openMoves } from '@/lib/cluster/storage/open-moves';
import { review } from '@/lib/operations/operation';
import { registerAction } from '@/lib/runs/registry';
import { resumeAccepting } from '@/lib/testing/case';
import { id as clusterId, withDeployed } from '@/lib/testing/configured';
import { succeed } from '@/lib/testing/container-cluster';
import { askNode, createTable, rowsIn, steadyWrites } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, sandboxSpec } from '@/lib/testing/sandbox';
import { fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, logOf } from '@/lib/testing/world';
import { addVolume } from './add-volume';
import { moveDirectory } from './move';
import { moveFiles } from './move-files';

const STORAGE = '/opt/dolphindb/server/clusterDemo/data/datanode1/storage';
const REAL_DISK = '/media/disk/moves';
const alias = 'datanode1';
const rows = 12;

// The writer needs two data nodes while the third is down.
const spec = sandboxSpec({ controllers: 1, dataNodes: 3 });
spec.controllerSettings.datanodeRestartInterval = '30';
withDeployed(spec);
beforeAll(async () => {
  await createTable('dfs://disks');
  // Each move must pick one volume out of a list.
  await succeed(addVolume, { clusterId, alias, path: '/srv/disks/second' });
  return () => onHost(0, `rm -rf /srv/disks ${REAL_DISK}`);
});

test('without rsync, the review says so and the move still works', async () => {
  await onHost(0, 'mv /usr/bin/rsync /usr/bin/rsync.off');
  onTestFinished(() => onHost(0, 'mv /usr/bin/rsync.off /usr/bin/rsync'));
  const input = { from: STORAGE, to: `${REAL_DISK}/a` };
  const { findings } = await review(moveDirectory, { clusterId, alias, ...input });
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'DISK-NO-RSYNC', fix: 'install-rsync' }));
  await succeed(moveDirectory, { clusterId, alias, ...input });
  expect(await rowsIn('dfs://disks')).toBe(rows);
});

test('with a writer and a network cut during the copy, the trees are equal before the start, and no row is lost', async () => {
  const from = `${REAL_DISK}/a`;
  const to = `${REAL_DISK}/b`;
  const slow = '/usr/local/bin/rsync';
  await onHost(
    0,
    `mkdir ${from}/z; echo kept >${from}/z/early; head -c 40M /dev/urandom >${from}/z/large
printf '#!/bin/sh\\nexec /usr/bin/rsync --bwlimit=500 "$@"' >${slow}; chmod +x ${slow}`,
  );
  let beforeStart: string | undefined;
  registerAction({
    ...moveFiles,
    async apply(ctx, move) {
      await moveFiles.apply(ctx, move);
      // Without its agent, no controller can start the node.
      const compare = `diff -r --no-dereference ${from}.deck-moved-* ${to} 2>&1 && echo equal`;
      beforeStart = await onHost(0, `${compare}; pgrep -af "[d]olphindb.*-mode (agent|datanode)"; true`);
    },
  });
  onTestFinished(() => registerAction(moveFiles));
  const writer = steadyWrites('dfs://disks');
  const runId = await beginAccepting(moveDirectory, { clusterId, alias, from, to }, admin);
  const early = () => onHost(0, `find ${to} -name early -printf '%i %C@' 2>/dev/null; true`);
  const copied = await until(early, 'the first files');
  await fault(0, 'firewall', '22', 'drop');
  const cut = await ended(runId).finally(() => fault(0, 'unfirewall', '22'));
  expect(cut.status).toBe('failed');
  expect(await askNode(addresses[0], 8802, '1')).toBe(1);
  expect((await openMoves(clusterId)).at(-1)?.isVerified).toBe(false);
  await onHost(0, `rm ${slow}`);
  const resumed = await ended(await resumeAccepting(runId, admin));
  await writer.end();
  expect(resumed.status, await logOf(runId)).toBe('succeeded');
  expect(beforeStart).toBe('equal');
  expect(await early()).toBe(copied);
  expect(await rowsIn('dfs://disks')).toBe(rows + 12 * writer.writes);
});
