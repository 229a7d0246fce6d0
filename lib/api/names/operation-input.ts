import 'server-only';
import { isIP } from 'node:net';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { HostSpec } from '@/lib/core/topology/spec';
import { withProposedControllers } from '@/lib/operations/scaling/propose-controllers';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { hostCatalog, type NameScope, upgradeCatalog } from './catalogs';
import { mapStrings, unknownName, withIds } from './resolve';
import { hostAddress, type Named } from './select';

/** In an operation's input, these fields hold a host's address as config files have it. */
const ADDRESS = /^(hosts?|\w+Hosts)$/;

/** Hosts that join with this input already go by their new names. */
async function hostsFor(input: { hosts?: unknown }, scope: NameScope): Promise<Named[]> {
  const joining = HostSpec.array().safeParse(input.hosts).data ?? [];
  const known = await hostCatalog.list(scope);
  const unknown = joining.filter(({ address }) => !known.some((host) => host.address === address));
  return [...known, ...unknown.map((host): Named => ({ ...host, id: host.address }))].map((host) => {
    const names = joining.filter(({ address }) => address === host.address).map(({ name }) => name);
    return names.length > 0 ? { ...host, isOwn: true, also: [...names, ...(host.also ?? [])] } : host;
  });
}

/** Returns an operation's input with ids and addresses in place of names. Throws NOT-FOUND and NAME-AMBIGUOUS. */
export async function resolvedInput(input: object, scope: NameScope): Promise<object> {
  let listing: Promise<Named[]> | undefined;
  return mapStrings(await withIds(input, scope, { strict: true }), async (text, field) => {
    if (!ADDRESS.test(field) || text === '' || text === 'localhost') return text;
    listing ??= hostsFor(input, scope);
    const hosts = await listing;
    const found = hostAddress(hosts, text);
    // The review explains what is wrong with an unknown address.
    if (!found && !isIP(text)) throw unknownName(hostCatalog, hosts, text);
    return found ?? text;
  });
}

/** Returns the id of the cluster's one open upgrade. Throws UPGRADE-NONE-OPEN. */
export async function openUpgradeId(scope: NameScope): Promise<string> {
  const [open] = await upgradeCatalog.list(scope);
  if (open) return open.id;
  throw new AppError('UPGRADE-NONE-OPEN', {
    en: 'This cluster has no open upgrade.',
    zh: '该集群没有未结束的升级。',
    remedy: {
      en: 'The cluster’s runs show how earlier upgrades ended.',
      zh: '以往升级的结果可在该集群的任务中查看。',
      targets: ['page runs'],
    },
  });
}

/** Returns the input with the controllers that `ha` needs. The stored input then names them, as the console's does. */
export async function completedSetup(input: SetupInput): Promise<SetupInput> {
  const { clusterId, ha, undoes, finishes, revertOf } = input;
  if (!ha || (undoes ?? finishes ?? revertOf) !== undefined) return input;
  return withProposedControllers((await resolveCluster(clusterId)).spec, input, await readClaims(clusterId));
}
