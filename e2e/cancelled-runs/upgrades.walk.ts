import { createReadStream } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { acceptUpload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { review } from '@/lib/operations/operation';
import { wireSources } from '@/lib/operations/shared/sources';
import { continueUpgrade } from '@/lib/operations/upgrade/continue';
import { finalize } from '@/lib/operations/upgrade/finalize';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { getUpgrade } from '@/lib/operations/upgrade/queries';
import type { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import { db } from '@/lib/platform/db/client';
import { resumeRun } from '@/lib/runs/resume';
import { buildPackage, zipOf } from '@/lib/testing/packages';
import { ended, until } from '@/lib/testing/runs/plans';
import { addresses, emptyHosts } from '@/lib/testing/sandbox';
import { beginAccepting, deployCluster, giveProgram, openWorld } from '@/lib/testing/world';
import { type GoOn, type Walk, walkOf } from './walk.ts';

const anna = { userId: 'u1', userName: 'anna' };
let close: () => Promise<void>;
let id: string;
let walk: Walk;

async function upload(version: string): Promise<string> {
  buildPackage(version);
  const file = zipOf(version);
  const body = Readable.toWeb(createReadStream(file)) as ReadableStream<Uint8Array>;
  return acceptUpload(await receiveFile(body, undefined), path.basename(file), anna);
}

/** Starts the upgrade as soon as the checks allow it. Right after a cluster start, the data is not yet complete. */
async function begin(packageId: string, method: UpgradeMethod): Promise<string> {
  const request = { clusterId: id, packageId, method };
  await until(async () => !(await review(upgrade, request)).findings.some(forbids), 'an upgrade may begin');
  return beginAccepting(upgrade, request, anna);
}

const newest = async () => {
  const found = await db().upgrade.findFirstOrThrow({
    where: { clusterId: id },
    orderBy: { createdAt: 'desc' },
  });
  return { clusterId: id, upgradeId: found.id };
};

/** Continues with the first action that the Upgrade page offers. */
const asOffered: GoOn = async (run) => {
  const which = await newest();
  const { view } = await getUpgrade(which);
  if (view.state === 'verify-needed') return undefined;
  if (!view.offers.includes('retry'))
    return { runId: await beginAccepting(continueUpgrade, which, anna), on: 'replanned' };
  await resumeRun({ runId: run.id, actor: anna });
  return { runId: run.id, on: 'resumed' };
};

beforeAll(async () => {
  await emptyHosts();
  close = await openWorld();
  const hosts = addresses.slice(0, 3).map((address, at) => ({ name: `P${at + 1}`, address }));
  id = await deployCluster('one', '/opt/dolphindb', defaultHaSpec(hosts));
  await giveProgram(id);
  wireSources();
  walk = walkOf(id);
});
afterAll(async () => {
  await close();
  await emptyHosts();
});

test('a whole-cluster upgrade can be completed after an interruption at each stage', async () => {
  const packageId = await upload('2.00.11.4');
  await walk('Upgrade', () => begin(packageId, 'own'), asOffered);
  await ended(await beginAccepting(finalize, await newest(), anna));
});

test('a rolling upgrade can be completed after an interruption at each stage', async () => {
  const packageId = await upload('2.00.11.5');
  await walk('Rolling upgrade', () => begin(packageId, 'rolling'), asOffered);
  await ended(await beginAccepting(finalize, await newest(), anna));
});
