import { expect, test } from 'vitest';
import { soundState } from '@/lib/state/layout';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { decide } from '../operation';
import { operate } from './operation';

const { cluster, hosts } = knownCluster();
const sound = soundState(cluster.spec);
const online = cluster.spec.nodes.map(({ alias }) => alias);
const controllersUp = online.filter((alias) => alias.startsWith('controller'));
const well = { leader: 'controller2', controllersUp, online, lone: { count: 0, examples: [] } };

const start = (facts: object, state = sound) =>
  decide(operate('start'), { ...caseOf({ cluster, hosts }, {}, { ...well, ...facts }), state });
const stages = ({ plan }: ReturnType<typeof start>) => plan.stages.map(({ key }) => key);

test('a start deletes a hold file only if nothing owns it, and asks first after a closed upgrade', () => {
  const held = { aliases: ['controller1'], afterClosedUpgrade: false };
  expect(stages(start({ held }))[0]).toBe('release');
  const unfinished = [
    { kind: 'rebuild' as const, title: { en: '', zh: '' }, holds: ['datanode1'], exits: {} },
  ];
  expect(stages(start({ held }, { ...sound, unfinished }))).not.toContain('release');
  const { findings } = start({ held: { ...held, afterClosedUpgrade: true } });
  expect(findings).toMatchObject([{ rule: 'START-HOLD-UPGRADE', accept: 'answer' }]);
});

test('a start asks before it releases a host that missed a restore', () => {
  const notRestored = hosts.map(({ id }) => id);
  const held = { aliases: ['controller1'], afterClosedUpgrade: false, notRestored };
  expect(start({ held }).findings).toMatchObject([{ rule: 'START-HOLD-RESTORE', accept: 'answer' }]);
});
