import pMap, { pMapSkip } from 'p-map';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { openUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { misnamed, recordReported, reportedFor } from '@/lib/cluster/records/reported-versions';
import { closeAfter } from '@/lib/core/async/closing';
import { AppError } from '@/lib/core/errors/errors';
import { callAndReply } from '@/lib/core/findings/cannot-tell';
import { below, sameVersion } from '@/lib/core/lint/version';
import { type ServerVersion, version } from '@/lib/protocols/dolphindb/nodes';
import { retryTimedOut } from '@/lib/protocols/dolphindb/retry';
import type { ActionContext } from '@/lib/runs/action';
import type { VerifyArgs } from '../args';
import { runsInstalled } from '../process/runs-installed';
import { openNode } from './open-node';

const ASK_MS = 5000;

/** Returns what a node says about its version. Throws connection errors. */
export async function askVersion(node: NodeArgs, timeoutMs = ASK_MS): Promise<ServerVersion> {
  const session = await openNode(node, timeoutMs, { willAsk: true });
  return closeAfter(session, () => version(session, { timeoutMs }));
}

/** Returns a node's version number. Throws connection errors. */
export const versionOf = async (node: NodeArgs, timeoutMs = ASK_MS): Promise<string> =>
  (await askVersion(node, timeoutMs)).number;

/** True if a server that reports `found` runs the package with this version in its name. */
export const runsPackage = async (clusterId: string, named: string, found: string): Promise<boolean> =>
  sameVersion(found, named) || sameVersion(found, await reportedFor(clusterId, named));

/** True if `found` has moved away from the version that the open upgrade, or its rollback, replaces. */
async function hasMovedOn(clusterId: string, named: string, found: string): Promise<boolean> {
  const upgrade = await openUpgradeOf(clusterId);
  if (!upgrade) return false;
  return named === upgrade.toVersion
    ? below(await reportedFor(clusterId, upgrade.fromVersion), found)
    : below(found, await reportedFor(clusterId, upgrade.toVersion));
}

type Found = ServerVersion & { node: NodeArgs };

/**
 * Checks that the nodes run the package with this version in its name, and returns the version that they report. If they
 * all report another one, it is recorded with a warning, unless it is the version that was to be replaced. `isNew` is
 * for a deployment. Throws VERIFY-VERSION.
 */
export async function requireVersion(
  ctx: ActionContext,
  { controllers, nodes, version: named }: Pick<VerifyArgs, 'controllers' | 'nodes' | 'version'>,
  { isNew = false } = {},
): Promise<string> {
  const { clusterId } = ctx;
  const found: Found[] = await Promise.all(
    [...controllers, ...nodes].map(async (node) => ({
      node,
      ...(await retryTimedOut(() => askVersion(node))),
    })),
  );
  const told = found.filter(({ untold }) => !untold);
  const reported = told[0]?.number ?? named;
  const agree = told.every(({ number }) => sameVersion(number, reported));
  const isSound = async ({ node, number, untold }: Found): Promise<boolean> => {
    if (await runsPackage(clusterId, named, number)) return !untold || runsInstalled(ctx, node);
    if (untold || !agree) return false;
    return (isNew || (await hasMovedOn(clusterId, named, number))) && runsInstalled(ctx, node);
  };
  const odd = await pMap(found, async (each) => ((await isSound(each)) ? pMapSkip : each), {
    concurrency: 16,
  });
  if (odd.length > 0 || !agree) throw otherVersion(named, odd.length > 0 ? odd : told);
  const untold = found.find((each) => each.untold)?.untold;
  if (untold)
    ctx.log(
      {
        en: `Deck cannot read the server’s version, so it checked the executables on the hosts instead. ${callAndReply(untold)}`,
        zh: `Deck 无法读取服务器的版本，已改为核对主机上的可执行文件。${callAndReply(untold)}`,
      },
      'err',
    );
  if (reported !== named) {
    await recordReported(clusterId, named, reported);
    ctx.log(misnamed(named, reported), 'err');
  }
  return reported;
}

function otherVersion(wanted: string, odd: Found[]): AppError {
  const lineOf = ({ node, number, untold }: Found): string =>
    `${node.alias}: ${untold ? `${callAndReply(untold)}; installed: ${number}` : number}`;
  return new AppError('VERIFY-VERSION', {
    en: `Not every node runs version ${wanted}.`,
    zh: `并非所有节点都运行 ${wanted} 版本。`,
    seen: odd.map(lineOf).join('\n'),
    remedy: {
      en: 'If this happened during a deployment, stop the node that runs the old version, then deploy again. If it happened during an upgrade, continue the upgrade on the Maintenance → Upgrade page.',
      zh: '若是在部署集群，请停止仍在运行旧版本的节点后重新部署。若是在升级，请在“运维 → 升级”页继续升级。',
      targets: ['page upgrade'],
    },
  });
}
