import { CheckHostArgs } from '@/lib/cluster/installations/args';
import { occupied } from '@/lib/cluster/installations/claim';
import {
  clockWrong,
  portTaken,
  quickFacts,
  spaceMissing,
  toolsMissing,
  wrongArchitecture,
} from '@/lib/cluster/installations/host-facts';
import { isUnpacked, type Marker } from '@/lib/cluster/installations/marker';
import { ownMarkerIn, readOnlyStep } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { portOwners, processesOf, usersOfBinary } from '@/lib/cluster/installations/process/processes';
import { hostOf } from '@/lib/cluster/installations/remote';
import { otherPackage, replaceable } from '@/lib/cluster/installations/replace';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { timeZonePreflight } from '@/lib/cluster/rollout/zone-preflight';
import { shell } from '@/lib/core/commands/quote';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import { isHostFailure } from '@/lib/core/errors/host-failures';
import type { Text } from '@/lib/core/text';
import { CLOCK_LIMIT_MS } from '@/lib/inventory/hosts/probe/clock-advice';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { stepsOf } from '@/lib/runs/find-steps';
import { inOneLine } from '@/lib/runs/log-words';
import { setAttemptAside } from './attempts/clear';
import { plannedPortsReleased } from './port-tests';

const CLOCK_NOTE_MS = 1000;

/** An installation's paths are taken from its nodes. */
const installedIn = ({ nodes }: CheckHostArgs, dir: string): InstalledAt =>
  nodes.find((node) => node.dir === dir) ?? { dir };

/** Returns a directory's marker if it is ours. Throws if the directory is used by something else. */
async function checkDirectory(
  ctx: HostContext,
  args: CheckHostArgs,
  dir: string,
): Promise<Marker | undefined> {
  if (args.rebuilds) return undefined;
  const marker = await ownMarkerIn(ctx, dir, args);
  const at = installedIn(args, dir);
  const running = await usersOfBinary(ctx, at);
  if (!marker && running.length > 0) {
    throw occupied(
      ctx.conn.address,
      dir,
      running.map(({ pid, args }) => `process ${pid}: ${hideSecrets(args).join(' ')}`).join('\n'),
    );
  }
  if (marker?.package && !isUnpacked(marker, args.package) && !(await replaceable(ctx, at))) {
    throw otherPackage(ctx.conn.address, dir, marker.package, args.package);
  }
  return marker;
}

async function checkPorts(ctx: HostContext, args: CheckHostArgs, cleared: InstalledAt[]): Promise<void> {
  const { dirs, nodes } = args;
  await plannedPortsReleased(args.clusterId);
  const owners = await portOwners(
    ctx,
    nodes.map(({ port }) => port),
  );
  if (owners.length === 0) return;
  const own = new Set<number>();
  for (const at of [...dirs.map((dir) => installedIn(args, dir)), ...cleared])
    for (const { pid } of await processesOf(ctx, at)) own.add(pid);
  for (const owner of owners) {
    if (owner.pid !== undefined && own.has(owner.pid)) continue;
    const node = nodes.find(({ port }) => port === owner.port);
    if (node) throw await portTaken(node, owner);
  }
}

/** In a review, the run has yet to stop the `cleared` installations and set them aside. */
async function checkAll(ctx: ActionContext, args: CheckHostArgs, cleared: InstalledAt[] = []): Promise<Text> {
  const remote = await hostOf(ctx);
  const [dir = ''] = args.dirs;
  const facts = await quickFacts(remote, dir, args.tools);
  if (facts.missingTools.length > 0) throw toolsMissing(remote.conn.address, facts.missingTools);
  const { arch } = args.package;
  if (arch && facts.machine && arch !== facts.machine)
    throw wrongArchitecture(remote.conn.address, facts.machine, arch);
  if (Math.abs(facts.clockOffsetMs) > CLOCK_LIMIT_MS)
    throw clockWrong(remote.conn.address, facts.clockOffsetMs);
  const markers = [];
  for (const each of args.dirs)
    markers.push(
      cleared.some((at) => at.dir === each) ? undefined : await checkDirectory(remote, args, each),
    );
  const unpacked = markers.every((marker) => marker && isUnpacked(marker, args.package));
  if (!unpacked && facts.freeBytes < args.needBytes)
    throw spaceMissing(remote.conn.address, dir, facts.freeBytes, args.needBytes);
  await checkPorts(remote, args, cleared);
  const offset = (facts.clockOffsetMs / 1000).toFixed(1);
  const megabytes = Math.floor(facts.freeBytes / 1e6);
  const dirs = args.dirs.join(', ');
  return inOneLine([
    unpacked
      ? { en: `the package is already unpacked in ${dirs}`, zh: `安装包已解压到 ${dirs}` }
      : { en: `DolphinDB can be installed in ${dirs}`, zh: `可以安装到 ${dirs}` },
    { en: `the disk has ${megabytes} MB free`, zh: `剩余空间 ${megabytes} MB` },
    { en: 'no other program uses the node ports', zh: '节点端口未被其他程序占用' },
    Math.abs(facts.clockOffsetMs) > CLOCK_NOTE_MS
      ? {
          en: `the clock is off by ${offset} s: synchronise the hosts’ clocks`,
          zh: `时钟偏差 ${offset} 秒，请同步各主机时钟`,
        }
      : { en: 'the clock agrees with Deck’s', zh: '时钟与 Deck 一致' },
  ]);
}

/** Checks a host's tools, clock, directory, ports and disk space. Changes nothing, is never skipped, and also blocks the review. */
export const checkHost: Action<CheckHostArgs> = {
  name: 'check-host',
  impact: 'disruptive',
  args: CheckHostArgs,
  describe({ dirs, tools, nodes }) {
    return {
      commands: [
        shell`command -v ${tools}`,
        'date; uname -m',
        ...dirs.flatMap((dir) => [
          shell`ls -A ${dir}`,
          shell`cat ${ownPathsOf(dir).marker}`,
          shell`df -Pk ${dir}`,
        ]),
        shell`ss -ltnp   # ports ${nodes.map(({ port }) => port).join(', ')}`,
      ],
    };
  },
  async preflight(ctx, args) {
    try {
      const clearing = stepsOf(ctx.plan, setAttemptAside).filter(({ hostId }) => hostId === ctx.step.hostId);
      await checkAll(
        ctx,
        args,
        clearing.flatMap((step) => step.args.sites),
      );
      return await timeZonePreflight(ctx);
    } catch (error) {
      if (!isAppError(error) || isHostFailure(error.code)) throw error;
      return [{ ...findingOf(error), ...(ctx.step.host && { host: ctx.step.host }) }];
    }
  },
  ...readOnlyStep(checkAll),
};
