// How a word selects an item. The API and the command line share it.
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';

export interface Named {
  id: string;
  name: string;
  /** Other names that select it. */
  also?: string[] | undefined;
  /** What tells it from others of the same name. */
  detail?: string | undefined;
  /** A host's address in config files. */
  address?: string | undefined;
  /** A host's name in the cluster's spec, such as P1. Pages do not show it. */
  key?: string | undefined;
  /** A host of the cluster, which wins over other hosts with the same address. */
  isOwn?: boolean | undefined;
}

const MAX_LISTED = 20;

export const hostNoun: Text = { en: 'host', zh: '主机' };

export const listed = (items: Named[]): string =>
  items
    .slice(0, MAX_LISTED)
    .map(({ id, name, address, detail = address }) => `${id}  ${name}${detail ? ` (${detail})` : ''}`)
    .concat(items.length > MAX_LISTED ? ['…'] : [])
    .join('\n');

/** Returns the item that an id or name selects, if any. Throws NAME-AMBIGUOUS. */
export function select(noun: Text, items: Named[], text: string): Named | undefined {
  const named = items.filter(({ name, key, also }) => name === text || key === text || also?.includes(text));
  // A hidden key never wins over the name that pages show for another host.
  const own = named.some(({ key }) => key === text) ? [] : named.filter(({ isOwn }) => isOwn);
  const found = [items.filter(({ id }) => id === text), own, named].find((each) => each.length > 0);
  if (!found || found.length === 1) return found?.[0];
  throw new AppError('NAME-AMBIGUOUS', {
    en: `More than one ${noun.en} is called ${show(text)}.`,
    zh: `有多个${noun.zh}名为 ${show(text)}。`,
    seen: listed(found),
    remedy: { en: 'Use one of the listed ids instead.', zh: '请改用所列的某个 ID。' },
  });
}

/** Returns the address in config files of the host that a word selects, if any. Throws NAME-AMBIGUOUS. */
export const hostAddress = (hosts: Named[], text: string): string | undefined =>
  hosts.some(({ address }) => address === text) ? text : select(hostNoun, hosts, text)?.address;
