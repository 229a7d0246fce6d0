import 'server-only';
import { z } from 'zod';
import { run } from '@/lib/cluster/installations/on-host';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostAction } from '@/lib/cluster/installations/remote';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { NodeArgs } from '@/lib/cluster/records/node';
import { saveDataRecord } from '@/lib/cluster/records/node-data';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { isVolume } from '@/lib/cluster/storage/directories';
import { OnNode, Path } from '@/lib/cluster/storage/move';
import { listContents } from '@/lib/core/commands/contents';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { holdsData } from '@/lib/core/topology/roles';
import { configure } from '@/lib/operations/configure/operation';
import type { Case, Operation } from '@/lib/operations/operation';
import { addVolume as addOnline } from '@/lib/protocols/dolphindb/volumes';
import type { Action, HostContext } from '@/lib/runs/action';
import { calledOn } from '@/lib/runs/log-words';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import type { ReviewContext } from '@/lib/runs/review-context';
import { MINUTE, stage, stepOn } from '@/lib/runs/steps';
import { withVolumes } from '@/lib/safety/next-start/added-volumes';
import { updateUnits } from '@/lib/safety/next-start/learn';
import { observe } from '@/lib/safety/next-start/next-start';
import { type Change, changeFindings, changeOf } from './config-change';
import * as say from './findings';
import { isUsable, placeFindings, placeOf, tidied } from './places';
import { type Blocked, sourcesIn, withStorage } from './storage';

const Input = OnNode.extend({ path: z.string().max(1000) });
type Input = z.infer<typeof Input>;

const Volume = z.object({ node: NodeArgs, path: Path });
type Volume = z.infer<typeof Volume>;

/** `isInUse`: someone has added it with addVolumes(), so only the parameter is missing. */
type Facts = Blocked | (Volume & { isInUse: boolean; findings: Finding[]; change: Change });

async function occupants(ctx: HostContext, { node, path }: Volume): Promise<Finding[]> {
  const command = `${shell`p=${path}`}; if [ -e "$p" ] || [ -L "$p" ]; then ${listContents('"$p"')} 2>&1; fi`;
  const seen = (await run(ctx, command, `inspect ${path}`)).trim();
  return seen ? [say.occupied(node, path, seen)] : [];
}

const creating = ({ node, path }: Volume): string =>
  shell`mkdir -p ${path} && home=${`${pathsOf(node).data}/${node.alias}`} && { [ -d "$home" ] || home=${pathsOf(node).data}; [ "$(id -u)" != 0 ] || chown --reference="$home" ${path}; }`;

export const createVolume = hostAction<Volume>({
  name: 'create-volume',
  impact: 'change',
  args: Volume,
  needs: ({ path }) => [{ writable: [path] }],
  describe: (volume) => ({ commands: [creating(volume)] }),
  async check(ctx, { node, path }) {
    const { record } = await observe(await sourcesIn(ctx), node);
    return record.directories.some((dir) => isVolume(dir) && dir.path === path) ? 'done' : 'needed';
  },
  async apply(ctx, volume) {
    const against = await occupants(ctx, volume);
    if (against.length > 0) throw refusalOf(against);
    await run(ctx, creating(volume), `create ${volume.path}`);
  },
});

export const attachVolume: Action<Volume> = {
  name: 'attach-volume',
  impact: 'disruptive',
  args: Volume,
  describe: ({ node, path }) => ({
    commands: [shell`# on ${node.alias}, if it runs: addVolumes("${path}")`],
  }),
  async apply(ctx, { node, path }) {
    const { clusterId } = ctx;
    const sources = await sourcesIn(ctx);
    if (!(await sources.processOf(node)))
      return ctx.log({
        en: `${node.alias} is stopped. It will use the volume when it starts`,
        zh: `${node.alias} 未在运行，启动后将使用该数据卷`,
      });
    const { record } = await observe(sources, node);
    if (!record.ran?.settings.volumes?.split(',').includes(path)) {
      await onNode(node, await consoleAccount(clusterId, [node]), MINUTE, (session) =>
        addOnline(session, path),
      );
      ctx.log(calledOn(`addVolumes("${path}")`, node.alias));
      if (record.ran) await saveDataRecord(clusterId, { ...record, ran: withVolumes(record.ran, [path]) });
    }
    await observe(await sourcesIn(ctx), node);
    await updateUnits(clusterId);
  },
};

function gatherFacts(cluster: ResolvedCluster, input: Input, context: ReviewContext): Promise<Facts> {
  return withStorage<Facts>(cluster, input.alias, async (storage) => {
    const { node, remote, own, used } = storage;
    if (!holdsData(node)) return { blockers: [say.noVolumes(node.alias)] };
    const path = tidied(input.path.replaceAll('<ALIAS>', () => node.alias));
    if (!isUsable(path)) return { blockers: [say.badPath(input.path)] };
    // The list starts with the default if the parameter was unset.
    const volumes = own.filter(isVolume).map((dir) => dir.path);
    const to = await placeOf(remote, path);
    const same = used.filter(({ real }) => real === to.real);
    const isInUse =
      same.length > 0 &&
      same.every((each) => each.isOwn && each.parameter === 'volumes' && !volumes.includes(each.path));
    const inner = used.find(({ real }) => isWithin(real, to.real));
    if (inner && !isInUse) return { blockers: [say.taken(node, path, inner.path)] };
    const first = await placeOf(remote, volumes[0] ?? node.dir);
    const findings = isInUse
      ? []
      : [...placeFindings(storage, first, to, used), ...(await occupants(remote, { node, path }))];
    if (findings.some(forbids)) return { blockers: findings.filter(forbids) };
    // A container gets a new mount only when it is replaced.
    const restart = cluster.containerized ? 'rolling' : 'later';
    const change = await changeOf(cluster, node, { volumes: [...volumes, path].join(',') }, context, restart);
    if (!cluster.containerized)
      change.facts = { ...change.facts, marked: [], review: { ...change.facts.review, restart: [] } };
    return { node, path, isInUse, findings, change };
  });
}

function plan(it: Case<Input, Facts>): PlanStage[] {
  if ('blockers' in it.facts) return [];
  const { node, path, isInUse, change } = it.facts;
  const writing = configure.plan({ ...it, ...change });
  if (isInUse || it.cluster.containerized) return writing;
  const create = { en: `Create ${path}`, zh: `创建 ${path}` };
  const attach = { en: `Add the volume to ${node.alias}`, zh: `为 ${node.alias} 启用数据卷` };
  // The parameter comes first, or a restart would lose the chunks on the new volume.
  return [
    stage('create', create, [stepOn(node, createVolume, create, { node, path }, 2 * MINUTE)]),
    ...writing,
    stage('attach', attach, [stepOn(node, attachVolume, attach, { node, path }, 4 * MINUTE)]),
  ];
}

/** Appends a volume to a data node's list. Outside containers, the node keeps running. */
export const addVolume: Operation<Input, Facts> = {
  kind: 'add-volume',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Add a volume to a data node', zh: '为数据节点添加数据卷' },
    notes: '`path` is a new or empty directory on the host of the node `alias`.',
  },
  example: { alias: 'datanode1', path: '/disk2/datanode1' },
  outcome: {
    changes: {
      en: 'The node gets another volume for new chunks.',
      zh: '为节点增加一个数据卷，用于存放新的 chunk。',
    },
    back: {
      en: 'Once the volume holds chunks, you can move it but not remove it.',
      zh: '数据卷存有 chunk 后，只能迁移，不能移除。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The volume is added.', zh: '存储卷已添加。' },
    advice: {
      en: 'To move existing data to it, balance the node’s volumes.',
      zh: '如需将已有数据迁入该卷，请平衡该节点的存储卷。',
    },
    links: [to.overview],
  },
  family: 'disks',
  actions: [attachVolume, createVolume],
  input: Input,
  title: ({ cluster: { name }, input: { alias, path } }) => ({
    en: `Add the volume ${path} to ${alias} (${name})`,
    zh: `为 ${alias} 添加数据卷 ${path}（${name}）`,
  }),
  gatherFacts,
  validate: (it) =>
    'blockers' in it.facts
      ? it.facts.blockers
      : [...changeFindings(it, it.facts.change), ...it.facts.findings],
  plan,
  async record(tx, it, created) {
    if ('change' in it.facts) await configure.record?.(tx, { ...it, ...it.facts.change }, created);
  },
};
