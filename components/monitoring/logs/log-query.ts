import type { InputOf } from '@/lib/api/requests';
import { writeCursors } from '@/lib/monitoring/logs/cursors';
import { readMoment } from '@/lib/monitoring/logs/format';
import { selectedNodes } from '@/lib/monitoring/logs/selection';
import {
  type LogCursor,
  type LogKind,
  type LogLevel,
  type LogNode,
  type LogTransport,
  logKinds,
  logLevels,
  logTransports,
} from '@/lib/monitoring/logs/types';

/** The page's view state, all of which is kept in the URL. */
export interface LogQuery {
  nodes: string[];
  kind: LogKind;
  via: LogTransport;
  levels: LogLevel[];
  text: string;
  matchCase: boolean;
  /** The time to jump to, or '' for the newest entries. */
  at: string;
  follow: boolean;
}

/** The maximum number of nodes that the server reads at once. */
export const maxNodes = 12;

const listOf = (value: string | null) => (value ?? '').split(',').filter(Boolean);
const oneOf = <T extends string>(values: readonly T[], value: string | null): T =>
  values.find((each) => each === value) ?? (values[0] as T);

/** Parses the page's URL. */
export function readQuery(params: Pick<URLSearchParams, 'get'>, nodes: LogNode[]): LogQuery {
  const at = params.get('at') ?? '';
  return {
    nodes: selectedNodes(params, nodes, maxNodes),
    kind: oneOf(logKinds, params.get('kind')),
    via: oneOf(logTransports, params.get('via')),
    levels: listOf(params.get('levels')).filter((level): level is LogLevel =>
      (logLevels as readonly string[]).includes(level),
    ),
    text: params.get('text') ?? '',
    matchCase: params.get('case') === '1',
    at: readMoment(at) ? at : '',
    follow: params.get('follow') === '1',
  };
}

/** Returns the URL parameters of the page. */
export function writeQuery(query: LogQuery): URLSearchParams {
  const { nodes, kind, via, levels, text, matchCase, at, follow } = query;
  const all = {
    nodes: nodes.join(','),
    kind: kind === 'log' ? '' : kind,
    via: via === 'auto' ? '' : via,
    levels: levels.join(','),
    text,
    case: matchCase ? '1' : '',
    at: follow ? '' : at,
    follow: follow ? '1' : '',
  };
  // An empty `nodes` stays: without it, the page would show its default nodes again.
  return new URLSearchParams(Object.entries(all).filter(([key, value]) => key === 'nodes' || value !== ''));
}

export type PageInput = Omit<InputOf<'readLogs'>, 'clusterId'>;

/** Returns the input of a request for a part of the logs. */
export function pageInput(
  { kind, via, levels, text, matchCase, at }: LogQuery,
  nodes: string[],
  to: PageInput['to'],
  cursors: Record<string, LogCursor> = {},
): PageInput {
  return {
    nodes: nodes.join(),
    kind,
    via,
    levels: levels.join(),
    text,
    case: matchCase ? '1' : '0',
    to,
    at: to === 'at' ? at : undefined,
    cursors: writeCursors(cursors) || undefined,
  };
}
