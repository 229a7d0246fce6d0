// @needs hosts=0
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import * as images from '@/lib/cluster/installations/image';
import * as certificates from '@/lib/cluster/records/certificates';
import * as status from '@/lib/cluster/rollout/status-snapshot';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import * as accepted from '@/lib/runs/accepted';
import * as observations from '@/lib/runs/observations';
import * as registry from '@/lib/runs/registry';
import * as families from '@/lib/safety/used-features/families';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { planOf } from '@/lib/testing/runs/plans';
import * as containers from './containers/next-container';
import { fetchImages } from './containers/prepare';
import { containerFindings } from './containers/review';
import { accessFindings } from './file-findings';
import { goneSinceStart } from './gone-since-start';
import { licenceServerFindings } from './licence-server';
import { newCertificateFindings } from './new-certificates';
import * as hosts from './observe';
import { peerDataFindings } from './peer-data';
import * as samples from './replica-sample';
import { ownerFindings } from './user-findings';

afterEach(() => void vi.restoreAllMocks());

const node = nodeOf('d1', 'datanode');
const agent = { ...nodeOf('a1', 'agent'), project: '/opt/compose' };
const brief = (findings: Finding[]): string =>
  findings.map(({ rule, severity, accept = 'forbids' }) => `${rule} ${severity} ${accept}`).join();

test.each([
  [[], ''],
  [[{ fault: 'no-user', subject: 'User=ddb' }], 'START-ACCESS error word'],
  [[{ fault: 'no-unit', subject: 'Requires=data.mount' }], 'START-ACCESS error word'],
])('a start through a systemd unit with the faults %j meets "%s"', (faults, expected) => {
  expect(brief(accessFindings({ node, faults, record: {}, next: { user: 'ddb' } }))).toBe(expected);
});

test.each([
  ['root', ''],
  ['ddb', 'START-ACCESS error word'],
])('a start as %s with files that another user has left meets "%s"', (user, expected) => {
  const faults = [{ fault: 'foreign', subject: '/data/v/CHUNKS' }];
  expect(brief(ownerFindings({ node, faults, otherUser: 'anna', next: { user } }))).toBe(expected);
});

test.each([
  ['the trusted certificate', {}, ''],
  ['another certificate', { certificate: { fingerprint256: 'BB' } }, 'START-NEW-CERTIFICATE warning read'],
  ['no certificate', { faults: [{ fault: 'no-certificate' }] }, 'START-NEW-CERTIFICATE warning read'],
])('a start with %s asks only if Deck would have to trust a new one', async (_, change, expected) => {
  vi.spyOn(certificates, 'listCertificates').mockResolvedValue([
    { alias: 'd1', trusted: { fingerprint: 'AA' } },
  ]);
  vi.spyOn(accepted, 'acceptedFor').mockResolvedValue([]);
  const start = { node, keys: '/keys', faults: [], certificate: { fingerprint256: 'AA' }, ...change };
  expect(brief(await newCertificateFindings(localContext(), [start]))).toBe(expected);
});

test.each([
  ['listens', ''],
  ['refuses connections', 'START-LICENCE-SERVER error word'],
])('a start whose licence server %s meets "%s"', async (state, expected) => {
  const server = createServer((socket) => socket.on('error', () => {}).resume());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  // A client's own port refuses connections, and no other process can take it meanwhile.
  const client = connect({ host: '127.0.0.1', port: server.address().port, localAddress: '127.0.0.1' });
  onTestFinished(() => {
    client.destroy();
    server.close();
  });
  await once(client, 'connect');
  const port = state === 'listens' ? client.remotePort : client.localPort;
  const sources = { ctx: localContext(), cluster: { spec: { nodes: [] } } };
  const settings = { licenseServerSite: `127.0.0.1:${port}` };
  expect(brief(await licenceServerFindings(sources, { node, settings }))).toBe(expected);
});

const contents = { id: '7 1700000000.5', files: ['prices/1'] };

test.each([
  ['is the same', contents, ''],
  ['has gone', undefined, 'DATA-VOLUME-GONE error word'],
  ['is another directory', { id: '8 1700000900.5', files: [] }, 'DATA-VOLUME-GONE error word'],
])('a volume that %s after the start is judged by its identity', async (_, now, expected) => {
  const directories = [{ parameter: 'volumes', path: '/data/v', contents }];
  vi.spyOn(hosts, 'observe').mockResolvedValue({ record: { directories }, list: () => now });
  vi.spyOn(observations, 'observation').mockResolvedValue({});
  const sources = { ctx: localContext(), processOf: async () => ({ pid: 1 }) };
  expect(brief(await goneSinceStart(sources, [node]))).toBe(expected);
});

test.each([
  ['removes a node', 'no', { remove: ['d2'] }, undefined, ''],
  ['removes a node', 'a', { remove: ['d2'] }, 1, 'SETUP-COLD-PEER-DATA error forbids'],
  ['moves a node', 'a', { remove: ['d2'], add: [{ alias: 'd2' }] }, 1, 'OPERATE-PEER-DATA error word'],
])('a plan that %s while a peer has lost %s cold volume', async (_, _count, wish, lostAt, expected) => {
  const nodes = [node, nodeOf('d2', 'datanode')];
  vi.spyOn(status, 'seenOrAsked').mockResolvedValue({
    nodes: nodes.map(({ alias }) => ({ alias, online: true })),
  });
  vi.spyOn(hosts, 'observe').mockRejectedValue(new AppError('SSH-UNREACHABLE', { en: 'silent', zh: '' }));
  vi.spyOn(samples, 'sampleReplicas').mockResolvedValue({ lost: [], unseen: new Map() });
  vi.spyOn(families, 'nodeChangeOf').mockReturnValue({ wish });
  vi.spyOn(registry, 'effectsOf').mockReturnValue({ stops: ['d2'] });
  const directories = [{ parameter: 'coldVolumes', path: '/cold', lostAt }];
  const sources = { ctx: localContext(), cluster: { installations: [] }, recordOf: () => ({ directories }) };
  expect(brief(await peerDataFindings({ sources, nodes }, [[{ key: 'stop' }]]))).toBe(expected);
});

test.each([
  [undefined, ''],
  ['old-agent-1', 'CONTAINER-FOREIGN error forbids'],
])('a running node whose foreign container is %s meets "%s"', async (foreign, expected) => {
  const container = { node: agent, foreign, running: ['a1'], inside: [], written: [] };
  vi.spyOn(containers, 'nextContainer').mockResolvedValue(container);
  const subject = { node: agent, purpose: 'start', changes: [] };
  expect(brief(await containerFindings({ plan: planOf() }, subject))).toBe(expected);
});

test.each([
  [undefined, 'done'],
  ['manifest unknown', 'CONTAINER-COMPOSE'],
])('if the error of a pull is %s, the preparation of a start ends with %s', async (failure, code) => {
  vi.spyOn(containers, 'nextContainer').mockResolvedValue({ node: agent, next: { image: 'dolphindb:v2' } });
  vi.spyOn(images, 'pullIfMissing').mockResolvedValue(failure);
  const scene = { sources: { ctx: localContext() } };
  expect(await outcome(fetchImages(scene, [{ node: agent, purpose: 'start' }]))).toBe(code);
});
