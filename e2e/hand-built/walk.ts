import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { setEntry } from '@/lib/config/edit';
import { db } from '@/lib/db/client';
import { dataPath } from '@/lib/env';
import { type Finding, forbids, keyOf } from '@/lib/finding';
import { backup } from '@/lib/operations/backup/operation';
import { configure } from '@/lib/operations/configure/operation';
import { nodes } from '@/lib/operations/nodes/operation';
import { setupView } from '@/lib/operations/nodes/view';
import { begin, type Operation, review } from '@/lib/operations/operation';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { finalize } from '@/lib/operations/upgrade/finalize';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { configView } from '@/lib/revisions/view';
import { askNode } from '@/lib/testing/data';
import { sandboxVersion } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { admin, logOf } from '@/lib/testing/world';
import { withMoves } from '@/lib/topology/change-nodes-moves';
import { onHost } from '../support/hosts';
import type { Combination } from './choices';
import { type BuiltCluster, DATA_PORT, INIT_LINE, nameOf } from './cluster';
import { addInventory, addPackage, scanAndRepair } from './deck';
import { SECRET } from './launchers';
import { type ProcessFacts, processesOn } from './processes';

export const NEW_VERSION = '2.00.12.2';
const TABLE = 'loadTable("dfs://trades", "t")';
const CHANGED = 'maxConnections';

/** `ok`, or the rules that blocked the operation in its review. */
type Outcome = string;

/** Takes over a running cluster and puts it through the operations. After each it compares rows, processes and files with those at the start. */
export class Walk {
  readonly outcomes: Record<string, Outcome> = {};
  private clusterId = '';
  private first: Record<string, ProcessFacts> = {};
  private version = sandboxVersion;
  private moved = false;

  constructor(
    private readonly combination: Combination,
    private readonly cluster: BuiltCluster,
  ) {}

  async run(): Promise<void> {
    const create =
      'db = database("dfs://trades", VALUE, 1..8); t = table(1..8 as k, 1..8 as v); db.createPartitionedTable(t, "t", "k").append!(t)';
    await askNode(this.cluster.hosts[0], DATA_PORT, create);
    this.first = await this.processes();
    if (!(await this.takeOver())) return;
    const { clusterId } = this;
    await this.reconfigure();
    await this.attempt('backup', backup('manual'), { clusterId, mode: 'stop', programs: false, note: '' });
    await this.upgradeAndRollBack();
    await this.move();
    for (const name of ['deck.db', 'deck.db-wal'])
      expect(readFileSync(dataPath(name)).includes(SECRET), `a secret in ${name}`).toBe(false);
  }

  private async takeOver(): Promise<boolean> {
    const { combination, cluster } = this;
    const hostIds = (await addInventory(combination, [...cluster.hosts, cluster.spare])).slice(0, -1);
    if (combination.package === 'uploaded') await addPackage(combination, sandboxVersion);
    const found = await scanAndRepair(hostIds);
    const input = { hostIds, found, name: 'market', user: 'admin', password: '123456' };
    const { findings } = await reviewTakeOver(input);
    const start = () => takeOver({ ...input, accepted: findings.map(keyOf) }, admin);
    return this.perform('take over', findings, start, () => {});
  }

  /** Changes one parameter in every file, which restarts every node. */
  private async reconfigure(): Promise<void> {
    const { clusterId } = this;
    const documents = (await configView(clusterId, { fresh: true })).documents
      .filter(({ kind }) => kind !== 'cluster.nodes')
      .map(({ key, kind, text, hash }) => ({
        key,
        text: setEntry(kind, text, CHANGED, '300'),
        baseHash: hash,
      }));
    const before = await this.processes();
    if (!(await this.attempt('configure', configure, { clusterId, documents, note: '', restart: 'rolling' })))
      return;
    const now = await this.processes();
    expect(Object.keys(now).filter((alias) => now[alias]?.instance === before[alias]?.instance)).toEqual([]);
    expect(String(await askNode(this.cluster.hosts[1], DATA_PORT, `getConfig("${CHANGED}")`))).toBe('300');
  }

  private async upgradeAndRollBack(): Promise<void> {
    const { clusterId, combination } = this;
    const packageId = await addPackage(combination, NEW_VERSION);
    const upgraded = await this.attempt('upgrade', upgrade, { clusterId, packageId, method: 'own' }, () => {
      this.version = NEW_VERSION;
    });
    if (!upgraded) return;
    const { id: upgradeId } = await db().upgrade.findFirstOrThrow({ where: { clusterId } });
    const back = await this.attempt('roll back', rollback, { clusterId, upgradeId }, () => {
      this.version = sandboxVersion;
    });
    if (!back) await this.attempt('finalize', finalize, { clusterId, upgradeId });
  }

  private async move(): Promise<void> {
    const { spec } = await setupView(this.clusterId);
    const to = { aliases: ['agent2', 'data2'], hosts: [{ name: 'spare', address: this.cluster.spare }] };
    const change = withMoves(spec, { hosts: [], add: [], remove: [] }, to);
    const input = { ...change, clusterId: this.clusterId, start: true, restart: 'later' as const, note: '' };
    await this.attempt('move', nodes, input, () => {
      this.moved = true;
    });
  }

  private async attempt<I extends { clusterId: string }, F, S>(
    name: string,
    operation: Operation<I, F, S>,
    input: I,
    succeeded = (): void => {},
  ): Promise<boolean> {
    const { findings, word } = await review(operation, input);
    const start = () => begin(operation, input, { accepted: findings.map(keyOf), word }, admin);
    return this.perform(name, findings, start, succeeded);
  }

  /** Either the review blocks the operation with a reason and nothing stops, or the operation succeeds and nothing differs. */
  private async perform(
    name: string,
    findings: Finding[],
    start: () => Promise<string>,
    succeeded: () => void,
  ): Promise<boolean> {
    const blockers = findings.filter(forbids);
    if (blockers.length > 0) {
      this.outcomes[name] = [...new Set(blockers.map(({ rule }) => rule))].join(' ');
      const before = await this.processes();
      await expect(start(), name).rejects.toMatchObject({ code: blockers[0]?.rule });
      expect(
        blockers.filter(({ remedy }) => !remedy),
        `${name}: blockers without a remedy`,
      ).toEqual([]);
      expect(await this.processes(), name).toEqual(before);
      return false;
    }
    const run = await ended(await start());
    const log = (await logOf(run.id)).slice(-1500);
    expect(run.status, `${name}: ${JSON.stringify(run.error)}\n${log}`).toBe('succeeded');
    this.clusterId = run.clusterId;
    succeeded();
    await this.expectUnchanged(name);
    this.outcomes[name] = 'ok';
    return true;
  }

  private processes(): Promise<Record<string, ProcessFacts>> {
    const { hosts, spare } = this.cluster;
    return processesOn([...hosts, spare], (host) => (host === spare ? 2 : hosts.indexOf(host) + 1));
  }

  /**
   * Omits what the walk changes on purpose: one parameter, and the address of the moved nodes. Also omits the
   * leader's address, which an agent passes to its nodes when they start.
   */
  private comparable(all: Record<string, ProcessFacts>): object {
    const from = `${nameOf(this.combination, this.cluster.hosts[1] ?? '')}:`;
    return Object.fromEntries(
      Object.entries(all).map(([alias, { instance: _, command, ...facts }]) => [
        alias,
        {
          ...facts,
          command: command
            .replace(new RegExp(`-${CHANGED} \\d+`), '')
            .replace(/-controllerSite \S+/, '')
            .replaceAll(`${this.cluster.spare}:`, from),
        },
      ]),
    );
  }

  private async expectUnchanged(name: string): Promise<void> {
    const { hosts, spare, ownFiles, dir } = this.cluster;
    expect(this.comparable(await this.processes()), name).toEqual(this.comparable(this.first));
    for (const host of [hosts[0] ?? '', this.moved ? spare : (hosts[1] ?? '')]) {
      expect(Number(await askNode(host, DATA_PORT, `exec sum(v) from ${TABLE}`)), name).toBe(36);
      expect(await askNode(host, DATA_PORT, 'version()'), name).toContain(this.version);
      if (this.combination.plugins === 'own')
        expect(await onHost(host, `tail -n 1 ${dir}/server/dolphindb.dos`), name).toBe(INIT_LINE);
      for (const [path, text] of Object.entries(ownFiles))
        expect(await onHost(host, `cat ${path}`), name).toBe(text);
    }
  }
}
