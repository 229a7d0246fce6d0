import { expect, test } from 'vitest';
import {
  type Access,
  accessFrom,
  narrowAccess,
  requireOn,
  requireOnDeck,
  roleOn,
  visibleClusters,
} from './access';

const limited: Access = { clusters: { a: 'operator', b: 'viewer' } };
const wide: Access = { deck: 'viewer', clusters: { a: 'administrator' } };

test('the higher of the Deck-wide role and the cluster’s role applies', () => {
  expect([roleOn(wide, 'a'), roleOn(wide, 'b'), roleOn(wide)]).toEqual(['administrator', 'viewer', 'viewer']);
  expect(roleOn({ deck: 'operator', clusters: { a: 'viewer' } }, 'a')).toBe('operator');
  for (const other of ['c', '', 'constructor', '__proto__', null])
    expect(roleOn(limited, other)).toBeUndefined();
});

test('a hidden cluster is not found, and a role that is too low is forbidden', () => {
  expect(requireOn(limited, 'operator', 'a')).toBe('operator');
  expect(() => requireOn(limited, 'operator', 'b')).toThrow('AUTH-FORBIDDEN');
  expect(() => requireOn(limited, 'viewer', 'c')).toThrow('NOT-FOUND');
  expect(() => requireOn(limited, 'viewer', null)).toThrow('NOT-FOUND');
});

test('lists are filtered unless the role is Deck-wide', () => {
  expect(visibleClusters(limited)).toEqual({ in: ['a', 'b'] });
  expect(visibleClusters(wide)).toBeUndefined();
  expect(visibleClusters(wide, 'operator')).toEqual({ in: ['a'] });
  expect(visibleClusters({ clusters: {} })).toEqual({ in: [] });
});

test('a token never has more permissions than its owner', () => {
  expect(narrowAccess(limited, { role: 'administrator' })).toEqual(limited);
  expect(narrowAccess(limited, { role: 'viewer', clusterIds: ['a', 'c'] })).toEqual({
    clusters: { a: 'viewer' },
  });
  expect(narrowAccess(wide, { role: 'operator' })).toEqual({ deck: 'viewer', clusters: { a: 'operator' } });
  expect(narrowAccess(wide, { role: 'operator', clusterIds: ['b'] })).toEqual({ clusters: { b: 'viewer' } });
  expect(narrowAccess(wide, { role: 'operator', clusterIds: [] })).toEqual({ clusters: {} });
});

test('several groups combine to the highest role, and unknown roles grant nothing', () => {
  const grants = [
    { role: 'none' },
    { role: 'operator', clusterId: 'a' },
    { role: 'viewer', clusterId: 'a' },
    { role: 'root', clusterId: 'b' },
  ];
  expect(accessFrom(grants)).toEqual({ clusters: { a: 'operator' } });
});

test('a role on a cluster never stands in for the Deck-wide role', () => {
  expect(requireOnDeck(wide, 'viewer')).toBe('viewer');
  expect(() => requireOnDeck(wide, 'operator')).toThrow('AUTH-FORBIDDEN');
  expect(() => requireOnDeck(limited, 'viewer')).toThrow('AUTH-FORBIDDEN');
});
