import 'server-only';
import { runningNodes } from '@/lib/cluster/installations/process/running-nodes';
import { hostAction } from '@/lib/cluster/installations/remote';
import type { Destroyed } from '@/lib/cluster/records/destroyed';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { mergeFunction } from '@/lib/core/commands/merge';
import { shell } from '@/lib/core/commands/quote';
import { findingOf, refusalOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { to } from '@/lib/runs/result';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import { findUses, listUses } from '@/lib/safety/deletion/find-uses';
import type { Operation } from '../operation';
import { newServiceStages } from '../services/operation';
import { asideInUse, nothingAside, notInspected, notPutBack, stopFirst } from './findings';
import {
  AsideArgs,
  asidePaths,
  DestroyInput,
  type Inspected,
  inspectAside,
  isSeen,
  listedOf,
} from './inspect';
import type { Listed } from './listed';
import { asideIn, records, script } from './on-host';
import { destroyPolicy } from './policy';
import { destroyedRecord, formerCluster, recordStage, strandedRecord } from './record';
import { sitesOf } from './sites';
import { placeTaken, takenFindings } from './taken';

/** Returns `command` for each directory that is still there, with `$a` for it and `$r` for its original place. */
const forEach = ({ roots, clusterId }: AsideArgs, command: string): string[] =>
  roots.map(
    (root) => `${shell`r=${root}; a=${asideIn(root, clusterId)}`}; if [ -d "$a" ]; then ${command}; fi`,
  );

async function obstacles(ctx: HostContext, args: AsideArgs): Promise<Finding[]> {
  if (await strandedRecord(args.clusterId)) {
    const hosts = await sitesOf(await resolveCluster(args.clusterId), false);
    const running = await runningNodes(ctx, hosts.find(({ hostId }) => hostId === args.hostId)?.sites ?? []);
    if (running.length > 0)
      return [
        stopFirst(
          args.address,
          running.map(({ node }) => node.alias),
        ),
      ];
  }
  const taken = await records(ctx, args.asRoot, [
    mergeFunction(`{ if [ -e "$2" ] || [ -L "$2" ]; then printf '%s\\0' "$2"; fi; }`),
    ...forEach(args, 'merge "$a" "$r"'),
  ]);
  if (taken.length > 0) return [placeTaken(taken.map((path) => `${args.address}:${path}`))];
  // Someone may have started a server on the old files, to read them.
  const { uses, doubts } = await findUses(ctx, {
    hostId: args.hostId,
    dirs: asidePaths(args),
    except: { aliases: 'all' },
    isReversible: true,
  });
  const held = uses.filter(({ kind }) => kind !== 'visit' && kind !== 'mount');
  if (held.length > 0) return [asideInUse(args.address, listUses(held))];
  // Putting files back loses nothing, so a doubt does not block it.
  return doubts.map((doubt) => ({
    ...findingOf(notInspected(doubt)),
    severity: 'warning',
    host: args.address,
  }));
}

/** The markers come first, so that an interrupted step leaves directories that Deck can destroy again. */
const puttingBack = (args: AsideArgs): string[] => [
  'set -e',
  mergeFunction('mv -nT "$1" "$2"'),
  ...forEach(args, '[ ! -e "$a/.deck.json" ] || merge "$a/.deck.json" "$r/.deck.json"'),
  ...forEach(args, 'merge "$a" "$r"; find "$a" -depth -type d -empty -delete; [ ! -e "$a" ]'),
];

export const putBack = hostAction<AsideArgs>({
  name: 'put-back',
  impact: 'disruptive',
  args: AsideArgs,
  describe: (args) => ({ commands: puttingBack(args).slice(1) }),
  async apply(ctx, args) {
    const found = (await obstacles(ctx, args)).filter(forbids);
    if (found.length > 0) throw refusalOf(found);
    await script(ctx, args.asRoot, puttingBack(args), 'put the files back');
    ctx.log({ en: `${args.roots.join(', ')}: files are back`, zh: `${args.roots.join('、')}：文件已放回` });
  },
});

interface Facts extends Inspected<AsideArgs> {
  was?: Destroyed;
  /** The cluster is already back, and `was` has what it came back without. */
  isBack?: boolean;
}

const tooLate = finding.error('DESTROY-FINAL', {
  en: 'The cluster cannot come back, because Deck has deleted some or all of its files.',
  zh: 'Deck 已删除该集群的部分或全部文件，无法撤销销毁。',
  remedy: {
    en: 'Deploy a new cluster, and restore the table backups into it with “Find on a host…”.',
    zh: '请部署新集群，再通过“在主机上查找…”恢复库表备份。',
    targets: ['POST /clusters/{clusterId}/restore-points/find'],
  },
});

/** Puts a destroyed cluster's files and services back. The start that follows checks the nodes' data as usual. */
export const revertDestroy: Operation<DestroyInput, Facts, Listed> = {
  kind: 'destroy-revert',
  policy: destroyPolicy,
  help: {
    summary: {
      en: 'Put back the files and services of a destroyed cluster',
      zh: '恢复已销毁集群的文件和服务',
    },
    notes: 'Needs the administrator role.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'The files and services are put back. Start the nodes afterwards.',
      zh: '放回文件并恢复系统服务。完成后请启动节点。',
    },
    back: { en: 'Destroy the cluster again.', zh: '再次销毁该集群。' },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The files that were set aside are back in place.', zh: '移走的文件已放回原处。' },
    links: [to.overview],
  },
  family: 'destroy',
  actions: [putBack],
  input: DestroyInput,
  title: ({ cluster: { name } }) => ({ en: `Bring ${name} back`, zh: `撤销销毁 ${name}` }),
  async gatherFacts(cluster, input) {
    const rest = await strandedRecord(cluster.id);
    const roots = rest?.roots.filter(({ hostId }) => cluster.hosts.some(({ id }) => id === hostId)) ?? [];
    if (rest && roots.length > 0)
      return {
        ...(await inspectAside(input, { ...rest, roots }, obstacles, notPutBack)),
        was: rest,
        isBack: true,
      };
    const was = await destroyedRecord(cluster.id);
    if (!was || was.isFinal) return { hosts: [], paths: [], findings: [was ? tooLate : nothingAside] };
    const { spec } = formerCluster(cluster, was);
    const findings = was.state === 'partial' ? [] : await takenFindings(cluster.id, spec, was, db());
    if (findings.length > 0) return { hosts: [], paths: [], findings };
    return { ...(await inspectAside(input, was, obstacles, notPutBack)), was };
  },
  show: ({ facts }) => listedOf(facts),
  validate: ({ facts }) => facts.findings,
  plan({ cluster, facts: { hosts, paths, was, isBack } }) {
    const roots = was?.roots.filter(({ address, root }) => !isSeen(paths, cluster.id, address, root)) ?? [];
    const steps = hosts.map((args) => {
      const title = { en: `Put the files on ${args.address} back`, zh: `放回 ${args.address} 上的文件` };
      return stepOn(args, putBack, title, args, 10 * MINUTE);
    });
    const unitOf = ({
      hostId,
      alias,
    }: {
      hostId: string;
      alias: string;
    }): Destroyed['services'][string] | undefined =>
      hosts.some((host) => host.hostId === hostId) ? was?.services[`${hostId} ${alias}`] : undefined;
    return [
      ...(isBack ? [] : [recordStage({ change: 'reclaim' })]),
      ...stageOf('put-back', { en: 'Put the files back', zh: '放回文件' }, steps),
      ...newServiceStages(
        isBack ? cluster : formerCluster(cluster, was),
        (node) => unitOf(node)?.user,
        (node) => !unitOf(node)?.enabled,
      ),
      recordStage({ change: 'revive', roots }),
    ];
  },
};
