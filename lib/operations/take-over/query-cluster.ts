import 'server-only';
import { onProvenLeader } from '@/lib/cluster/installations/sessions/leader';
import { asGuest } from '@/lib/cluster/installations/sessions/with-session';
import { controllersOf, locate, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { GroupKey } from '@/lib/cluster/revisions/documents';
import { groupTexts } from '@/lib/cluster/revisions/read-group';
import { toAppError } from '@/lib/core/errors/errors';
import { callAndReply, cannotTellOf } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sameVersion, versionNumberIn } from '@/lib/core/lint/version';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { allMembers, type FoundCluster, serverIn } from './clusters';
import { confirmStandalone } from './confirm-standalone';
import { storedNow } from './to-installations';

const ASK_MS = 5000;

/** Returns the installations of a validated cluster, with the nodes that run from them. */
export function locatedIn(cluster: FoundCluster): Omit<ResolvedInstallation, 'files'>[] {
  const hosts = [...cluster.installations, ...(cluster.watched ?? [])].map(({ host }) => host);
  return locate(storedNow(cluster), cluster.spec, hosts);
}

async function versionNow(node: NodeArgs): Promise<{ alias: string; full?: string; error?: string }> {
  try {
    const { full } = await asGuest(node, ASK_MS, (session) => version(session, { timeoutMs: ASK_MS }));
    return { alias: node.alias, full };
  } catch (error) {
    const untold = cannotTellOf(error);
    return { alias: node.alias, error: untold ? callAndReply(untold) : toAppError(error).code };
  }
}

/** What a cluster's nodes report about themselves. */
export interface ClusterReport {
  /** The Raft group's config files; absent if the files on disk are authoritative. */
  group?: Record<GroupKey, string>;
  /** The result of `version()`, by alias. Nodes that did not respond are absent. */
  versions: Map<string, string>;
  /** The error code of each node that did not respond, by alias. */
  errors: Map<string, string>;
}

/** Signs in to a discovered cluster's leader and queries its nodes' versions. Throws sign-in errors and errors from reaching the leader. */
export async function askFound(
  cluster: FoundCluster,
  account: { user: string; password: string },
): Promise<ClusterReport> {
  const installations = locatedIn(cluster);
  const controllers = controllersOf({ installations: installations as ResolvedInstallation[] });
  const server = serverIn(cluster);
  const [group, versions] = await Promise.all([
    onProvenLeader(
      controllers,
      account,
      async (session) => {
        if (server) await confirmStandalone(session, server, ASK_MS);
        return cluster.spec.ha ? groupTexts(session, ASK_MS) : undefined;
      },
      { timeoutMs: ASK_MS, electionMs: ASK_MS },
    ),
    Promise.all(installations.flatMap(nodesIn).map(versionNow)),
  ]);
  return {
    ...(group && { group }),
    versions: new Map(versions.flatMap(({ alias, full }) => (full ? [[alias, full]] : []))),
    errors: new Map(versions.flatMap(({ alias, error }) => (error ? [[alias, error]] : []))),
  };
}

/** Returns the version number and build from the output of `version()`. */
export function versionIn(full: string): { version: string; variant: string } {
  return { version: versionNumberIn(full), variant: /(?:^|[\s_])(ABI|JIT)\b/.exec(full)?.[1] ?? '' };
}

/** Reports running nodes that did not return their version. Pure. */
export function unansweredVersions(cluster: FoundCluster, { versions, errors }: ClusterReport): Finding[] {
  const running = [
    ...allMembers(cluster).map(({ site }) => site.alias),
    ...cluster.installations.flatMap(({ at }) => (at.apart ? [] : at.workers)),
  ];
  const silent = running.filter((alias) => errors.has(alias));
  if (silent.length === 0) return [];
  return [
    finding[versions.size === 0 ? 'error' : 'warning']('TAKE-NO-VERSION', {
      en: 'Some running nodes did not report their version, so Deck cannot check it.',
      zh: '部分运行中的节点未返回版本，Deck 无法检查。',
      seen: silent.map((alias) => `${alias}: ${errors.get(alias)}`).join('\n'),
      remedy: {
        en: 'Check that the unresponsive nodes have finished starting and that Deck can reach their ports.',
        zh: '请确认这些节点已启动完成，且 Deck 可以访问其端口。',
      },
    }),
  ];
}

/** Reports nodes that run different versions, which indicates an unfinished upgrade. Pure. */
export function mixedVersions({ versions }: ClusterReport): Finding[] {
  const numbers = new Map([...versions].map(([alias, full]) => [alias, versionIn(full).version]));
  const [first = ''] = numbers.values();
  if ([...numbers.values()].every((number) => sameVersion(number, first))) return [];
  return [
    finding.error('TAKE-VERSIONS', {
      en: 'The nodes run different DolphinDB versions.',
      zh: '各节点运行的版本不一致。',
      seen: [...numbers].map(([alias, number]) => `${alias}: ${number}`).join('\n'),
      remedy: {
        en: 'Finish the upgrade in progress, then scan again.',
        zh: '请先完成正在进行的升级，再重新扫描。',
      },
    }),
  ];
}
