import { describe, expect, test } from 'vitest';
import { nodeOf } from '@/lib/testing/operations/known';
import type { LicenceEffect } from './predict';
import { reachable, unreachableFindings } from './unreachable';
import type { HostLicence, NodeLicence } from './view';

const text = { en: 'x', zh: 'x' };
const host = (hostId: string, code?: string): HostLicence => ({
  hostId,
  address: hostId,
  dir: '/d',
  kept: [],
  ...(code && { error: { code, text } }),
});
const node = (hostId: string, runs: boolean): NodeLicence => ({
  ...nodeOf(`dn-${hostId}`, 'datanode', '/d'),
  hostId,
  ...(runs && { loaded: { moduleNames: [] } as unknown as NonNullable<NodeLicence['loaded']> }),
});
const predicted = (...ways: LicenceEffect[]) => ({
  findings: [],
  nodes: ways.map((way, n) => ({ alias: `n${n}`, way, reasons: [] })),
});

describe('a licence replacement with an unreachable host', () => {
  const hosts = [host('h1'), host('h2', 'SSH-TIMEOUT')];

  test('can skip the host after a typed confirmation if no node is running there', () => {
    const [finding] = unreachableFindings(
      hosts,
      [node('h1', true), node('h2', false)],
      predicted('online', 'start'),
    );
    expect(finding).toMatchObject({ rule: 'LICENCE-HOST', host: 'h2', accept: 'word' });
    expect(reachable([{ hostId: 'h1', dir: '/d' }, host('h2')], hosts)).toEqual([
      { hostId: 'h1', dir: '/d' },
    ]);
  });

  test('is blocked if a node is running there or other nodes need a restart', () => {
    const running = unreachableFindings(hosts, [node('h2', true)], predicted('online'));
    const restarts = unreachableFindings(hosts, [node('h2', false)], predicted('restart', 'start'));
    expect([...running, ...restarts].map(({ accept }) => accept)).toEqual([undefined, undefined]);
  });
});

test('a host without a licence file is still included in the replacement', () => {
  const hosts = [host('h1', 'LICENCE-MISSING')];
  expect(unreachableFindings(hosts, [], predicted('start'))).toEqual([]);
  expect(reachable([{ hostId: 'h1', dir: '/d' }], hosts)).toHaveLength(1);
});
