import type { ReaderTest } from '@/lib/core/dolphindb/readers';
import type { Text } from '@/lib/core/text';
import { isFuture } from '@/lib/core/time/clock';
import { capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import type { ValueKind } from '@/lib/protocols/dolphindb/capability';
import type { DdbColumn } from '@/lib/protocols/dolphindb/value';
import type { QueryReport } from './queries/result';
import type { Rehearsal } from './rehearsal';

/** One way in which a server function differs from what Deck expects. */
export type Difference = (
  | { kind: 'missing' }
  | { kind: 'arguments'; count: number }
  | { kind: 'column'; column: string }
  | { kind: 'type'; column: string; type: string; wanted: ValueKind }
) & {
  /** The difference prevents Deck from using the function. */
  breaking: boolean;
  /** The difference is known for this server version. */
  expected: boolean;
};

/** The check result of one function on one node. */
export interface FunctionResult {
  name: string;
  node: string;
  differences: Difference[];
  /** Absent when `defs()` does not list it, or gives no limit. */
  maxArguments?: number;
  /** `defs()` lists it, so its argument counts were compared. */
  listed: boolean;
  /** Names and types of its result, never values. Absent when it was not called. */
  columns?: DdbColumn[];
  /** Why a read call could not be checked: an error code, or `NO-SAMPLE` if there was nothing to query. */
  unread?: string;
}

export interface CheckedNode {
  alias: string;
  role: 'controller' | 'datanode' | 'single';
  version: string;
}

/** The result of a compatibility check. It holds no accounts, settings or table data. */
export interface CompatibilityReport {
  /** ISO time. */
  checkedAt: string;
  nodes: CheckedNode[];
  functions: FunctionResult[];
  /** Absent until a user starts a check. An automatic check keeps it. */
  queries?: QueryReport | undefined;
  /** Absent before the first rehearsal. A new check keeps it. */
  rehearsal?: Rehearsal | undefined;
  /** One for each tested server version, the newest last. A new check keeps them. */
  readers?: ReaderTest[] | undefined;
}

/** Returns the test of the readers on the version that Deck last saw. */
export function currentReaderTest(report: CompatibilityReport | undefined): ReaderTest | undefined {
  const { readers = [], nodes = [], checkedAt = '' } = report ?? {};
  const last = readers.at(-1);
  if (!nodes[0] || (last && last.at > checkedAt && !isFuture(Date.parse(last.at), Date.now()))) return last;
  return readers.find(({ version }) => nodes.some((node) => node.version === version));
}

/** Returns what Deck does instead when it cannot use a function as this node has it. */
export const fallbackOf = ({ name, differences }: FunctionResult): Text | undefined =>
  differences.some(({ breaking }) => breaking) ? capabilityOf(name)?.fallback : undefined;

/** Returns a difference as a sentence. */
export function describeDifference(name: string, difference: Difference): Text {
  switch (difference.kind) {
    case 'missing':
      return { en: `The server has no function ${name}.`, zh: `服务器没有 ${name} 函数。` };
    case 'arguments':
      return {
        en: `${name} does not accept ${difference.count} ${difference.count === 1 ? 'argument' : 'arguments'}.`,
        zh: `${name} 不接受 ${difference.count} 个参数。`,
      };
    case 'column':
      return {
        en: `The function ${name} did not return the expected column ${difference.column}.`,
        zh: `${name} 的返回结果缺少 ${difference.column} 列。`,
      };
    case 'type':
      return {
        en: `Column ${difference.column} in the result of ${name} has the unexpected type ${difference.type}.`,
        zh: `${name} 的 ${difference.column} 列类型为 ${difference.type}，与预期不符。`,
      };
  }
}
