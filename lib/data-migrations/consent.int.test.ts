// @needs hosts=0
import { expect, test } from 'vitest';
import { cannotTellKey } from '@/lib/core/findings/cannot-tell-findings';
import { isAccepted } from '@/lib/core/findings/consent';
import { db } from '@/lib/platform/db/client';
import { acceptedFor } from '@/lib/runs/accepted';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { convertRunKeys } from './consent';

const { scene } = withStubbedRestart();

test('a stored run keeps what it had accepted, and gains nothing', async () => {
  const accepted = [
    'OPERATE-OUTAGE||',
    'OPERATE-OUTAGE|||writes',
    'START-CONFIG|fe80::1|agent 3',
    'START-CONFIG|fe80::1|agent 3|a|b#c',
    'CANNOT-TELL||#replicas',
    'WORK-LOSS||d1',
    'DROP-PARTITIONS||',
    'OPERATE-EDITED||',
  ];
  const data = {
    clusterId: scene.clusterId,
    kind: 'restart',
    plan: {},
    status: 'failed',
    requestedBy: 'ada',
    accepted,
  };
  const { id } = await db().run.create({ data });
  await convertRunKeys();
  const tokens = await acceptedFor(id);
  const config = { rule: 'START-CONFIG', host: 'fe80::1', alias: 'agent 3' };
  const kept = [
    { rule: 'OPERATE-OUTAGE', covers: ['writes'] },
    { ...config, covers: ['a|b#c'] },
    { rule: 'WORK-LOSS', alias: 'd1' },
  ];
  const never = [
    { rule: 'OPERATE-OUTAGE', covers: ['writes', 'reads'] },
    { ...config, covers: ['a'] },
    { ...config, host: 'fe80::2', covers: ['a|b#c'] },
    { rule: 'WORK-LOSS', alias: 'd2' },
    { rule: 'DROP-PARTITIONS', covers: ['0d5258727f705e7f'] },
    { rule: 'START-DATA-MISSING', alias: 'd1', covers: ['/a'] },
  ];
  expect(kept.filter((each) => !isAccepted(each, tokens))).toEqual([]);
  expect(never.filter((each) => isAccepted(each, tokens))).toEqual([]);
  expect(tokens).toContain(cannotTellKey('replicas'));
  await convertRunKeys();
  expect(await acceptedFor(id)).toEqual(tokens);
});
