import { expect, test } from 'vitest';
import { isHazard } from '@/lib/core/findings/finding';
import { nodeOf } from '@/lib/testing/operations/known';
import { placeFindings } from './places';

test.each([
  ['/tmp/meta', ['DISK-TEMPORARY']],
  ['/var/tmp/v', ['DISK-TEMPORARY']],
  ['/tmpdisk/v', []],
  ['/data/tmp/v', []],
])('a destination that leads to %s has the hazards %j', (real, hazards) => {
  const present = { path: '/data/v', real: '/data/v', device: '1', type: 'xfs' };
  const to = { ...present, path: '/new', real };
  const found = placeFindings({ node: nodeOf('dn1', 'datanode') }, present, to, []);
  expect(found.filter(isHazard).map(({ rule }) => rule)).toEqual(hazards);
});
