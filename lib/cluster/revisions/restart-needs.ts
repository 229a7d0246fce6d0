import { parameter } from '@/lib/core/config/catalogue';
import { entriesOf, parseCfg } from '@/lib/core/config/cfg';
import type { ConfigDocument } from '@/lib/core/config/document';
import { expandForNode, type Setting } from '@/lib/core/config/expand';
import { entryChanges } from '@/lib/core/config/merge';
import { parseNodes } from '@/lib/core/config/nodes-file';
import { isSecret } from '@/lib/core/config/secret-values';
import type { OnlineOffer, OpenSetting, RestartNeed } from './types';

/** The effect of a change on running nodes. */
export interface Effect {
  /** Nodes that must be restarted if no value is set online. */
  restart: RestartNeed[];
  /** Parameters that can also be set online. */
  online: OnlineOffer[];
}

interface Changed {
  name: string;
  value: string | undefined;
}

type Texts = Map<string, ConfigDocument>;

const byKey = (documents: readonly ConfigDocument[]): Texts =>
  new Map(documents.map((document) => [document.key, document]));

function settingsOf(texts: Texts): Setting[] {
  return entriesOf(parseCfg(texts.get('cluster.cfg')?.text ?? ''));
}

function rowsOf(texts: Texts) {
  const { rows } = parseNodes(texts.get('cluster.nodes')?.text ?? '');
  return rows.flatMap(({ site, mode, raw }) => (site ? [{ ...site, mode, raw }] : []));
}

/** The values that differ for one data or compute node once wildcards and macros are expanded. */
function workerChanges(before: Setting[], after: Setting[], alias: string): Changed[] {
  const was = expandForNode(before, alias);
  const is = expandForNode(after, alias);
  return [...new Set([...was.keys(), ...is.keys()])].flatMap((name) => {
    const value = is.get(name)?.value;
    return was.get(name)?.value === value ? [] : [{ name, value }];
  });
}

/** Controllers read the rows at startup. A node whose own row changed also needs a restart. */
function rowChanges(before: Texts, after: Texts): Map<string, Changed[]> {
  const was = rowsOf(before);
  const is = rowsOf(after);
  const lines = (rows: typeof was) => rows.map(({ raw }) => raw.replace(/\s/g, ''));
  const old = new Set(lines(was));
  const now = new Set(lines(is));
  const changed = [...was, ...is].filter(({ raw }) => {
    const line = raw.replace(/\s/g, '');
    return !(old.has(line) && now.has(line));
  });
  if (changed.length === 0) return new Map();
  const others = is.some(({ mode }) => mode === 'controller') ? is : was;
  const controllers = others.filter(({ mode }) => mode === 'controller');
  const kept = changed.filter(
    ({ alias }) => was.some((row) => row.alias === alias) && is.some((row) => row.alias === alias),
  );
  return new Map(
    [...controllers, ...kept].map(({ alias }) => [alias, [{ name: 'cluster.nodes', value: undefined }]]),
  );
}

function ownChanges(before: Texts, after: Texts): Map<string, Changed[]> {
  const changes = new Map<string, Changed[]>();
  for (const { key, kind, alias, text } of after.values()) {
    const old = before.get(key);
    // A new config file belongs to a node that has not started yet.
    if (alias === undefined || !old) continue;
    const list = entryChanges(kind, old.text, text).map(({ name, after: value }) => ({ name, value }));
    if (list.length > 0) changes.set(alias, list);
  }
  return changes;
}

function allChanges(before: Texts, after: Texts): Map<string, Changed[]> {
  const changes = ownChanges(before, after);
  const add = (alias: string, list: Changed[]) => {
    if (list.length > 0) changes.set(alias, [...(changes.get(alias) ?? []), ...list]);
  };
  for (const [alias, list] of rowChanges(before, after)) add(alias, list);
  const was = settingsOf(before);
  const is = settingsOf(after);
  const rows = rowsOf(before);
  for (const { alias, mode, host } of rows.filter(
    (row) => row.mode === 'datanode' || row.mode === 'computenode',
  )) {
    const stays = rowsOf(after).some((row) => row.alias === alias && row.mode === mode);
    if (!stays) continue;
    add(alias, workerChanges(was, is, alias));
    // An agent passes enableHTTPS on to the nodes that it starts.
    const agent = rows.find((row) => row.mode === 'agent' && row.host === host);
    add(alias, changes.get(agent?.alias ?? '')?.filter(({ name }) => name === 'enableHTTPS') ?? []);
  }
  return changes;
}

function isOnline({ name, value }: Changed): boolean {
  return value !== undefined && parameter(name)?.onlineEffective === true;
}

/** Returns the nodes whose values a change affects, and the values that can be set online. */
export function effectOf(before: readonly ConfigDocument[], after: readonly ConfigDocument[]): Effect {
  const changes = allChanges(byKey(before), byKey(after));
  const offers = new Map<string, OnlineOffer>();
  for (const [alias, list] of changes) {
    for (const each of list.filter(isOnline)) {
      const value = each.value ?? '';
      const offer = offers.get(`${each.name}=${value}`) ?? { name: each.name, value, aliases: [] };
      offer.aliases.push(alias);
      offers.set(`${each.name}=${value}`, offer);
    }
  }
  const restart = [...changes].map(([alias, list]) => ({
    alias,
    names: [...new Set(list.map(({ name }) => name))],
  }));
  return { restart, online: [...offers.values()] };
}

/** Returns the restarts still needed after the online values are set. */
export function withoutOnline({ restart, online }: Effect): RestartNeed[] {
  return restart.flatMap(({ alias, names }) => {
    const rest = names.filter(
      (name) => !online.some((offer) => offer.name === name && offer.aliases.includes(alias)),
    );
    return rest.length > 0 ? [{ alias, names: rest }] : [];
  });
}

/** The server's default for a parameter, if known. */
export const defaultOf = (name: string): string | undefined => {
  const known = parameter(name)?.default;
  return known === null || known === undefined || known === '' ? undefined : String(known);
};

/** Returns the settings whose running value may differ from the last revision, for a node that started with the first. An online setting counts if any revision changed it, because only the node knows its current value. */
export function openSettings(revisions: readonly ConfigDocument[][], alias: string): OpenSetting[] {
  const texts = revisions.map(byKey);
  const changes = (from: number, to: number) =>
    allChanges(texts.at(from) ?? new Map(), texts.at(to) ?? new Map()).get(alias) ?? [];
  const differing = new Set(changes(0, -1).map(({ name }) => name));
  const touched = new Map(
    texts.slice(1).flatMap((_, i) => changes(i, i + 1).map(({ name, value }) => [name, value] as const)),
  );
  return [...touched].flatMap(([name, value]) => {
    const wanted = parameter(name)?.onlineEffective ? (value ?? defaultOf(name)) : undefined;
    if (wanted !== undefined && !isSecret(name)) return [{ name, online: wanted }];
    return differing.has(name) ? [{ name }] : [];
  });
}

/** A value is undefined if the files do not set it. */
export interface SettingChange {
  name: string;
  from: string | undefined;
  to: string | undefined;
}

/** Returns the settings of one node that differ between two revisions. */
export function settingChanges(
  before: readonly ConfigDocument[],
  after: readonly ConfigDocument[],
  alias: string,
): SettingChange[] {
  const undone = allChanges(byKey(after), byKey(before)).get(alias);
  return (allChanges(byKey(before), byKey(after)).get(alias) ?? []).map(({ name, value }) => ({
    name,
    from: undone?.find((each) => each.name === name)?.value,
    to: value,
  }));
}
