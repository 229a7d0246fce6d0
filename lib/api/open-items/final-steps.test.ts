import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { soundState } from '@/lib/state/layout';
import { requestFor, runWay } from './item';

const sound = soundState(defaultHaSpec([1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }))));
const label = { en: 'Way', zh: '方式' };

test.each(['upgrade-finalize', 'move-finalize', 'move-directory-finalize'])(
  '%s is not advised while the quorum is lost',
  (kind) => {
    const nodes = sound.nodes.map((node) =>
      node.host === '10.0.0.1' ? node : { ...node, condition: 'stopped', inContact: 'no' },
    );
    const ways = (state) => runWay(label, { id: 'c', name: 'test', state }, requestFor(kind));
    expect(ways(sound)).toHaveLength(1);
    expect(ways({ ...sound, nodes })).toEqual([]);
  },
);
