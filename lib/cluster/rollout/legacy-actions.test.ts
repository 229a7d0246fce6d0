import { expect, test } from 'vitest';
import type { PlanStep } from '@/lib/runs/plan';
import { legacyActions } from './legacy-actions';

const node = (role: string) => ({ alias: `${role}1`, role, address: 'h1', port: 1, hostId: 'h', dir: '/d' });
const known = { clusterId: 'c1', controllers: [node('controller')], confirmed: false };
const everything = ['controller', 'agent', 'datanode', 'computenode'].map(node);
/** Arguments as older versions stored them: per node for a rolling restart, per host for a rolling upgrade. */
const stored = {
  node: { ...known, ha: true, since: '2026-01-01T00:00:00.000Z' },
  host: { ...known, nodes: everything, programs: [], places: ['/d/.deck/backups/b1'], later: [] },
};

/** Returns the first words of the commands that a step stored by an older Deck runs now. */
function does(name: string, args: object): string[] {
  const action = legacyActions.find((each) => each.name === name);
  const { commands = [] } = action?.describe(action.args.parse(args), {} as PlanStep) ?? {};
  return commands.flatMap(
    (line) => /stopDataNode|startDataNode|kill|sh start\w+|isDataNode\w+/.exec(line) ?? [],
  );
}

test('legacy actions from an older Deck’s runs still work, and perform the equivalent current steps in order', () => {
  const restart = (role: string) => does('rolling-restart', { ...stored.node, node: node(role) });
  expect(restart('datanode')).toEqual(['stopDataNode', 'startDataNode', 'isDataNodeInitialized']);
  expect(restart('controller')).toEqual(['kill', 'sh startController', 'isDataNodeInitialized']);
  expect(does('stop-host', stored.host)).toEqual(['stopDataNode', 'kill', 'stopDataNode', 'kill']);
  expect(does('rolling-host-ready', stored.host)).toEqual(['isDataNodeInitialized']);
  for (const [name, args] of [
    ['rolling-gate', { ...stored.node, node: node('agent') }],
    ['rolling-host-gate', stored.host],
  ] as const)
    expect(does(name, args)).toEqual([]);
});
