import { dequal } from 'dequal/lite';
import { metricNames, type NodeMetric } from '@/lib/core/dolphindb/perf-columns';
import type { ClusterStatus, Figure, NodeStatus } from './types';
import { type FigureRow, headKeys, nodeKeys, quantise, type StatusDelta, type WireSnapshot } from './wire';

/** Up to this many nodes, all metrics are sent exactly. Larger clusters get exact values for visible rows. */
export const EXACT_NODES = 64;

export type Sent = { event: 'snapshot'; data: WireSnapshot } | { event: 'delta'; data: StatusDelta };

export interface SendOptions {
  /** Aliases of the visible rows, whose metrics are exact and sent first. */
  visible?: ReadonlySet<string>;
  /** The byte budget for metrics of rows off screen. The rest wait for their turn. */
  maxBytes?: number;
}

interface SentNode {
  node: NodeStatus;
  /** Values that the browser has, by position in `metricNames`; undefined where the server has no such column. */
  values: (Figure | undefined)[];
  /** The metrics that `values` was last compared with, and whether exactly. */
  compared?: [NodeStatus['figures'], boolean];
}

type Observation = (node: NodeStatus) => boolean;

const valueAt = (node: NodeStatus, at: number, exact: boolean): Figure | undefined => {
  const name = metricNames[at];
  const figure = name && node.figures[name];
  return name === undefined || figure === undefined || exact ? figure : quantise(name, figure);
};

function valuesOf(node: NodeStatus, exact: boolean): SentNode['values'] {
  return metricNames.map((_, at) => valueAt(node, at, exact));
}

function withoutFigures({ figures: _, ...rest }: NodeStatus): Omit<NodeStatus, 'figures'> {
  return rest;
}

/** Returns the fields of `keys` that differ, with null for those that are gone. */
function difference<T extends object>(before: T, after: T, keys: (keyof T)[]): object | undefined {
  const differing = keys.filter((key) => before[key] !== after[key] && !dequal(before[key], after[key]));
  if (differing.length === 0) return undefined;
  return Object.fromEntries(differing.map((key) => [key, after[key] ?? null]));
}

/**
 * Tracks what one browser has been sent about one cluster and computes what it still needs. Has no other side
 * effects.
 */
export class WireSender {
  private lastSent: ClusterStatus | undefined;
  private nodes: SentNode[] = [];
  private turn = 0;
  /** Some metrics are waiting for their turn or for their row to become visible. */
  private behind = false;

  /** Forces a full comparison after the visible rows change. */
  sightChanged(): void {
    this.behind = true;
  }

  /** Returns the next event, or undefined if the browser is up to date. Only metrics are ever deferred. */
  next(
    status: ClusterStatus,
    { visible, maxBytes = Number.POSITIVE_INFINITY }: SendOptions = {},
  ): Sent | undefined {
    const exact: Observation = (node) =>
      status.nodes.length <= EXACT_NODES || visible?.has(node.alias) === true;
    const { lastSent } = this;
    if (!lastSent || !this.fits(status)) return this.snapshot(status, exact);
    if (lastSent.seq === status.seq && !this.behind) return undefined;
    const head = difference(lastSent, status, headKeys);
    const changes = this.plainChanges(status);
    const figures = this.figureRows(status, exact, maxBytes);
    this.nodes.forEach((sent, at) => {
      sent.node = status.nodes[at] ?? sent.node;
    });
    this.lastSent = status;
    if (!head && changes.length === 0 && figures.length === 0) {
      // Nothing was sent, so the next delta must refer to the `seq` that the browser has.
      this.lastSent = { ...status, seq: lastSent.seq };
      return undefined;
    }
    const data: StatusDelta = {
      clusterId: status.clusterId,
      base: lastSent.seq,
      seq: status.seq,
      at: status.at,
      ...(head ? { head } : {}),
      ...(changes.length > 0 ? { nodes: changes } : {}),
      ...(figures.length > 0 ? { figures } : {}),
    };
    return { event: 'delta', data };
  }

  /** A delta identifies nodes by position and cannot add or remove columns. */
  private fits(status: ClusterStatus): boolean {
    return (
      this.lastSent?.clusterId === status.clusterId &&
      this.nodes.length === status.nodes.length &&
      status.nodes.every((node, at) => {
        const sent = this.nodes[at];
        if (!sent || sent.node === node) return sent !== undefined;
        return (
          sent.node.alias === node.alias &&
          metricNames.every(
            (name, column) => (sent.values[column] === undefined) === (node.figures[name] === undefined),
          )
        );
      })
    );
  }

  private snapshot(status: ClusterStatus, exact: Observation): Sent {
    this.lastSent = status;
    this.turn = 0;
    this.behind = false;
    this.nodes = status.nodes.map((node) => ({ node, values: valuesOf(node, exact(node)) }));
    const figures = this.nodes.flatMap(({ values }, at) => {
      const columns = values.flatMap((value, column) => (value === undefined ? [] : [column]));
      return columns.length > 0 ? [rowOf(at, columns, values)] : [];
    });
    return { event: 'snapshot', data: { ...status, nodes: status.nodes.map(withoutFigures), figures } };
  }

  private plainChanges(status: ClusterStatus): NonNullable<StatusDelta['nodes']> {
    return status.nodes.flatMap((node, at) => {
      const before = this.nodes[at]?.node;
      if (!before || before === node) return [];
      const change = difference(before, node, nodeKeys as (keyof NodeStatus)[]);
      return change ? [[at, change] as const] : [];
    }) as NonNullable<StatusDelta['nodes']>;
  }

  private figureRows(status: ClusterStatus, exact: Observation, maxBytes: number): FigureRow[] {
    const rows: FigureRow[] = [];
    const total = status.nodes.length;
    status.nodes.forEach((node, at) => {
      if (!exact(node)) return;
      const row = this.rowAt(at, node, true);
      if (row) rows.push(row);
    });
    let bytes = 0;
    this.behind = false;
    for (let step = 0; step < total; step++) {
      const at = (this.turn + step) % total;
      const node = status.nodes[at];
      if (!node || exact(node)) continue;
      if (bytes >= maxBytes) {
        this.turn = at;
        this.behind = true;
        break;
      }
      const row = this.rowAt(at, node, false);
      if (!row) continue;
      rows.push(row);
      bytes += JSON.stringify(row).length + 1;
    }
    return rows;
  }

  private rowAt(at: number, node: NodeStatus, exact: boolean): FigureRow | undefined {
    const sent = this.nodes[at];
    if (!sent || (sent.compared?.[0] === node.figures && sent.compared[1] === exact)) return undefined;
    sent.compared = [node.figures, exact];
    const columns: number[] = [];
    for (let column = 0; column < metricNames.length; column++) {
      const value = valueAt(node, column, exact);
      const known = sent.values[column];
      if (value === undefined || known === undefined || value === known) continue;
      if (!exact && value === quantise(metricNames[column] as NodeMetric, known)) continue;
      sent.values[column] = value;
      columns.push(column);
    }
    return columns.length > 0 ? rowOf(at, columns, sent.values) : undefined;
  }
}

function rowOf(at: number, columns: number[], values: SentNode['values']): FigureRow {
  const bits = columns.reduce((mask, column) => mask | (1 << column), 0);
  return [at, bits, ...columns.map((column) => values[column] ?? null)];
}
