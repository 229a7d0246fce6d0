import { describe, expect, test } from 'vitest';
import { parseUnitState, parseUnits } from '@/lib/installations/process/systemd-scan';
import { unitFile, unitName } from '@/lib/installations/process/systemd-unit';
import { parsePlan } from '@/lib/runs/plan-schema';
import { caseOf } from '@/lib/testing/case';
import { knownCluster, nodeOf } from '@/lib/testing/operations/known';
import { decide } from '../operation';
import { services, type UnitOperation } from './operation';
import type { ServicesHost } from './view';

const input = knownCluster();
const agent = nodeOf('agent1', 'agent');

describe('the unit file', () => {
  test('stops the agent alone, never kills with KILL, waits for a safe shutdown, and names the user', () => {
    const text = unitFile(agent, 'ddb');
    for (const line of [
      'KillMode=process',
      'SendSIGKILL=no',
      'TimeoutStopSec=600',
      'User=ddb',
      'Restart=always',
    ])
      expect(text.split('\n')).toContain(line);
    expect(text).toContain('WorkingDirectory=/opt/dolphindb/server/clusterDemo\n');
    expect(text).toContain('exec ./../dolphindb -console 0 -mode agent ');
  });

  test('has a name of its own for every installation', () => {
    const dirs = [
      '/opt/dolphindb',
      '/opt/dolphindb_2',
      '/opt-dolphindb',
      '/opt/dolphin+db',
      '/opt/dolphin_db',
    ];
    const names = dirs.flatMap((dir) =>
      (['controller', 'agent'] as const).map((role) => unitName({ dir, role })),
    );
    expect(new Set(names).size).toBe(names.length);
    for (const name of names) expect(name).toMatch(/^[\w.-]+\.service$/);
  });
});

test('installing touches controllers and agents whose owner is known, on the hosts chosen', () => {
  const owned = ['controller1', 'agent1', 'controller2'].map((alias) => ({ alias, owner: 'ddb' }));
  const keys = (operation: UnitOperation, hostIds?: string[]) => {
    const it = caseOf(input, { hostIds }, [{ services: owned }] as ServicesHost[]);
    return parsePlan(decide(services(operation), it).plan).stages[0]?.steps.map(({ key }) => key);
  };
  expect(keys('install')).toEqual([
    'install-unit@controller1',
    'install-unit@controller2',
    'install-unit@agent1',
  ]);
  expect(keys('remove', ['host-10.0.0.81'])).toEqual(['remove-unit@controller2', 'remove-unit@agent2']);
  expect(keys('install', ['host-10.0.0.82'])).toBeUndefined();
});

test('when nothing can be installed, the finding tells an unreachable host from a host without nodes', () => {
  const findings = (hosts: object[]) =>
    decide(services('install'), caseOf(input, {}, hosts as ServicesHost[])).findings;
  const error = { code: 'SSH-TIMEOUT', text: { en: 'The host timed out.', zh: '主机超时。' } };
  expect(findings([{ services: [], error }])).toMatchObject([
    {
      rule: 'SERVICES-NOTHING',
      message: { en: expect.stringContaining(error.text.en), zh: expect.stringContaining(error.text.zh) },
    },
  ]);
  expect(findings([{ services: [] }])).toMatchObject([
    { rule: 'SERVICES-NOTHING', message: { en: expect.stringContaining('no controller or agent') } },
  ]);
});

test('units are told by what they run, those written by hand as well', () => {
  const output = [
    'UNIT\tddbcontroller.service\tExecStart=/bin/sh controller.sh start',
    "UNIT\tddbagent-opt-dolphindb.service\tExecStart=/bin/sh -c 'exec ./../dolphindb -console 0 -mode agent'",
    'UNIT\tbackup.service\tExecStart=/usr/local/bin/backup',
    'something else',
  ].join('\n');
  expect(parseUnits(output)).toEqual([
    { unit: 'ddbcontroller.service', role: 'controller' },
    { unit: 'ddbagent-opt-dolphindb.service', role: 'agent' },
  ]);
});

test('the state of a unit is read by name, in any order', () => {
  expect(parseUnitState('MainPID=42\nLoadState=loaded\nActiveState=active\nUnitFileState=enabled\n')).toEqual(
    {
      load: 'loaded',
      active: 'active',
      file: 'enabled',
      mainPid: 42,
    },
  );
  expect(parseUnitState('')).toEqual({ load: '', active: '', file: '', mainPid: 0 });
});
