// How titles, reviews and the audit log name the ports and addresses that change. Pure.
import type { SshMove } from '@/lib/cluster/rollout/node-change-args';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { addressAfter, siteChanges } from '@/lib/core/topology/change-sites';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { SetupFacts } from './gather-facts';
import type { SetupInput } from './schemas';

const IN_TITLE = 4;

const addressList = ({ addresses = [] }: NodeChange): string[] =>
  addresses.map(({ host, address }) => `${host} → ${address}`);

const portList = (spec: ClusterSpec, change: NodeChange): string[] =>
  siteChanges(spec, change).flatMap(({ from, to }) =>
    from.port === to.port ? [] : `${to.alias} ${from.port} → ${to.port}`,
  );

/** Returns every address and port that a change in place changes. */
export const sitesList = (spec: ClusterSpec, change: NodeChange): string[] => [
  ...addressList(change),
  ...portList(spec, change),
];

function whatChanges(spec: ClusterSpec, change: NodeChange): Text {
  if (addressList(change).length === 0) return { en: 'ports', zh: '端口' };
  return portList(spec, change).length === 0
    ? { en: 'addresses', zh: '地址' }
    : { en: 'addresses and ports', zh: '地址和端口' };
}

export function sitesTitle(name: string, spec: ClusterSpec, change: NodeChange, isRevert: boolean): Text {
  const all = sitesList(spec, change);
  const list = `${all.slice(0, IN_TITLE).join(', ')}${all.length > IN_TITLE ? ' …' : ''}`;
  const { en, zh } = whatChanges(spec, change);
  return isRevert
    ? { en: `Revert the ${en} of ${name}: ${list}`, zh: `撤回 ${name} 的${zh}变更：${list}` }
    : { en: `Change ${en} of ${name}: ${list}`, zh: `修改 ${name} 的${zh}：${list}` };
}

export function sitesSummary(spec: ClusterSpec, change: NodeChange, ssh: SshMove[]): Text {
  const lists: [Text, string[]][] = [
    [{ en: 'Address for nodes', zh: '节点地址' }, addressList(change)],
    [{ en: 'SSH address', zh: 'SSH 地址' }, ssh.map(({ from, to }) => `${from} → ${to}`)],
    [{ en: 'Port', zh: '端口' }, portList(spec, change)],
  ];
  const given = lists.filter(([, list]) => list.length > 0);
  return {
    en: given.map(([{ en }, list]) => `${en}: ${list.join(', ')}.`).join(' '),
    zh: given.map(([{ zh }, list]) => `${zh}：${list.join('、')}。`).join(''),
  };
}

/** Returns the audit details of any change of nodes. A node that is removed and added again only changes its site. */
export function auditedChange(
  { nodes }: ClusterSpec,
  { add, remove }: NodeChange,
): { added: string[]; removed: string[]; sites?: string[] } {
  const aliases = add.map(({ alias }) => alias);
  const sites = add.flatMap(({ alias, host, port }) => {
    const was = nodes.find((node) => node.alias === alias);
    const isSame = !was || (was.host === host && was.port === port);
    return isSame ? [] : `${alias} ${was.host}:${was.port} → ${host}:${port}`;
  });
  return {
    added: aliases.filter((alias) => !remove.includes(alias)),
    removed: remove.filter((alias) => !aliases.includes(alias)),
    ...(sites.length > 0 && { sites }),
  };
}

/** Returns the new addresses by host id, so that a run shows each host under one address. */
export const newLabels = ({ cluster, nodeChange }: SetupFacts): Map<string, string> =>
  new Map(
    cluster.hosts.flatMap(({ id, address }) => {
      const now = addressAfter(nodeChange, address);
      return now === address ? [] : [[id, now] as const];
    }),
  );

/** Returns a note if only an administrator may apply a change in place. Any operator may put an SSH address back. */
export function needsAdministrator(
  { inPlace, account, ssh = [] }: SetupFacts,
  { undoes }: Pick<SetupInput, 'undoes'>,
): Finding[] {
  const addresses = new Set([...(account?.addresses ?? []), ...(undoes ? [] : ssh.map(({ to }) => to))]);
  if (!inPlace || addresses.size === 0) return [];
  return [
    finding.info('SETUP-SITES-ADMINISTRATOR', {
      en: `Only an administrator can give nodes a new address, because Deck will sign in there: ${[...addresses].join(', ')}.`,
      zh: `Deck 会在新地址登录，因此只有管理员可以为节点启用新地址：${[...addresses].join('、')}。`,
      remedy: {
        en: 'An administrator allows it by applying this change.',
        zh: '由管理员执行此变更即表示允许。',
      },
    }),
  ];
}
