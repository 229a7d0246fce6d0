// A quick check of one host: does Deck get in, when did it boot, how much memory is left, and will its nodes start by themselves?
import 'server-only';
import { missingCommand, showsMissing } from '@/lib/cluster/installations/missing';
import { oneOfEach } from '@/lib/cluster/installations/paths';
import { holdPath, unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { nodesIn } from '@/lib/cluster/records/layout';
import { maintenanceOf } from '@/lib/cluster/records/maintenance';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { type HostBoot, probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { closeAfter } from '@/lib/core/async/closing';
import { rememberingSilence } from '@/lib/core/async/silence';
import { BOOT_COMMAND, parseBoot } from '@/lib/core/commands/boot-time';
import { foreignAddressIn, foreignCommand } from '@/lib/core/commands/foreign-address';
import { shell } from '@/lib/core/commands/quote';
import { isAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { credible } from '@/lib/core/time/clock';
import { isLaunched } from '@/lib/core/topology/roles';
import { storeFailure } from '@/lib/inventory/hosts/check-hosts';
import { hostPool, sharedConnection } from '@/lib/inventory/hosts/connections';
import { parseMemory } from '@/lib/inventory/hosts/probe/parse-facts';
import { targetFor } from '@/lib/inventory/hosts/target';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { statusHub } from '@/lib/monitoring/status/hub';
import { statusOf } from '@/lib/monitoring/status/status';
import { db } from '@/lib/platform/db/client';
import type { HostWatch } from '../host-round';

const LOGIN_MS = 15_000;
const COMMAND_MS = 15_000;

/** An open connection outlives sshd and its key, so their files tell when to sign in again. */
const SSHD = `printf 'SSHD'; stat --printf ' %i:%Z' /run/sshd.pid /etc/ssh/ssh_host_*key.pub; echo`;

const MEMORY = `grep -E '^(Mem|Buffers|Cached)' /proc/meminfo`;

function unitLine(node: NodeArgs): string {
  const unit = node.start?.unit ?? unitName(node);
  return shell`systemctl show -p ActiveState -p Job -- ${unit} | grep -qE '^(ActiveState=activ|Job=[1-9])' && echo SUPERVISED ${node.alias}`;
}

function sightCommand(clusterId: string, nodes: NodeArgs[]): string {
  const launched = nodes.filter((node) => isLaunched(node) && !node.project);
  const running = statusOf(clusterId)?.nodes.flatMap(({ alias, health }) =>
    health === 'running' ? alias : [],
  );
  return [
    BOOT_COMMAND,
    SSHD,
    MEMORY,
    ...nodes.slice(0, 1).map(({ address }) => foreignCommand(address)),
    ...oneOfEach(nodes).map(missingCommand),
    ...launched.map(({ dir, alias }) => shell`[ -e ${holdPath(dir)} ] && echo HELD ${alias}`),
    ...launched.filter(({ alias }) => !running?.includes(alias)).map(unitLine),
    'true',
  ].join('\n');
}

/** `boot.at` may be late by the time that the command took. */
async function noteBoot(clusterId: string, boot: Omit<HostBoot, 'unplanned'>): Promise<void> {
  const isOwn = ({ hostId }: { hostId: string }): boolean => hostId === boot.hostId;
  const last = (await probeNote(clusterId, 'boots'))?.find(isOwn);
  if (last?.id === boot.id) return;
  const work = (await maintenanceOf(clusterId)).find(isOwn);
  const isPlanned = work && boot.at >= work.since && (work.phase !== 'over' || boot.at <= work.changedAt);
  await db().$transaction(async (tx) => {
    const others = (await probeNote(clusterId, 'boots', tx))?.filter((each) => !isOwn(each)) ?? [];
    await saveProbeNote(
      clusterId,
      'boots',
      [...others, { ...boot, unplanned: Boolean(last) && !isPlanned }],
      tx,
    );
  });
}

async function noteSight(clusterId: string, hostId: string, at: number, output: string): Promise<void> {
  const boot = parseBoot(output, Date.now());
  if (boot) await noteBoot(clusterId, { hostId, ...boot });
  const foreign = foreignAddressIn(output);
  // An address at which Deck has just signed in is mapped to the host.
  const isLost = foreign && (await db().host.count({ where: { id: hostId, address: foreign } })) === 0;
  const { hosts, doubted } = sightingsOf(clusterId);
  const last = hosts.get(hostId);
  if (credible(last?.at) > at) return;
  const tagged = (tag: string): string[] =>
    output.split('\n').flatMap((line) => (line.startsWith(tag) ? line.slice(tag.length) : []));
  const [sshd] = tagged('SSHD');
  const { totalBytes, availableBytes } = parseMemory(output);
  hosts.set(hostId, {
    at,
    sshd,
    memory: totalBytes > 0 ? { totalBytes, availableBytes } : undefined,
    emptied: showsMissing(output),
    ...(isLost && { lostAddress: foreign }),
    held: tagged('HELD '),
    supervised: tagged('SUPERVISED '),
  });
  if (last?.sshd === undefined || last.sshd === sshd) return;
  hostPool().renew([await targetFor(hostId)]);
  doubted.add(hostId);
}

async function ask(hostId: string, command: string, isRetry = false): Promise<string> {
  const connection = await sharedConnection(hostId, { timeoutMs: LOGIN_MS, retrySudo: false });
  try {
    const options = { timeoutMs: COMMAND_MS, label: 'check the host' };
    return (await closeAfter(connection, () => connection.exec(command, options))).stdout;
  } catch (error) {
    // The connection may date from before a reboot.
    if (isRetry || !isAppError(error) || error.code !== 'SSH-LOST') throw error;
    return ask(hostId, command, true);
  }
}

/** Checks the host of these nodes now. Never throws on network errors. */
export async function sightHost(clusterId: string, nodes: [NodeArgs, ...NodeArgs[]]): Promise<void> {
  const [{ hostId, address }] = nodes;
  const at = Date.now();
  try {
    const output = await rememberingSilence(() => ask(hostId, sightCommand(clusterId, nodes)));
    await noteSight(clusterId, hostId, at, output);
  } catch (error) {
    if (!isAppError(error)) throw error;
    const { hosts } = sightingsOf(clusterId);
    // Whether its nodes still respond tells a failure of SSH from that of the host.
    if (!hosts.get(hostId)?.error) await statusHub().pollers.get(clusterId)?.reprobe(address);
    hosts.set(hostId, { at, error: error.code });
    // The Hosts page then offers to compare the key.
    if (error.code === 'SSH-HOST-KEY-CHANGED') await storeFailure(hostId, error);
  }
}

/** The same check, as a part of the round. */
export async function sightWatches({ id, installations }: ResolvedCluster): Promise<HostWatch[]> {
  const at = Date.now();
  const all = installations.filter(({ watchedOnly }) => !watchedOnly).flatMap(nodesIn);
  return [...groupBy(all, ({ hostId }) => hostId)].map(([hostId, nodes]) => ({
    hostId,
    command: sightCommand(id, nodes),
    read: (output) => noteSight(id, hostId, at, output),
    unanswered: async () => sightingsOf(id).hosts.get(hostId)?.error ?? sightingsOf(id).doubted.add(hostId),
  }));
}
