import { hostLabel } from '@/lib/core/names/host-label';
import { type Remedy, type Text, targetsOf } from '@/lib/core/text';
import type { HostState, NodeState } from './types';

const LISTED = 6;

/** A list in both languages, with the English verb forms and pronouns that agree with it. */
export interface Names extends Text {
  is: string;
  has: string;
  it: string;
  its: string;
}

export function names(items: readonly string[]): Names {
  const shown = items.slice(0, LISTED);
  const rest = items.length - shown.length;
  const parts = rest > 0 ? [...shown, `${rest} more`] : shown;
  const zh = shown.join('、') + (rest > 0 ? ` 等 ${items.length} 个` : '');
  if (items.length < 2) return { en: parts.join(''), zh, is: 'is', has: 'has', it: 'it', its: 'its' };
  const en = `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
  return { en, zh, is: 'are', has: 'have', it: 'them', its: 'their' };
}

export const addressesOf = (hosts: readonly HostState[]): string[] => hosts.map(({ address }) => address);

/** Returns a host under the address at which Deck signs in, for messages about SSH. */
export const overSsh = <T extends Pick<HostState, 'address' | 'sshAddress'>>(host: T): T => ({
  ...host,
  address: host.sshAddress ?? host.address,
});

/** For a host that may have been renumbered. */
export const ifRenumbered: Remedy = {
  en: 'If the host has a new address, choose “Change ports or addresses…” on the Maintenance → Scaling page instead.',
  zh: '若主机已更换地址，请改为在“运维 → 扩缩容”页选择“修改端口或地址…”。',
  targets: ['operation setup addresses'],
};

/** Names the SSH addresses that are not those of the hosts' nodes, if there are any. */
export function ifSshMoved(hosts: readonly HostState[]): Remedy | undefined {
  const dialled = hosts.flatMap(({ sshAddress }) => sshAddress ?? []);
  if (dialled.length === 0) return undefined;
  const { en, zh } = names(dialled);
  return {
    en: `Deck connects to ${en} for SSH. If that is out of date, edit the SSH address on the Hosts page.`,
    zh: `Deck 通过 ${zh} 连接 SSH。若该地址已过时，请在“主机”页修改 SSH 地址。`,
    targets: ['POST /hosts/{hostId} address'],
  };
}

export const aliasesOf = (nodes: readonly NodeState[]): string[] => nodes.map(({ alias }) => alias);

/** Names up to two hosts, and counts more. For titles and buttons. */
export function fewHosts(hosts: readonly HostState[]): Names {
  const counts = { en: `${hosts.length} hosts`, zh: `${hosts.length} 台主机` };
  return { ...names(hosts.map(hostLabel)), ...(hosts.length > 2 && counts) };
}

/** Names up to three nodes, and counts more. For titles and buttons. */
export function fewNodes(nodes: readonly NodeState[]): Names {
  const counts = { en: `${nodes.length} nodes`, zh: `${nodes.length} 个节点` };
  return { ...names(aliasesOf(nodes)), ...(nodes.length > 3 && counts) };
}

export const withSites = (nodes: readonly NodeState[]): Names =>
  names(nodes.map(({ alias, host, port }) => `${alias} (${host}:${port})`));

/** Lists every port, because the reader copies them into a firewall. */
export const portList = (ports: readonly number[]): string =>
  [...new Set(ports)].sort((a, b) => a - b).join(', ');

/** Joins the sentences that apply. Chinese keeps a space only beside a name or a number. */
export function sentences(...parts: (Remedy | false | undefined)[]): Remedy {
  const texts = parts.flatMap((part) => part || []);
  return {
    en: texts.map(({ en }) => (texts.length > 1 && /[^.!?:]$/.test(en) ? `${en}.` : en)).join(' '),
    zh: texts
      .map(({ zh }) => (texts.length > 1 && /[^。！？：]$/.test(zh) ? `${zh}。` : zh))
      .join('')
      .replace(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, ''),
    ...targetsOf(...texts),
  };
}
