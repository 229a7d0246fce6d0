// Checks every node's version again before an upgrade is finalized, because days may have passed since its verification.
import 'server-only';
import pMap from 'p-map';
import { runsRecorded } from '@/lib/cluster/installations/process/runs-recorded';
import { askVersion, runsPackage } from '@/lib/cluster/installations/sessions/version';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { toAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { ClusterState } from '@/lib/state/types';
import { names } from '@/lib/state/wording';
import type { InstallationFacts } from './facts';
import { gatherInstallations } from './gather-hosts';

const NODES_AT_ONCE = 8;

/** A node that is not known to be on the new version. `installed`: it would get another one at its next start. */
export interface VersionDoubt {
  alias: string;
  kind: 'running' | 'installed' | 'unknown';
  seen: string;
}

type Doubt = Omit<VersionDoubt, 'alias'> | undefined;

function doubtOnHost(
  { host, dir, error, recorded, binarySha256 }: InstallationFacts,
  version: string,
): Doubt {
  if (error) return { kind: 'unknown', seen: error.text.en };
  const isNew = recorded?.version === version && binarySha256 === recorded.binarySha256;
  return isNew ? undefined : { kind: 'installed', seen: `${host}:${dir}` };
}

async function doubtOn(clusterId: string, node: NodeArgs, onHost: Doubt, version: string): Promise<Doubt> {
  const reported = await askVersion(node).catch(() => undefined);
  if (reported && !reported.untold) {
    if (!(await runsPackage(clusterId, version, reported.number)))
      return { kind: 'running', seen: reported.number };
    return onHost?.kind === 'installed' ? onHost : undefined;
  }
  if (onHost) return onHost;
  return runsRecorded(node).then(
    (isNew): Doubt => (isNew === false ? { kind: 'running', seen: 'another executable' } : undefined),
    (error: unknown): Doubt => ({ kind: 'unknown', seen: toAppError(error).text.en }),
  );
}

/** Asks each node, and its host where the node cannot tell. Hosts that are declared lost are left out. */
export async function versionDoubts(
  { id, installations }: ResolvedCluster,
  { hosts }: ClusterState,
  version: string,
): Promise<VersionDoubt[]> {
  const kept = installations.filter(
    (at) => !hosts.some((host) => host.id === at.hostId && host.declaredLost),
  );
  const facts = await gatherInstallations(kept);
  const all = kept.flatMap((at, index) => nodesIn(at).map((node) => ({ node, at: facts[index] })));
  const found = await pMap(
    all,
    async ({ node, at }) => {
      const doubt = await doubtOn(id, node, at && doubtOnHost(at, version), version);
      return doubt ? [{ alias: node.alias, ...doubt }] : [];
    },
    { concurrency: NODES_AT_ONCE },
  );
  return found.flat();
}

/** They are hazards and not blockers, because a cluster with a lost host cannot be rolled back either. */
export function versionFindings(doubts: VersionDoubt[], version: string): Finding[] {
  const about = (kind: VersionDoubt['kind']) => {
    const own = doubts.filter((each) => each.kind === kind);
    const covers = own.map(({ alias }) => alias);
    const seen = own.map(({ alias, seen }) => `${alias}: ${seen}`).join('\n');
    return { who: names(covers), evidence: { covers, seen } };
  };
  const running = about('running');
  const installed = about('installed');
  const unknown = about('unknown');
  const found = [
    running.evidence.seen &&
      finding.error('FINALIZE-OTHER-VERSION', {
        en: `${running.who.en} ${running.who.is} not running version ${version}.`,
        zh: `${running.who.zh} 运行的不是 ${version} 版本。`,
        ...running.evidence,
        accept: 'word',
        remedy: {
          en: `Restart ${running.who.it}, then finalize the upgrade.`,
          zh: '请先重启这些节点，再确认完成升级。',
          targets: ['operation restart'],
        },
      }),
    installed.evidence.seen &&
      finding.error('FINALIZE-OTHER-BINARY', {
        en: `The executable of ${installed.who.en} is no longer that of version ${version}.`,
        zh: `${installed.who.zh} 的可执行文件已不是 ${version} 版本。`,
        ...installed.evidence,
        accept: 'word',
        remedy: {
          en: 'Roll back the upgrade, then upgrade again.',
          zh: '请先回退，再重新升级。',
          targets: ['operation upgrade-rollback'],
        },
      }),
    unknown.evidence.seen &&
      finding.warning('FINALIZE-UNCHECKED', {
        en: `Deck cannot tell whether ${unknown.who.en} ${unknown.who.is} on version ${version}.`,
        zh: `无法确认 ${unknown.who.zh} 是否为 ${version} 版本。`,
        ...unknown.evidence,
        accept: 'read',
        remedy: {
          en: 'Restore Deck’s connection to the host, then finalize the upgrade.',
          zh: '请先恢复 Deck 与该主机的连接，再确认完成升级。',
          targets: ['page hosts'],
        },
      }),
  ];
  return found.flatMap((each) => each || []);
}
