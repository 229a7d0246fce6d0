import { describe, expect, test } from 'vitest';
import { commonTerms, type LicenceTerms, sameLicence, sameTerms } from '@/lib/inventory/licences/terms';
import { type LicenceEffect, type LicencePrediction, type PredictedNode, predictLicence } from './predict';

const now = new Date(2026, 0, 15, 12);
const running: LicenceTerms = {
  client: 'Example Bank',
  authorization: 'commercial',
  expiration: '2026-12-31',
  maxMemoryPerNodeGb: 64,
  maxCoresPerNode: 16,
  maxNodes: 10,
  bindCpu: false,
  version: '',
  modules: 13,
};
const node = (change: Partial<PredictedNode> = {}): PredictedNode => ({
  alias: 'dn1',
  role: 'datanode',
  loaded: running,
  server: '3.00.2.1',
  ...change,
});
const ask = (candidate: Partial<LicenceTerms>, change: Partial<PredictedNode> = {}) =>
  predictLicence([node(change)], { ...running, expiration: '2027-12-31', ...candidate }, now);
const rules = ({ findings }: LicencePrediction, severity = 'error') =>
  findings.filter((finding) => finding.severity === severity).map(({ rule }) => rule);
const wayOf = (candidate: Partial<LicenceTerms>, change: Partial<PredictedNode> = {}) =>
  ask(candidate, change).nodes[0]?.way;

describe('applying a new licence to a running node', () => {
  test.each<[string, Partial<LicenceTerms>, LicenceEffect]>([
    ['longer', {}, 'online'],
    ['larger', { maxNodes: 20, maxMemoryPerNodeGb: 128, maxCoresPerNode: 32 }, 'online'],
    ['without limits', { maxNodes: 0, maxMemoryPerNodeGb: 0, maxCoresPerNode: 0 }, 'online'],
    ['the same', { expiration: '2026-12-31' }, 'loaded'],
    ['only with other modules', { expiration: '2026-12-31', modules: 15 }, 'online'],
    ['fewer nodes', { maxNodes: 9 }, 'restart'],
    ['less memory', { maxMemoryPerNodeGb: 32 }, 'restart'],
    ['fewer cores', { maxCoresPerNode: 8 }, 'restart'],
    ['another client', { client: 'Other Bank' }, 'restart'],
    ['another kind', { authorization: 'trial' }, 'restart'],
    ['bound to cores', { bindCpu: true }, 'restart'],
    ['binding not said', { bindCpu: null }, 'online'],
    ['expired yesterday', { expiration: '2026-01-14' }, 'refused'],
    ['ending today', { expiration: '2026-01-15' }, 'online'],
    ['for older servers', { version: '3.00.1' }, 'refused'],
    ['for this line of servers', { version: '3.00' }, 'online'],
  ])('%s', (_name, candidate, way) => {
    expect(wayOf(candidate)).toBe(way);
  });

  test.each(['trial', 'test', 'site'])(
    'requires a restart for a %s licence, which is never updated online',
    (kind) => {
      const loaded = { ...running, authorization: kind };
      expect(wayOf({ authorization: kind }, { loaded })).toBe('restart');
      expect(wayOf({ authorization: kind, expiration: running.expiration }, { loaded })).toBe('loaded');
    },
  );

  test('is deferred to the next start when the node does not respond', () => {
    expect(wayOf({}, { loaded: undefined })).toBe('start');
  });

  test('gives a reason in both languages when it cannot be done online', () => {
    for (const candidate of [
      { client: 'X' },
      { maxNodes: 9 },
      { bindCpu: true },
      { expiration: '2020-01-01' },
    ]) {
      const reasons = ask(candidate).nodes[0]?.reasons ?? [];
      expect(reasons.length).toBeGreaterThan(0);
      for (const { en, zh } of reasons) expect([en, zh].every(Boolean) && en !== zh).toBe(true);
    }
  });
});

describe('checking a licence before making changes', () => {
  const codes = (candidate: Partial<LicenceTerms>, change: Partial<PredictedNode> = {}) =>
    rules(ask(candidate, change));

  test.each<[string, Partial<LicenceTerms>, Partial<PredictedNode>]>([
    ['LICENCE-EXPIRED', { expiration: '2026-01-14' }, {}],
    ['LICENCE-VERSION', { version: '2.00' }, {}],
    ['LICENCE-MEMORY', { maxMemoryPerNodeGb: 8 }, { memoryGb: 32 }],
  ])('rejects it with %s', (code, candidate, change) => {
    expect(codes(candidate, change)).toEqual([code]);
  });

  test('leaves it to an administrator if only the controller is one node too many', () => {
    const nodes = [node(), node({ alias: 'ctl', role: 'controller' })];
    expect(predictLicence(nodes, { ...running, maxNodes: 1 }, now)).toMatchObject({
      findings: [{ rule: 'LICENCE-NODES', accept: 'word', assumption: 'START-01' }],
      nodes: [{ way: 'restart' }, { way: 'restart' }],
    });
  });

  test('rejects it if it allows fewer nodes than the cluster has, not counting agents', () => {
    const nodes = [node(), node({ alias: 'dn2' }), node({ alias: 'agent1', role: 'agent' })];
    const two = predictLicence(nodes, { ...running, maxNodes: 2 }, now);
    expect(rules(two)).toEqual([]);
    const one = predictLicence(nodes, { ...running, maxNodes: 1 }, now);
    expect(rules(one)).toEqual(['LICENCE-NODES']);
    expect(one.nodes.map(({ way }) => way)).toEqual(['refused', 'refused', 'refused']);
  });

  test('accepts it if the current licence already caps the node’s memory', () => {
    expect(codes({}, { memoryGb: 128 })).toEqual([]);
  });

  test('warns if it lowers the memory of a node whose setting is unknown', () => {
    expect(rules(ask({ maxMemoryPerNodeGb: 8 }), 'warning')).toEqual(['LICENCE-MEMORY']);
    expect(ask({ maxMemoryPerNodeGb: 8 }, { memoryGb: 4 }).findings).toEqual([]);
  });

  test('warns if it expires soon, expires before the current licence, or allows fewer cores than workers', () => {
    const found = ask({ expiration: '2026-01-20', maxCoresPerNode: 4 }, { workers: 8 });
    expect(rules(found)).toEqual([]);
    expect(rules(found, 'warning')).toEqual(['LICENCE-SOON', 'LICENCE-CORES', 'LICENCE-SHORTER']);
  });
});

test('licence comparison ignores unspecified terms, and commonTerms returns the most frequent terms', () => {
  const other = { ...running, client: 'Other' };
  expect(sameTerms(running, { ...running, bindCpu: null, modules: 15 })).toBe(true);
  expect(sameLicence(running, { ...running, modules: null })).toBe(true);
  expect(sameLicence(running, { ...running, modules: 15 })).toBe(false);
  expect(commonTerms([other, running, running])).toBe(running);
  expect(commonTerms([])).toBeUndefined();
});
