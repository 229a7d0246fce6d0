// @needs hosts=0
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { asideOf } from '@/lib/cluster/storage/move';
import { openMoves as openDirectoryMoves } from '@/lib/cluster/storage/open-moves';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { deleteAside } from '@/lib/operations/destroy/finalize';
import { deleteMoved, finalizeMoves, openMoves } from '@/lib/operations/scaling/finalize';
import * as disks from '@/lib/operations/scaling/move-disks';
import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import * as uses from '@/lib/safety/deletion/find-uses';
import * as starts from '@/lib/safety/next-start/next-start';
import { atOnce } from '@/lib/testing/at-once';
import { localCluster, put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { deleteOldDirectory, finalizeDirectoryMove } from './finalize';
import * as storage from './storage';
import { describeDeletion, unseenCopies } from './unseen-copies';

const AWAY = 'DELETE-DISK-AWAY';

withDatabase();
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
});

/** The directory `disk` is no mount point, so a record of it stands for an unmounted disk. */
async function scene() {
  const cluster = await localCluster(defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }]));
  const hostId = cluster.installations[0].hostId;
  const base = atOnce(cluster.id);
  vi.spyOn(uses, 'findUses').mockResolvedValue({ uses: [], doubts: [] });
  return {
    cluster,
    hostId,
    disk: dirForTest('deck-disk-'),
    ctx: { ...base, step: { ...base.step, hostId } },
  };
}

/** Stores a run that succeeded, whose steps all have this status. */
async function ran(clusterId, kind, stages, status = 'succeeded') {
  const create = stages.flatMap(({ key: stageKey, steps }, position) =>
    steps.map(({ key }) => ({ key, stageKey, position, attempt: 1, status })),
  );
  const plan = json({ ...planOf({ steps: [{ key: 'one' }] }), stages });
  const data = { clusterId, kind, plan, status: 'succeeded', requestedBy: 'anna', steps: { create } };
  return db().run.create({ data });
}
const stageOf = (key, action, args) => ({ ...planOf({ steps: [{ key, action, args }] }).stages[0], key });

test('the copy of a moved node stays on record while its disk is away, and is deleted once it is back', async () => {
  const { cluster, hostId, disk, ctx } = await scene();
  const from = { hostId, address: '127.0.0.1', dir: dirForTest('deck-old-') };
  put(`${from.dir}/.deck.json`, JSON.stringify({ cluster: { id: cluster.id, name: 'c' } }));
  const move = { alias: 'd1', from, paths: [`${disk}/data`], disks: { from: [{ point: disk }], to: [] } };
  await ran(cluster.id, 'setup', [stageOf('carry', 'carry-node', move), stageOf('record', 'other', {})]);
  const stages = finalizeMoves.plan({ facts: { moves: [{ ...move, reached: true }] } });

  expect((await deleteMoved.preflight(ctx, move)).filter(isHazard)).toMatchObject([{ rule: AWAY }]);
  expect(stages[0].leaveOutOn).toEqual([await outcome(deleteMoved.apply(ctx, move))]);
  const leftOut = await ran(cluster.id, 'move-finalize', stages, 'skipped');
  expect((await describeDeletion(leftOut)).text.en).toContain('not deleted');
  expect(await openMoves(cluster.id)).toHaveLength(1);

  put(`${disk}/data.deck-moved/rows`, 'rows');
  expect(await deleteMoved.preflight(ctx, move)).toEqual([]);
  await deleteMoved.apply(ctx, move);
  expect(existsSync(`${disk}/data.deck-moved`)).toBe(false);
  expect(await describeDeletion(await ran(cluster.id, 'move-finalize', stages))).toBeUndefined();
  expect(await openMoves(cluster.id)).toEqual([]);

  // The installation may be on the same disk.
  renameSync(`${from.dir}/.deck.json`, `${disk}/marker`);
  expect(await outcome(deleteMoved.apply(ctx, move))).toBe(AWAY);
});

test('the copy of a moved directory stays on record too, until an empty directory says that it is gone', async () => {
  const { cluster, hostId, disk, ctx } = await scene();
  const from = `${disk}/a`;
  const piece = {
    from,
    named: from,
    to: '/',
    except: [],
    links: 'none',
    replacesLink: false,
    fromMount: disk,
  };
  const node = { ...nodeArgs(cluster.spec.nodes[0].alias), hostId };
  const move = { id: '1', node, parameter: 'redoLogDir', pieces: [piece] };
  vi.spyOn(storage, 'sourcesIn').mockResolvedValue({ cluster, processOf: async () => ({ pid: 1 }) });
  vi.spyOn(storage, 'usedOnHost').mockResolvedValue([]);
  vi.spyOn(starts, 'nextStart').mockResolvedValue(undefined);
  await ran(cluster.id, 'move-directory', [stageOf('move-directory@d1', 'move-directory', move)]);
  const stages = finalizeDirectoryMove.plan({ facts: await openDirectoryMoves(cluster.id) });

  expect((await deleteOldDirectory.preflight(ctx, move)).filter(isHazard)).toMatchObject([{ rule: AWAY }]);
  expect(stages[0].leaveOutOn).toEqual([await outcome(deleteOldDirectory.apply(ctx, move))]);
  await ran(cluster.id, 'move-directory-finalize', stages, 'skipped');
  expect(await openDirectoryMoves(cluster.id)).toHaveLength(1);

  mkdirSync(asideOf('1', piece), { recursive: true });
  expect(await outcome(deleteOldDirectory.apply(ctx, move))).toBe('done');
  await ran(cluster.id, 'move-directory-finalize', stages);
  expect(await openDirectoryMoves(cluster.id)).toEqual([]);
});

test('the files of a destroyed cluster are not called deleted if their disk has gone since the review', async () => {
  const { cluster, hostId, disk, ctx } = await scene();
  vi.spyOn(disks, 'disksToMount').mockResolvedValue([{ rule: 'DISK-UNMOUNTED' }]);
  const args = { clusterId: cluster.id, hostId, address: '127.0.0.1', roots: [disk], asRoot: false };
  expect(await outcome(deleteAside.apply(ctx, args))).toBe(AWAY);
});

test.each([
  ['deleted by hand from a disk that is still there', [], 0],
  ['missing, and no disk was recorded', undefined, 1],
])('for a copy that is %s', async (_, recorded, hazards) => {
  expect(await unseenCopies(atOnce(), [`${dirForTest('deck-disk-')}/a`], recorded)).toHaveLength(hazards);
});
