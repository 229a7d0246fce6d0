// @needs hosts=1 docker

import { describe, expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { mountablePath } from '@/lib/core/topology/mountable';
import { healthOf } from '@/lib/health/health';
import { shownDrift } from '@/lib/operations/shared/mask-secrets';
import { db } from '@/lib/platform/db/client';
import { resumeRun } from '@/lib/runs/resume';
import { deployContainers, imagePackage, succeed, withContainerWorld } from '@/lib/testing/container-cluster';
import { appendRows, askNode, createTable, rowsIn, script, untilAnswering } from '@/lib/testing/data';
import { hasEngine } from '@/lib/testing/images';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting } from '@/lib/testing/world';
import { exportCluster } from '../deploy/file/export';
import { review } from '../operation';
import { rebuildHost } from '../rebuild/operation';
import { operate } from '../start-stop/operation';
import { finalize } from '../upgrade/finalize';
import { upgrade } from '../upgrade/operation';
import { containerRepair } from './operation';
import { checkContainers } from './report';

const moved = mountablePath('/data');
const inProject = (command: string) => onHost(0, `cd /opt/dolphindb && { ${command}; } 2>&1`);
let clusterId: string;

async function problems(): Promise<string[]> {
  await checkContainers(clusterId);
  const { entries } = await healthOf(clusterId);
  return entries.filter(({ area }) => area === 'containers').map(({ key, level }) => `${key} ${level}`);
}

async function blockers(operation, input = {}): Promise<string[]> {
  return (await review(operation, { clusterId, ...input })).findings.filter(forbids).map(({ rule }) => rule);
}

async function startByHand(command: string): Promise<void> {
  await inProject(command);
  const started = () => askNode(undefined, 8800, 'startDataNode(["datanode1"])').catch(() => undefined);
  await until(() => started().then(() => script('1').catch(() => false)), 'the data node');
}

describe.runIf(hasEngine())('a cluster whose directories were never mounted', () => {
  withContainerWorld();
  const newer = async () => ({ clusterId, packageId: await imagePackage('3.00.3'), method: 'own' as const });

  test('is flagged, and cannot be upgraded', async () => {
    await onHost(0, `rm -rf ${moved} ${moved}-controller1 /data/CHUNKS /srv/meta`);
    clusterId = await deployContainers();
    expect(await problems()).toEqual([]);
    await inProject("printf 'volumes=/data\\nchunkMetaDir=/srv/meta/<ALIAS>\\n' >> config/cluster.cfg");
    await inProject(
      "sed -i '/^dfsMetaDir/d' config/controller.cfg; echo dfsMetaDir=/data >> config/controller.cfg",
    );
    await startByHand('docker compose stop && docker compose start');
    await db().nodeData.deleteMany();
    await createTable('dfs://kept');
    await inProject("docker compose exec -T agent sh -c 'echo mine > /notes.txt'");
    expect(await problems()).toEqual(['CONTAINER-DATA-INSIDE critical', 'CONTAINER-FILES warning']);
    expect((await healthOf(clusterId)).verdict).toBe('critical');
    expect(await blockers(upgrade, await newer())).toContain('CONTAINER-DATA-INSIDE');
  });

  test('is not copied over other files', async () => {
    await onHost(0, `mkdir -p ${moved} && : > ${moved}/other`);
    expect(await blockers(containerRepair)).toEqual(['CONTAINER-REPAIR-OCCUPIED']);
    await onHost(0, `rm ${moved}/other`);
  });

  test('keeps the rows that were written while the repair was interrupted', async () => {
    // This file makes the run fail between the copy and the change of the parameters.
    await inProject(': > config/.deck-backup');
    const runId = await beginAccepting(containerRepair, { clusterId }, admin);
    expect((await ended(runId)).status).toBe('failed');
    expect(await onHost(0, `ls -A ${moved}`)).toContain('CHUNKS');
    expect(await problems()).toContain('CONTAINER-DATA-INSIDE critical');
    await inProject('rm config/.deck-backup');
    await succeed(operate('start'), { clusterId });
    await appendRows('dfs://kept');
    await resumeRun({ runId, actor: admin });
    expect(await ended(runId)).toMatchObject({ status: 'succeeded' });
    expect(await rowsIn('dfs://kept')).toBe(24);
    expect(await problems()).toEqual([]);
    expect(await db().restartMark.count()).toBe(0);
    expect(await inProject('ls saved/*')).toBe('notes.txt');
    expect(await onHost(0, `find ${moved} -mindepth 1 -name dolphindb`)).toBe('');
    expect(await inProject('docker compose exec -T agent ls /data/CHUNKS')).toBe(
      await onHost(0, `ls ${moved}/CHUNKS`),
    );
  });

  test('gets the former path of its volume back with a rebuild', async () => {
    await inProject('docker compose down; rm compose.yaml .env /data/CHUNKS');
    await succeed(rebuildHost, { clusterId, host: addresses[0] });
    expect(await rowsIn('dfs://kept')).toBe(24);
  });

  test('survives down, and reports an image changed by hand until Deck has upgraded to it', async () => {
    await inProject("sed -i 's/3.00.2/3.00.3/' .env");
    expect(await problems()).toEqual(['CONTAINER-IMAGE warning']);
    await startByHand('docker compose down && docker compose up -d');
    expect((await exportCluster(clusterId, false)).file.package).toMatchObject({
      image: 'dolphindb/dolphindb:v3.00.3',
    });
    expect((await shownDrift(clusterId, 'viewer')).images).toHaveLength(2);
    await succeed(upgrade, await newer());
    await succeed(finalize, { clusterId, upgradeId: (await db().upgrade.findFirstOrThrow()).id });
    expect(await db().upgrade.findMany()).toMatchObject([{ state: 'finalized' }]);
    await untilAnswering();
    expect(await rowsIn('dfs://kept')).toBe(24);
    expect(await problems()).toEqual([]);
  });
});
