import { beforeAll, expect, test } from 'vitest';
import { severalServers } from '@/e2e/support/by-hand';
import { removeByHand, setUpByHand } from '@/e2e/support/typing';
import { tokenOf } from '@/lib/core/findings/consent';
import type { Finding } from '@/lib/core/findings/finding';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { suggestNode } from '@/lib/core/topology/change-nodes-defaults';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { rebuilt } from '@/lib/core/topology/migrations';
import { operate } from '@/lib/operations/start-stop/operation';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { db } from '@/lib/platform/db/client';
import { askNode } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { fault, onHost } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, giveProgram, withNodesWorld } from '@/lib/testing/world';
import { dryRun, review } from '../operation';
import { finalizeMoves } from './finalize';
import { nodes } from './operation';
import { setupView } from './view';

const [first = '', second = '', third = ''] = addresses;
const made = severalServers([first, second]);
const nothing: NodeChange = { hosts: [], add: [], remove: [] };
let id: string;

const ask = (host: string, script: string, port = 8961) => askNode(host, port, script);

const asked = (nodeChange: Partial<NodeChange>) => ({
  clusterId: id,
  ...nothing,
  ...nodeChange,
  start: true,
  restart: 'later' as const,
  note: '',
});
const rulesOf = ({ findings }: { findings: Finding[] }) =>
  findings.flatMap(({ rule, severity }) => (severity === 'error' ? [rule] : []));

async function turn(how: 'start' | 'stop', alias: string): Promise<void> {
  const run = await beginAccepting(operate(how), { clusterId: id, aliases: [alias] }, admin);
  expect((await ended(run)).error).toBeUndefined();
  await expect.poll(async () => (await setupView(id)).online?.includes(alias)).toBe(how === 'start');
}

async function change(nodeChange: Partial<NodeChange>): Promise<void> {
  expect((await ended(await beginAccepting(nodes, asked(nodeChange), admin))).error).toBeUndefined();
}

withNodesWorld(async () => {
  await fault(2, 'mend');
  await removeByHand(addresses, [made]);
});
beforeAll(async () => {
  await removeByHand(addresses, [made]);
  await setUpByHand(made);
  const hostIds = [first, second].map((address) => `host-${address}`);
  const [found] = (await discoverClusters(hostIds)).clusters;
  const input = { hostIds, found: found?.id ?? '', name: 'by-hand', user: 'admin', password: '123456' };
  const accepted = (await reviewTakeOver(input)).findings.map(tokenOf);
  const run = await ended(await takeOver({ ...input, accepted }, admin));
  expect(run.error).toBeUndefined();
  id = run.clusterId;
  // The sandbox cannot reach DolphinDB's downloads.
  await db().package.deleteMany();
  await db().licence.deleteMany();
  await giveProgram(id);
});

test('a manually installed cluster can add a node, move nodes to a new server and restart without losing rows', async () => {
  const table = 't = table(1..8 as id, double(1..8) as v); pt = createPartitionedTable(db, t, "pt", "id")';
  await ask(second, `db = database("dfs://kept", VALUE, 1..8); ${table}; pt.append!(t)`);
  const { spec } = await setupView(id);
  await change({ ...nothing, add: [suggestNode(spec, 'computenode', second)] });
  const { spec: larger } = await setupView(id);
  const aliases = larger.nodes.flatMap(({ host, alias }) => (host === second ? [alias] : []));
  await change(withMoves(larger, nothing, { aliases, hosts: [{ name: 'P3', address: third }] }));
  expect(
    (await ended(await beginAccepting(operate('restart'), { clusterId: id }, admin))).error,
  ).toBeUndefined();
  expect(await ask(third, 'exec sum(v) from loadTable("dfs://kept", "pt")')).toBe(36);
  expect((await setupView(id)).spec.hosts.map(({ address }) => address)).toEqual([first, third]);
});

test('old copies are not deleted while the moved node is down, or if their directory belongs to another cluster', async () => {
  await turn('stop', 'P2-NODE1');
  expect(rulesOf(await review(finalizeMoves, { clusterId: id }))).toEqual(['SETUP-OFFLINE']);
  await turn('start', 'P2-NODE1');
  await onHost(1, `sed -i s/${id}/another/ /DolphinDB/.deck.json`);
  expect((await ended(await beginAccepting(finalizeMoves, { clusterId: id }, admin))).error).toBeUndefined();
  expect(await onHost(1, 'ls /DolphinDB/server/data')).toContain('P2-NODE1.deck-moved');
});

test('a data node with the only replicas is removed in one run, but only while it is online to transfer them', async () => {
  await change({ add: [{ alias: 'heir', role: 'datanode', host: third, port: 8970 }] });
  const nodeChange = { remove: ['P2-NODE1'] };
  await turn('stop', 'P2-NODE1');
  expect(rulesOf(await review(nodes, asked(nodeChange)))).toEqual(['SETUP-LAST-REPLICA']);
  await turn('start', 'P2-NODE1');
  const { steps } = (await dryRun(nodes, asked(nodeChange))).dryRun;
  expect(steps.filter(({ state }) => state === 'refused')).toEqual([]);
  await change(nodeChange);
  expect(await onHost(2, 'pgrep -fc "[P]2-NODE1" || true')).toBe('0');
  expect(await ask(third, 'exec sum(v) from loadTable("dfs://kept", "pt")', 8970)).toBe(36);
});

test('a dead server that held the last replicas can be removed once the user accepts the data loss', async () => {
  await fault(2, 'kill');
  await expect.poll(async () => (await setupView(id)).online).toEqual(['master']);
  const { spec } = await setupView(id);
  const nodeChange = rebuilt(spec, third, { name: 'P4', address: second });
  await onHost(1, 'rm -rf /DolphinDB');
  const { findings } = await review(nodes, asked(nodeChange));
  expect(findings).toContainEqual(expect.objectContaining({ rule: 'SETUP-DATA-LOST', accept: 'answer' }));
  await change(nodeChange);
  expect((await setupView(id)).spec.hosts.map(({ address }) => address)).toEqual([first, second]);
});
