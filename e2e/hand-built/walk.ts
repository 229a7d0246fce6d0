import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { configView } from '@/lib/cluster/revisions/view';
import { setEntry } from '@/lib/core/config/edit';
import { dataPath } from '@/lib/core/env';
import { tokensOf } from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { withMoves } from '@/lib/core/topology/change-nodes-moves';
import { configure } from '@/lib/operations/configure/operation';
import { backup } from '@/lib/operations/metadata-backup/operation';
import { begin, type Operation, review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { setupView } from '@/lib/operations/scaling/view';
import { operate } from '@/lib/operations/start-stop/operation';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import { askNode } from '@/lib/testing/data';
import { sandboxVersion } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { databaseFiles } from '@/lib/testing/test-database';
import { admin, logOf } from '@/lib/testing/world';
import { fault, onHost } from '../support/hosts';
import { setUpByHand } from '../support/typing';
import { Baseline, CHANGED } from './baseline';
import { addCredential, addInventory, addPackage, type Deck, scanAndRepair, untilLoggedOut } from './deck';
import { SECRET } from './launch';
import { Remedies } from './remedies';
import type { Scene, SceneNode } from './scene';

export const NEW_VERSION = '2.00.12.2';
export const STEPS = ['configure', 'backup', 'upgrade', 'reboot', 'move'] as const;
export type Step = (typeof STEPS)[number];
/** One remedy can uncover the next blocker, but not without end. */
const MAX_REVIEWS = 4;

interface Reviewed {
  findings: Finding[];
  start(): Promise<string>;
}

/** Takes over a running cluster and puts it through the operations. After each it compares rows, processes and files with those at the start. */
export class Walk {
  /** For each operation, the rules that blocked its reviews, and then `ok` if it succeeded. */
  readonly outcomes: Record<string, string[]> = {};
  readonly baseline: Baseline;
  readonly remedies: Remedies;
  clusterId = '';
  newVersion = NEW_VERSION;

  /** The walk gives up an operation that one of the rules in `final` blocks, instead of following the remedy. */
  constructor(
    private readonly scene: Scene,
    private readonly final: string[] = [],
  ) {
    this.baseline = new Baseline(scene);
    this.remedies = new Remedies(scene, this.baseline);
  }

  /** Sets the cluster up, takes it over and takes these steps. Then Deck exits, and nothing may differ. */
  async run(deck: Deck, steps: readonly Step[]): Promise<void> {
    const { scene, baseline } = this;
    const { other } = scene;
    await setUpByHand({ ...scene, rounds: [...scene.rounds, ...(other?.install ?? [])] });
    if (other && !other.sameBinaries) await setUpByHand(other.start);
    await baseline.record();
    await this.takeOver();
    if (other?.sameBinaries) await baseline.changeBystanders(() => setUpByHand(other.start));
    for (const step of steps) {
      await this[step]();
      await this.remedies.resumePaused();
    }
    const files = await databaseFiles(process.env);
    expect(files).toContain(dataPath('deck.db'));
    for (const file of files) expect(readFileSync(file).includes(SECRET), `a secret in ${file}`).toBe(false);
    await deck.exit();
    await untilLoggedOut([...new Set(baseline.nodes.map(({ host }) => host))]);
    await baseline.expectUnchanged('after Deck has exited');
  }

  private async takeOver(): Promise<void> {
    const { scene } = this;
    const addresses = [...scene.hosts, ...(scene.spare ? [scene.spare.host] : [])];
    const all = await addInventory(await addCredential(scene.login), addresses);
    const hostIds = all.slice(0, scene.hosts.length);
    if (scene.package === 'uploaded') await addPackage(scene, sandboxVersion);
    await this.perform('take over', async () => {
      const found = await scanAndRepair(hostIds, scene.nodes[0] as SceneNode);
      const input = { hostIds, found, name: 'market', user: 'admin', password: '123456' };
      const { findings } = await reviewTakeOver(input);
      return { findings, start: () => takeOver({ ...input, accepted: tokensOf(findings) }, admin) };
    });
  }

  /** Changes one parameter in every file, which restarts every node. */
  async configure(): Promise<void> {
    const { clusterId, baseline } = this;
    const documents = (await configView(clusterId, { fresh: true })).documents
      .filter(({ kind }) => kind !== 'cluster.nodes')
      .map(({ key, kind, text, hash }) => ({
        key,
        text: setEntry(kind, text, CHANGED, '300'),
        baseHash: hash,
      }));
    const { own: before } = await baseline.processes();
    if (!(await this.attempt('configure', configure, { clusterId, documents, note: '', restart: 'rolling' })))
      return;
    const { own: now } = await baseline.processes();
    expect(Object.keys(now).filter((alias) => now[alias]?.instance === before[alias]?.instance)).toEqual([]);
    for (const { host, port } of baseline.dataNodes)
      expect(String(await askNode(host, port, `getConfig("${CHANGED}")`))).toBe('300');
  }

  async backup(): Promise<void> {
    const { clusterId } = this;
    await this.attempt('backup', backup('manual'), { clusterId, mode: 'stop', programs: false, note: '' });
  }

  /** Upgrades and rolls back. */
  async upgrade(): Promise<void> {
    const { clusterId, baseline } = this;
    const packageId = await addPackage(this.scene, this.newVersion);
    const upgraded = await this.attempt('upgrade', upgrade, { clusterId, packageId, method: 'own' }, () => {
      baseline.version = this.newVersion;
    });
    if (!upgraded) return;
    const { id: upgradeId } = await db().upgrade.findFirstOrThrow({ where: { clusterId } });
    await this.attempt('roll back', rollback, { clusterId, upgradeId }, () => {
      baseline.version = sandboxVersion;
    });
  }

  /** Reboots the first host, which has a node of every role, and starts in Deck whatever the boot has not started. */
  async reboot(): Promise<void> {
    const [host = ''] = this.scene.hosts;
    await fault(host, 'stop');
    await fault(host, 'start');
    await onHost(host, 'systemctl is-system-running --wait; true');
    this.baseline.excuse(host);
    await this.attempt('reboot', operate('start'), { clusterId: this.clusterId });
  }

  /** Moves the agent and data node of the second host to the spare host. */
  async move(): Promise<void> {
    const { clusterId, scene, baseline } = this;
    const address = scene.spare?.host ?? '';
    const moves = ({ host, role }: SceneNode): boolean => host === scene.hosts[1] && role !== 'controller';
    const aliases = scene.nodes.filter(moves).map(({ alias }) => alias);
    const { spec } = await setupView(clusterId);
    const to = { aliases, hosts: [{ name: 'spare', address }] };
    const change = withMoves(spec, { hosts: [], add: [], remove: [] }, to);
    const input = { ...change, clusterId, start: true, restart: 'later' as const, note: '' };
    await this.attempt('move', nodes, input, () => {
      baseline.nodes = scene.nodes.map((node) => (moves(node) ? { ...node, host: address } : node));
      this.remedies.keepPaused(scene.hosts[1] ?? '');
    });
  }

  attempt<I extends { clusterId: string }, F, S>(
    name: string,
    operation: Operation<I, F, S>,
    input: I,
    succeeded?: () => void,
  ): Promise<boolean> {
    const reviewed = async (): Promise<Reviewed> => {
      const { findings, word } = await review(operation, input);
      return {
        findings,
        start: () => begin(operation, input, { accepted: tokensOf(findings), word }, admin),
      };
    };
    return this.perform(name, reviewed, succeeded);
  }

  /** A review that blocks must stop nothing, and its remedies must clear the way. Then the operation must succeed, and nothing may differ. */
  private async perform(
    name: string,
    reviewed: () => Promise<Reviewed>,
    succeeded?: () => void,
  ): Promise<boolean> {
    const outcome: string[] = [];
    this.outcomes[name] = outcome;
    for (let reviews = 1; ; reviews++) {
      const { findings, start } = await reviewed();
      const blockers = findings.filter(forbids);
      if (blockers.length === 0) {
        const run = await ended(await start());
        const log = (await logOf(run.id)).slice(-1500);
        expect(run.status, `${name}: ${JSON.stringify(run.error)}\n${log}`).toBe('succeeded');
        this.clusterId = run.clusterId;
        succeeded?.();
        await this.baseline.expectUnchanged(name);
        outcome.push('ok');
        return true;
      }
      outcome.push(...new Set(blockers.map(({ rule }) => rule)));
      await this.expectRejected(name, blockers, start);
      if (blockers.some(({ rule }) => this.final.includes(rule))) return false;
      expect(reviews, `${name}: still blocked by ${JSON.stringify(blockers)}`).toBeLessThan(MAX_REVIEWS);
      await this.remedies.follow(this.clusterId, blockers);
    }
  }

  private async expectRejected(name: string, blockers: Finding[], start: Reviewed['start']): Promise<void> {
    const before = await this.baseline.processes();
    await expect(start(), name).rejects.toMatchObject({ code: blockers[0]?.rule });
    expect(
      blockers.filter(({ remedy }) => !remedy),
      `${name}: blockers without a remedy`,
    ).toEqual([]);
    expect(await this.baseline.processes(), name).toEqual(before);
  }
}
