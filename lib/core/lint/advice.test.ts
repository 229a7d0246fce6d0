import { describe, expect, it } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { advice, adviceAfter, following } from './advice';

const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }));
const spec = defaultHaSpec(hosts);
const facts = hosts.map(({ address }) => ({ address, cores: 16, memoryGb: 64 }));
const value = (list: ReturnType<typeof advice>, name: string) =>
  list.find((item) => item.name === name)?.value;

describe('advice', () => {
  it('splits the memory left by controllers and agents among the other nodes, times 0.85', () => {
    // (64 - 8 - 4) / 2 nodes * 0.85 = 22.1
    expect(value(advice(spec, facts), 'maxMemSize')).toBe('22');
  });

  it('stays within the licence’s memory and core limits', () => {
    const list = advice(spec, facts, { maxMemoryPerNodeGb: 8, maxCoresPerNode: 2 });
    expect(value(list, 'maxMemSize')).toBe('6');
    expect(value(list, 'workerNum')).toBe('2');
  });

  it('is recalculated for a new layout, except for values that the user set', () => {
    const small = [{ address: '10.0.0.1', cores: 4, memoryGb: 24 }];
    const single = defaultHaSpec(hosts.slice(0, 1));
    const own = { file: 'cluster.cfg', name: 'workerNum', value: '3' } as const;
    const before = following(single, [...advice(single, small), own]);
    const { nodes } = defaultHaSpec(hosts.slice(0, 1), { ha: true });
    const list = adviceAfter(before, { ...before, nodes }, small);
    expect(list.filter(({ name }) => name === 'maxMemSize').map((each) => each.value)).toEqual(['4', '2.2']);
    expect(list.filter(({ file, name }) => file === own.file && name === own.name)).toEqual([]);
  });

  it('is based on the host with the fewest resources', () => {
    const small = [{ address: '10.0.0.1', cores: 4, memoryGb: 20 }, ...facts.slice(1)];
    const list = advice(spec, small);
    expect(value(list, 'maxMemSize')).toBe('3.4');
    expect(value(list, 'workerNum')).toBe('4');
    expect(value(list, 'OLAPCacheEngineSize')).toBe('1.7');
    expect(value(list, 'TSDBCacheEngineSize')).toBe('1');
  });

  it('reserves at most half of the memory for controllers when they all run on one server', () => {
    const one = defaultHaSpec(hosts.slice(0, 1), { ha: true });
    const list = advice(one, [{ address: '10.0.0.1', cores: 4, memoryGb: 24 }]);
    // 24 / 2 / 3 controllers; (24 - 12 - 4) / 3 data nodes * 0.85
    const sizes = list.filter(({ name }) => name === 'maxMemSize').map(({ file, value }) => [file, value]);
    expect(sizes).toEqual([
      ['controller.cfg', '4'],
      ['cluster.cfg', '2.2'],
    ]);
    const left = advice(following(one, list), [{ address: '10.0.0.1', cores: 4, memoryGb: 24 }]);
    expect(left.some(({ file, name }) => file === 'controller.cfg' && name === 'maxMemSize')).toBe(false);
  });

  it('suggests no host-dependent values when there are no host facts', () => {
    expect(advice(spec, []).map((item) => item.name)).toEqual(['remoteExecutors']);
  });
});
