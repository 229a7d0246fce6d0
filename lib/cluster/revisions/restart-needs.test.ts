import { describe, expect, test } from 'vitest';
import type { ConfigDocument } from '@/lib/core/config/document';
import { setEntry } from '@/lib/core/config/edit';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { hosts } from '@/lib/testing/hosts';
import { documentsOfSpec } from './documents';
import { effectOf, openSettings, withoutOnline } from './restart-needs';

const spec = defaultHaSpec(hosts(3), { dataNodesPerHost: 1, computeNodesPerHost: 1 });
const before = documentsOfSpec(spec);
const change = (key: string, edit: (document: ConfigDocument) => string) =>
  before.map((document) => (document.key === key ? { ...document, text: edit(document) } : document));
const set = (key: string, name: string, value: string) =>
  change(key, ({ kind, text }) => setEntry(kind, text, name, value));
const aliases = (after: ConfigDocument[]) => effectOf(before, after).restart.map(({ alias }) => alias);
const workers = [1, 2, 3].flatMap((n) => [`datanode${n}`, `computenode${n}`]).sort();

describe('restarts required by a change', () => {
  test('restarts nothing when only comments, spacing or the order of lines change', () => {
    expect(aliases(change('cluster.cfg', ({ text }) => text.split('\n').reverse().join('\n')))).toEqual([]);
    expect(aliases(change('cluster.cfg', ({ text }) => `# note\n${text.replace('=', ' = ')}`))).toEqual([]);
  });

  test('restarts every data and compute node for a line without a qualifier, and names the parameter', () => {
    const after = set('cluster.cfg', 'workerNum', '7');
    expect(aliases(after).sort()).toEqual(workers);
    expect(effectOf(before, after).restart[0]?.names).toEqual(['workerNum']);
  });

  test('restarts only the nodes whose effective value changes for a wildcard line', () => {
    expect(aliases(set('cluster.cfg', 'datanode%.workerNum', '7')).sort()).toEqual([
      'datanode1',
      'datanode2',
      'datanode3',
    ]);
    expect(aliases(set('cluster.cfg', 'datanode?.workerNum', '4'))).toEqual([]);
    expect(aliases(set('cluster.cfg', 'computenode2.workerNum', '9'))).toEqual(['computenode2']);
  });

  test('skips a node whose own line overrides the changed one', () => {
    const own = before.map((document) =>
      document.key === 'cluster.cfg'
        ? { ...document, text: setEntry('cluster.cfg', document.text, 'datanode1.workerNum', '4') }
        : document,
    );
    const after = own.map((document) =>
      document.key === 'cluster.cfg'
        ? { ...document, text: setEntry('cluster.cfg', document.text, 'workerNum', '9') }
        : document,
    );
    expect(
      effectOf(own, after)
        .restart.map(({ alias }) => alias)
        .sort(),
    ).toEqual(workers.filter((alias) => alias !== 'datanode1'));
  });

  test('restarts only the controller or agent whose file changes', () => {
    expect(aliases(set('controller.cfg:controller2', 'workerNum', '8'))).toEqual(['controller2']);
    expect(aliases(set('agent.cfg:agent3', 'maxMemSize', '3'))).toEqual(['agent3']);
  });

  test('restarts the controllers and the node itself when its row in cluster.nodes changes', () => {
    const after = change('cluster.nodes', ({ text }) =>
      text.replace(':datanode1,datanode', ':datanode1,computenode'),
    );
    expect(aliases(after).sort()).toEqual(['controller1', 'controller2', 'controller3', 'datanode1']);
  });

  test('offers to apply online-capable settings to running nodes, which then need no restart for them', () => {
    const online = effectOf(before, set('cluster.cfg', 'maxMemSize', '16'));
    expect(online.online).toEqual([
      { name: 'maxMemSize', value: '16', aliases: expect.arrayContaining(workers) },
    ]);
    expect(online.restart).toHaveLength(6);
    expect(withoutOnline(online)).toEqual([]);
    const both = effectOf(
      before,
      change('cluster.cfg', ({ text }) =>
        setEntry(
          'cluster.cfg',
          setEntry('cluster.cfg', text, 'maxMemSize', '16'),
          'datanode1.workerNum',
          '9',
        ),
      ),
    );
    expect(withoutOnline(both)).toEqual([{ alias: 'datanode1', names: ['workerNum'] }]);
  });
});

test('a setting is pending if it changed since the node started, or may have been set online and then reverted', () => {
  const workers = set('cluster.cfg', 'workerNum', '7');
  expect(openSettings([before, workers], 'datanode1')).toEqual([{ name: 'workerNum' }]);
  expect(openSettings([before, workers, before], 'datanode1')).toEqual([]);
  const memory = set('cluster.cfg', 'datanode1.maxMemSize', '3');
  expect(openSettings([memory, before], 'datanode2')).toEqual([]);
  const back = set('cluster.cfg', 'datanode1.maxMemSize', '2');
  expect(openSettings([back, memory, back], 'datanode1')).toEqual([{ name: 'maxMemSize', online: '2' }]);
});
