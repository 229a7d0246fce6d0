// Deck as a script sees it: the API's handlers, with the server's background jobs behind them.
import { setTimeout as sleep } from 'node:timers/promises';
import { startAlerts } from '@/lib/alerts/boot';
import { handleApi } from '@/lib/api/handle';
import type { Review } from '@/lib/api/requests/operation-schemas';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { dataRecords } from '@/lib/cluster/records/node-data';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { startHealthChecks } from '@/lib/health/boot';
import { runProbe } from '@/lib/health/probes/rounds';
import { keepHostConnections } from '@/lib/inventory/hosts/connections';
import { statusHub } from '@/lib/monitoring/status/hub';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { startReplicaJob } from '@/lib/operations/replicas/health/job';
import { StatusSettings, saveStatusSettings } from '@/lib/platform/settings/status';
import type { Answers } from '@/lib/state/answers';
import type { ClusterState, OperationRequest } from '@/lib/state/types';
import { ended } from '@/lib/testing/runs/plans';
import { admin, logOf } from '@/lib/testing/world';

export type State = Answers & Pick<ClusterState, 'hosts' | 'nodes'>;

const PROBE_MS = 5000;

const logEnd = async (runId: string, lines: number): Promise<string> =>
  (await logOf(runId)).split('\n').slice(-lines).join('\n');

export class Api {
  private readonly probing = new Set<string>();

  constructor(
    readonly clusterId: string,
    private readonly token: string,
  ) {}

  /** Starts the jobs that observe the cluster. They end with the engine. */
  async startJobs(): Promise<void> {
    const { clusterId } = this;
    const clusterIds = () => [clusterId];
    setSources({ ...sources(), dataRecords });
    await saveStatusSettings(StatusSettings.parse({ idleS: 2 }), admin);
    statusHub().pollers.clear();
    keepHostConnections();
    startPortVerifier();
    await startStatus();
    await startAlerts({ clusterIds, statusOf, onStatusChange });
    startReplicaJob(() => (statusOf(clusterId)?.leader ? [clusterId] : []));
    startHealthChecks(clusterIds);
  }

  /** Runs the round of probes that would be due within a minute. Nobody waits for one that a silent host holds up. */
  async probe(): Promise<void> {
    const idle = (['readiness', 'tables'] as const).filter((name) => !this.probing.has(name));
    const rounds = idle.map((name) => {
      this.probing.add(name);
      return runProbe(name, this.clusterId, false).finally(() => this.probing.delete(name));
    });
    await Promise.race([Promise.all(rounds), sleep(PROBE_MS)]);
  }

  private async call<T>(path: string, body?: object): Promise<T> {
    const headers = { authorization: `Bearer ${this.token}` };
    const init = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) };
    const response = await handleApi(new Request(`http://deck/api/v1${path}`, init));
    if (!response.ok) throw new Error(`Deck refused ${path}: ${await response.text()}`);
    return response.json();
  }

  state = (): Promise<State> => this.call(`/clusters/${this.clusterId}/state`);

  /** Confirms all that the review asks, and returns the codes of the hazards. Throws unless the run succeeds. */
  private async run(review: string, start: string, body: object): Promise<string[]> {
    const { blocked, findings, word } = await this.call<Review>(review, body);
    if (blocked) {
      const lines = findings.map(
        ({ severity, rule, message, seen = '' }) => `${severity} ${rule}: ${message.en} ${seen}`,
      );
      throw new Error(`Deck refused ${review}:\n${lines.join('\n')}`);
    }
    const consent = { accepted: findings.map(({ key }) => key), word };
    const { runId } = await this.call<{ runId: string }>(start, { ...body, consent });
    // Shows where a run hangs before the test's own deadline removes the database.
    const timer = setInterval(async () => process.stdout.write(`${await logEnd(runId, 3)}\n`), 60_000);
    const { status, error } = await ended(runId).finally(() => clearInterval(timer));
    if (status !== 'succeeded') {
      const log = await logEnd(runId, 15);
      throw new Error(`The run is ${status}. ${error?.code}: ${error?.text.en} ${error?.seen ?? ''}\n${log}`);
    }
    return [...new Set(findings.flatMap(({ rule, accept, routine }) => (accept && !routine ? rule : [])))];
  }

  operate({ operation, input }: OperationRequest): Promise<string[]> {
    const path = `/clusters/${this.clusterId}/operations/${operation}`;
    return this.run(`${path}/review`, `${path}/start`, { input });
  }

  resume = (runId: string): Promise<string[]> =>
    this.run(`/runs/${runId}/resume/review`, `/runs/${runId}/resume`, {});

  /** The sandbox's hosts are in the inventory from the start, but count only once they are checked. */
  addHost = (address: string): Promise<unknown> => this.call(`/hosts/host-${address}/check`, {});

  checkReplicas = (): Promise<unknown> => this.call(`/clusters/${this.clusterId}/replicas/check`, {});

  cancel = (runId: string): Promise<string[]> => this.halt(runId, 'cancel');
  pause = (runId: string): Promise<string[]> => this.halt(runId, 'pause');

  private async halt(runId: string, how: string): Promise<string[]> {
    await this.call(`/runs/${runId}/${how}`, {});
    await ended(runId);
    return [];
  }
}
