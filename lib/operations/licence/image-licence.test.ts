import { expect, test } from 'vitest';
import { inContainers, oneByOneFindings } from './image-licence';
import type { LicencePrediction } from './predict';
import type { ClusterLicences } from './view';

const location = (hostId: string) => ({ hostId, address: hostId, dir: '/opt/dolphindb' });
const missing = { code: 'LICENCE-MISSING', text: { en: 'none', zh: '无' } };
const seen = {
  hosts: [
    { ...location('h1'), kept: [], error: missing },
    { ...location('h2'), kept: [] },
  ],
  nodes: ['h1', 'h2'].map((host) => ({ ...location(host), alias: `dn-${host}`, role: 'datanode', port: 1 })),
} as unknown as ClusterLicences;
const online: LicencePrediction = {
  findings: [],
  nodes: seen.nodes.map(({ alias }) => ({ alias, way: 'online', reasons: [] })),
};

test('nodes that use their image’s licence need a full cluster restart to switch to a licence file', () => {
  const prediction = inContainers(online, seen);
  expect(prediction.nodes.map(({ way }) => way)).toEqual(['restart', 'online']);
  expect(oneByOneFindings(prediction, seen)).toMatchObject([{ rule: 'LICENCE-IMAGE', alias: 'dn-h1' }]);
  expect(oneByOneFindings(online, seen)).toEqual([]);
});
