import { type Parameter, parameter } from '@/lib/core/config/catalogue';
import { parseEntry } from '@/lib/core/config/cfg';
import { entriesIn } from '@/lib/core/config/edit';
import { expandForNode, matchOf, type Setting } from '@/lib/core/config/expand';
import { isWorker } from './nodes';
import type { NodeSpec } from './spec';

/** One line of cluster.cfg and its effect on the nodes. */
export interface NodeRow {
  line: number;
  /** The whole left side. */
  key: string;
  qualifier: string;
  name: string;
  value: string;
  parameter?: Parameter;
  /** Aliases of the data and compute nodes that it applies to. */
  matches: string[];
  /** The matched nodes for which another line wins, with that line's number. */
  shadowed: { alias: string; line: number }[];
}

/** Returns the aliases of the nodes that cluster.cfg applies to. */
export function workersOf(nodes: readonly NodeSpec[]): string[] {
  return nodes.filter(isWorker).map((n) => n.alias);
}

interface Line extends Setting {
  line: number;
  key: string;
}

function linesOf(text: string): Line[] {
  return entriesIn('cluster.cfg', text).map(({ line, key, value }) => {
    const { qualifier, name = key } = parseEntry(`${key}=`, line) ?? {};
    return { line, key, name, value, ...(qualifier === undefined ? {} : { qualifier }) };
  });
}

/** Returns the lines of cluster.cfg with the nodes that each applies to, and where a more specific or later line wins. */
export function nodeRows(text: string, aliases: readonly string[]): NodeRow[] {
  const lines = linesOf(text);
  const winners = new Map(aliases.map((alias) => [alias, expandForNode(lines, alias)]));
  const matching = new Map<string, string[]>();
  const matchesOf = (qualifier: string | undefined) => {
    const known = matching.get(qualifier ?? '');
    if (known) return known;
    const found = aliases.filter((alias) => matchOf({ qualifier }, alias));
    matching.set(qualifier ?? '', found);
    return found;
  };
  return lines.map(({ line, key, qualifier, name, value }) => {
    const known = parameter(name);
    const own = matchesOf(qualifier);
    return {
      line,
      key,
      qualifier: qualifier ?? '',
      name,
      value,
      ...(known ? { parameter: known } : {}),
      matches: own,
      shadowed: own.flatMap((alias) => {
        const winner = winners.get(alias)?.get(name)?.setting.line ?? line;
        return winner === line ? [] : [{ alias, line: winner }];
      }),
    };
  });
}

/** One value that a node gets, and the line that decides it. */
export interface EffectiveRow {
  name: string;
  value: string;
  line: number;
  key: string;
  /** Other lines that apply to this node but are overridden. */
  losers: { line: number; key: string; value: string }[];
}

/** Returns every value that one node gets from cluster.cfg, by name. */
export function effectiveRows(text: string, alias: string): EffectiveRow[] {
  const lines = linesOf(text);
  return [...expandForNode(lines, alias).values()]
    .map(({ name, value, setting }) => {
      const winner = setting as Line;
      return {
        name,
        value,
        line: winner.line,
        key: winner.key,
        losers: lines.filter((l) => l.name === name && l.line !== winner.line && matchOf(l, alias)),
      };
    })
    .sort((a, b) => a.name.localeCompare(b.name));
}

/** Returns the left side of a line. */
export const keyOf = (qualifier: string, name: string): string =>
  qualifier === '' ? name : `${qualifier}.${name}`;
