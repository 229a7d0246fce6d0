import { describe, expect, test } from 'vitest';
import { describeOwner, parseListeners, parseOwners } from './port-scan';
import { belongingTo, findNode, parseScan, runningBinary } from './process-scan';
import { isMarked } from './start-marker';

const argv = (...words: string[]) => words.join('\0');
const WORK = '/data/ddb/server/clusterDemo';
const BINARY = '/data/ddb/server/dolphindb';
const interpreted = argv('node', './../dolphindb', '-mode', 'agent');
const controller = argv(
  './../dolphindb',
  '-console',
  '0',
  '-mode',
  'controller',
  '-home',
  'data',
  '-config',
  'config/controller.cfg',
);
/** Returns a host's process list: pid, start time in ticks, cwd, exe and arguments of each. */
const rows = (...processes: string[][]) =>
  [
    'BINARY\t/data/ddb/server/dolphindb',
    `DATA\t${WORK}/data\nCONFIG-controller\t${WORK}/config/controller.cfg\nUPTIME 1000`,
    ...processes.flatMap(([pid, ticks, cwd, exe, words]) => [
      `/proc/${pid}/cmdline:${words}\0`,
      `/proc/${pid}/stat:${pid} (a) b) S ${'1 '.repeat(18)}${ticks} 7 7`,
      ...(cwd ? [`lrwxrwxrwx 1 root root 0 Dec 20 15:00 /proc/${pid}/cwd -> ${cwd}`] : []),
      ...(exe ? [`lrwxrwxrwx 1 root root 0 Dec 20 15:00 /proc/${pid}/exe -> ${exe}`] : []),
    ]),
  ].join('\n');

describe('processes', () => {
  test('are matched to an installation by their executable, even when their command lines are identical', () => {
    const scan = parseScan(
      rows(
        ['10', '500', WORK, BINARY, controller],
        ['11', '501', '/data/ddb_2/server/clusterDemo', '/data/ddb_2/server/dolphindb', controller],
        ['12', '502', WORK, '/usr/bin/tail', argv('tail', '-f', BINARY)],
      ),
    );
    expect(belongingTo(scan).map(({ pid }) => pid)).toEqual([10]);
  });

  test('still match their installation after the executable is replaced', () => {
    const scan = parseScan(rows(['10', '500', WORK, '/data/ddb/server/dolphindb (deleted)', controller]));
    expect(belongingTo(scan)).toHaveLength(1);
  });

  test('that run under an interpreter are matched by their leading arguments and working directory', () => {
    const scan = parseScan(
      rows(
        ['10', '500', WORK, '/usr/bin/node', interpreted],
        ['11', '500', '/data/other/server/clusterDemo', '/usr/bin/node', interpreted],
        ['12', '500', '', '', interpreted],
      ),
    );
    expect(runningBinary(scan).map(({ pid }) => pid)).toEqual([10]);
  });

  test('are identified by mode, and data nodes also by their exact alias', () => {
    const node = (pid: string, alias: string) => [
      pid,
      '1',
      '/',
      BINARY,
      argv(
        'dolphindb',
        '-home',
        `${WORK}/data/${alias}`,
        '-mode',
        'datanode',
        '-localSite',
        `10.0.0.80:8802:${alias}`,
      ),
    ];
    const found = belongingTo(
      parseScan(rows(node('20', 'node10'), node('21', 'node1'), ['22', '1', WORK, BINARY, controller])),
    );
    expect(findNode(found, { role: 'datanode', alias: 'node1', port: 8802 })?.pid).toBe(21);
    expect(findNode(found, { role: 'controller', alias: 'any', port: 8800 })?.pid).toBe(22);
    expect(findNode(found, { role: 'agent', alias: 'agent1', port: 8801 })).toBeUndefined();
    expect(findNode(found, { role: 'datanode', alias: 'node1', port: 8803 })).toBeUndefined();
  });

  test('that listen on another port only are not the node, and of two the one on its port is', () => {
    const both = rows(['10', '1', WORK, BINARY, controller], ['11', '2', WORK, BINARY, controller]);
    const pidWith = (ports: string) =>
      findNode(belongingTo(parseScan(`${both}\n${ports}`)), { role: 'controller', alias: 'c', port: 8800 })
        ?.pid;
    expect(pidWith('PORT 2260 /proc/11/fd')).toBe(11);
    expect(pidWith('PORT 2261 /proc/10/fd\nPORT 2262 /proc/11/fd')).toBeUndefined();
  });
});

describe('ports', () => {
  test('listening ports are parsed, with the owning process where it is visible', () => {
    const listeners = parseListeners('LISTEN\t2260\t0\t111\nLISTEN\t0016\t0\t112\nnoise');
    expect(listeners.map(({ port }) => port)).toEqual([8800, 22]);
    const owners = parseOwners(listeners, 'OWNER\t42\tsocket:[111]\tpython3 -m http.server 8800 \n');
    expect(owners.map(describeOwner)).toEqual([
      'port 8800: process 42, python3 -m http.server 8800',
      'port 22: a process with uid 0',
    ]);
  });
});

test('the start marker is read', () => {
  expect(isMarked('MARK 1\n')).toBe(true);
  expect(isMarked('MARK 0\n')).toBe(false);
});
