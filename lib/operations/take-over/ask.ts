import 'server-only';
import { controllersOf, locate, nodesIn, type PlacedInstallation } from '@/lib/clusters/layout';
import type { NodeArgs } from '@/lib/clusters/node';
import { version } from '@/lib/dolphindb/nodes';
import type { Finding } from '@/lib/finding';
import { onProvenLeader } from '@/lib/installations/leader';
import { asGuest } from '@/lib/operations/sessions';
import type { GroupKey } from '@/lib/revisions/documents';
import { groupTexts } from '@/lib/revisions/read-group';
import { say } from '@/lib/say';
import type { FoundCluster } from './clusters';
import { storedNow } from './stored';

const ASK_MS = 5000;

/** Gives the installations of a cluster without errors with the nodes that run from them. */
export function locatedIn(cluster: FoundCluster): Omit<PlacedInstallation, 'files'>[] {
  const hosts = [...cluster.installations, ...(cluster.watched ?? [])].map(({ host }) => host);
  return locate(storedNow(cluster), cluster.spec, hosts);
}

async function versionNow(node: NodeArgs): Promise<[string, string][]> {
  try {
    const { full } = await asGuest(node, ASK_MS, (session) => version(session, { timeoutMs: ASK_MS }));
    return [[node.alias, full]];
  } catch {
    return [];
  }
}

/** What the nodes of a cluster say of themselves. */
export interface Told {
  /** What the Raft group holds; absent where files are the truth. */
  group?: Record<GroupKey, string>;
  /** What `version()` says, by alias; a node that does not answer is absent. */
  versions: Map<string, string>;
}

/** Signs in on the leader of a cluster that was found, and asks its nodes what they run. Throws what a refused sign-in throws, and what stands between Deck and the leader. */
export async function askFound(
  cluster: FoundCluster,
  account: { user: string; password: string },
): Promise<Told> {
  const installations = locatedIn(cluster);
  const controllers = controllersOf({ installations: installations as PlacedInstallation[] });
  const [group, versions] = await Promise.all([
    onProvenLeader(
      controllers,
      account,
      async (session) => (cluster.spec.ha ? groupTexts(session, ASK_MS) : undefined),
      { timeoutMs: ASK_MS, electionMs: ASK_MS },
    ),
    Promise.all(installations.flatMap(nodesIn).map(versionNow)),
  ]);
  return { ...(group && { group }), versions: new Map(versions.flat()) };
}

/** Gives number and build of a version as `version()` says it. */
export function versionIn(full: string): { version: string; variant: string } {
  const [number = ''] = full.split(/\s/);
  return { version: number, variant: /(?:^|[\s_])(ABI|JIT)\b/.exec(full)?.[1] ?? '' };
}

/** Says which nodes run other versions than the rest: somebody is in the middle of an upgrade. Pure. */
export function mixedVersions({ versions }: Told): Finding[] {
  const numbers = new Map([...versions].map(([alias, full]) => [alias, versionIn(full).version]));
  if (new Set(numbers.values()).size < 2) return [];
  return [
    say.error('TAKE-VERSIONS', {
      en: 'Its nodes run different versions.',
      zh: '各节点运行的版本不一致。',
      seen: [...numbers].map(([alias, number]) => `${alias}: ${number}`).join('\n'),
      remedy: {
        en: 'Finish the upgrade that is under way, then look again.',
        zh: '请先完成正在进行的升级，再重新查看。',
      },
    }),
  ];
}
