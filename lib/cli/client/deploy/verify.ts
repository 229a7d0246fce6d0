import { setTimeout as sleep } from 'node:timers/promises';
import type { Status } from '@/lib/api/requests/status-schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import type { Context } from '../context';
import { EXIT, Failure, failure } from '../failure';
import { reasonLines } from '../status';
import { differs, type Existing } from './compare';
import { proposePolicy } from './policies';
import type { Wanted } from './wanted';

const PATIENCE_MS = 60_000;
const POLL_MS = 500;

/** Controllers can list a removed node as stopped until they restart. */
function withoutRemoved(status: Status, spec: Existing['spec']): Status {
  const nodes = status.nodes.filter(
    ({ alias, health }) => health !== 'stopped' || spec.nodes.some((node) => node.alias === alias),
  );
  const healthy = status.healthy || (status.leader !== null && status.running === nodes.length);
  return { ...status, nodes, total: nodes.length, healthy };
}

/** Returns a status that Deck observed after the comparison, if any. It asks again only while nodes are coming up or slow to reply. */
async function freshStatus(
  { id, at, spec }: Existing,
  justStarted: boolean,
  { api }: Context,
): Promise<Status | undefined> {
  let fresh: Status | undefined;
  for (const deadline = performance.now() + PATIENCE_MS; performance.now() < deadline; await sleep(POLL_MS)) {
    const status = await api
      .get<Status>(`/clusters/${id}/status?fresh=true`)
      .catch((error: unknown): undefined => {
        if (!(error instanceof Failure && error.problem.code === 'STATUS-UNKNOWN')) throw error;
      });
    if (!status || (status.late && status.at <= at)) continue;
    fresh = withoutRemoved(status, spec);
    const settling =
      justStarted || status.nodes.some(({ health }) => health === 'starting' || health === 'unknown');
    if (fresh.healthy || !settling) break;
  }
  return fresh;
}

function notRunning(name: string, status: Status | undefined, { out }: Context): Failure {
  const down = status?.nodes.filter(({ health }) => health !== 'running') ?? [];
  const error = new AppError('DEPLOY-NOT-RUNNING', {
    en: `${name} is deployed, but Deck cannot confirm that all of it is running.`,
    zh: `${name} 已部署，但 Deck 无法确认其全部正常运行。`,
    seen:
      [
        ...down.map(({ alias, health }) => `${alias}: ${health}`),
        ...(status?.problems ?? []).map((text) => out.t(text)),
      ].join('\n') || undefined,
    remedy: {
      en: `See "${deckCommand.onCluster('status', name)}". To start what is stopped, use "${deckCommand.onCluster('start', name)}".`,
      zh: `请查看“${deckCommand.onCluster('status', name)}”。如需启动已停止的节点，请执行“${deckCommand.onCluster('start', name)}”。`,
    },
  });
  return failure(error, EXIT.problem);
}

/** Throws `Failure` unless the cluster equals the file and its nodes are running now. Returns its health. */
export async function requireMatching(
  wanted: Wanted,
  cluster: Existing,
  changed: boolean,
  context: Context,
): Promise<Omit<Status, 'nodes'>> {
  const { out } = context;
  const { name, differences, drift, unchecked } = cluster;
  if (differences.length + drift.length > 0) throw differs(wanted, cluster, context);
  const status = await freshStatus(cluster, changed, context);
  if (!status?.healthy) throw notRunning(name, status, context);
  const { nodes, ...health } = status;
  for (const { en, zh } of unchecked) out.progress({ en: `Not checked: ${en}`, zh: `未检查：${zh}` });
  for (const line of reasonLines([{ name, health }], ['critical'])) out.progress(line);
  const stale = nodes.flatMap(({ alias, restartFor }) => (restartFor ? [alias] : [])).join(', ');
  if (stale)
    out.progress({
      en: `These nodes need a restart to apply their settings: ${stale}`,
      zh: `以下节点须重启才能使配置生效：${stale}`,
    });
  return health;
}

/** Reports a deployment's success. Throws like `requireMatching`. */
export async function verify(
  wanted: Wanted,
  cluster: Existing,
  runId: string | undefined,
  context: Context,
): Promise<number> {
  const { out } = context;
  const { id, name, unchecked } = cluster;
  const changed = runId !== undefined;
  const health = await requireMatching(wanted, cluster, changed, context);
  const count = `${health.running}/${health.total}`;
  out.line(
    changed
      ? { en: `${name} is deployed. Running nodes: ${count}.`, zh: `${name} 已部署。运行中节点：${count}。` }
      : {
          en: `${name} is already deployed, and nothing was changed. Running nodes: ${count}.`,
          zh: `${name} 此前已部署，未做任何变更。运行中节点：${count}。`,
        },
  );
  if (changed) await proposePolicy(cluster, context);
  out.result({ cluster: { id, name, health }, changed, runId, unchecked });
  return EXIT.ok;
}
