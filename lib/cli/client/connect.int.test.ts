// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { ClusterSpec, NodeSetting } from '@/lib/core/topology/spec';
import { resultOfRun } from '@/lib/page-data/run-result';
import { db } from '@/lib/platform/db/client';
import { declarations } from '@/lib/registry/kinds';
import { registerDeclaration } from '@/lib/runs/declaration';
import { json } from '@/lib/runs/store';
import { withClient } from '@/lib/testing/client-context';
import { withDatabase } from '@/lib/testing/runs/with-database';
import type { Flags } from '../usage';
import { connect } from './connect';
import { followRun } from './follow';

withDatabase();
for (const declaration of declarations) registerDeclaration(declaration);
const client = withClient();
const clusterId = 'prod';
const hosts = [0, 1, 2].map((at) => ({ name: `P${at + 1}`, address: `10.0.0.8${at}` }));
const base = defaultHaSpec(hosts);
const title = { en: 'Change', zh: '变更' };

beforeAll(async () => {
  const data = { id: clusterId, name: 'prod', spec: json(base), createdBy: 'anna', deployedAt: new Date() };
  await db().cluster.create({ data });
});

async function printed(flags: Flags): Promise<string> {
  const context = client(flags, 'viewer');
  expect(await connect('prod', context)).toBe(0);
  return context.stdout.join('\n');
}

test('a viewer gets the current addresses, or only one program', async () => {
  expect(await printed({})).toMatch(/^datanode1 +datanode +10\.0\.0\.80:8802 /m);
  expect(await printed({})).not.toMatch(/controller|agent/);
  const nodes = base.nodes.map((node) => (node.alias === 'datanode1' ? { ...node, port: 9000 } : node));
  await db().cluster.update({ where: { id: clusterId }, data: { spec: json({ ...base, nodes }) } });
  expect(await printed({ code: 'python' })).toMatch(/^# pip .*"10\.0\.0\.80", 9000,.*close\(\)$/s);
  await expect(printed({ code: 'go' })).rejects.toThrow('--code must be one of: python, java');
});

async function succeeded(more: object = {}): Promise<string> {
  const plan = json({ version: 1, kind: 'configure', title, stages: [], ...more });
  const data = { clusterId, kind: 'configure', status: 'succeeded', plan, requestedBy: 'anna' };
  return (await db().run.create({ data })).id;
}

/** Returns whether the result of a run links to the addresses, on which the console and the command must agree. */
async function links(id: string): Promise<boolean> {
  const result = await resultOfRun({ id, clusterId, kind: 'configure', status: 'succeeded' });
  const context = client();
  await followRun(id, context);
  const isPrinted = context.stdout.join('\n').includes('deck connect prod');
  expect(result?.addressesChanged ?? false).toBe(isPrinted);
  return isPrinted;
}

async function changed(before: ClusterSpec, after: ClusterSpec): Promise<string> {
  const id = await succeeded();
  for (const spec of [before, after])
    await db().configRevision.create({
      data: {
        clusterId,
        number: (await db().configRevision.count()) + 1,
        runId: spec === after ? id : null,
        kind: 'change',
        status: 'applied',
        author: 'anna',
        documents: json(documentsOfSpec(spec)),
        changes: [],
        restart: [],
      },
    });
  return id;
}

const withLine = (line: NodeSetting): ClusterSpec => ({
  ...base,
  nodeSettings: [...base.nodeSettings, line],
});
const withPort = (alias: string): ClusterSpec => ({
  ...base,
  nodes: base.nodes.map((node) => (node.alias === alias ? { ...node, port: 9000 } : node)),
});

test.each<[string, ClusterSpec, boolean]>([
  ['a data node’s port', withPort('datanode2'), true],
  ['a controller’s port', withPort('controller2'), false],
  ['a removed node', { ...base, nodes: base.nodes.filter(({ alias }) => alias !== 'computenode3') }, true],
  ['a host’s address', defaultHaSpec(hosts.with(2, { name: 'P3', address: '10.0.0.9' })), true],
  ['a public name', withLine({ qualifier: 'datanode3', name: 'publicName', value: 'a.example' }), true],
  ['a host’s public name', { ...base, hosts: hosts.map((h) => ({ ...h, publicName: 'a.example' })) }, true],
  ['HTTPS for the agents', { ...base, agentSettings: { ...base.agentSettings, enableHTTPS: 'true' } }, true],
  ['another parameter', withLine({ name: 'maxPubConnections', value: '9' }), false],
])('a run links to the addresses only if it changed them: %s', async (_, after, expected) => {
  expect(await links(await changed(base, after))).toBe(expected);
});

test('so do a complete deployment and the restore of a server move', async () => {
  expect(await links(await succeeded({ complete: true }))).toBe(true);
  const restoreRunId = await succeeded();
  expect(await links(restoreRunId)).toBe(false);
  await db().serverMove.create({ data: { clusterId, targetId: clusterId, policyId: 'p', restoreRunId } });
  expect(await links(restoreRunId)).toBe(true);
});
