// Gives sessions the tunnel to a node's host, and the records that say what may be sent without it (ADR 095).
import 'server-only';
import { mapStrings, shownValue } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { targetFor } from '@/lib/inventory/hosts/target';
import { db } from '@/lib/platform/db/client';
import type { NodeAddress, Privacy } from '@/lib/protocols/dolphindb/node-policy';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { awaitsSafeWay, recordLogin, recordTrial, trialWorks } from './safe-logins';

const secretNames = new WeakMap<object, string[]>();
/** For clusters that are not stored, by site and trial. */
const foundTrials = singleton('found-login-trials', () => new Map<string, boolean>());

function secretSettingsOf(spec: ClusterSpec | ClusterSpec['nodeSettings']): string[] {
  const known = secretNames.get(spec);
  if (known) return known;
  const names: string[] = [];
  mapStrings(spec, (text, name) => {
    if (text && shownValue(name, text) !== text) names.push(name);
    return text;
  });
  secretNames.set(spec, names);
  return names;
}

const hostOf = ({ host, installation }: NodeAddress) =>
  db().host.findFirst({
    where: installation
      ? { id: installation.hostId }
      : { OR: [{ nodeAddress: host }, { address: host, nodeAddress: null }] },
    select: { id: true, allowPlain: true },
  });

const unknownHost = (address: string): AppError =>
  new AppError('NOT-FOUND', {
    en: `${address} is not in Deck’s list of hosts.`,
    zh: `${address} 不在主机列表中。`,
  });

/** `clusterId` is absent for a cluster that is not stored, and `spec` for a node that Deck does not know. */
export function privacyOf(node: NodeAddress, spec: ClusterSpec | undefined, clusterId?: string): Privacy {
  const { host: address, port } = node;
  const found = (trial: string): string => `${address}:${port} ${trial}`;
  return {
    async openTunnel(timeoutMs) {
      const host = await hostOf(node);
      if (!host) throw unknownHost(address);
      return openThrough(await targetFor(host.id), { address, port }, { timeoutMs });
    },
    allowsPlain: async () =>
      (await hostOf(node))?.allowPlain || (clusterId !== undefined && awaitsSafeWay(clusterId, address)),
    works: async (trial) => (clusterId ? trialWorks(clusterId, trial) : foundTrials.get(found(trial))),
    recordTrial: async (trial, works) =>
      clusterId ? recordTrial(clusterId, trial, works) : void foundTrials.set(found(trial), works),
    recordLogin: async (way) => (clusterId ? recordLogin(clusterId, address, way) : undefined),
    secretSettings: (file) => (spec ? secretSettingsOf(file ? spec.nodeSettings : spec) : []),
  };
}
