import type { Cluster } from '@/lib/api/requests/clusters';
import { zoned } from '@/lib/core/format/zones';
import type { Text } from '@/lib/core/text';
import type { Api } from '../api';
import type { ClientCommand } from '../context';
import { countOf } from '../count-flag';
import { EXIT } from '../failure';

export type Column<T> = [heading: Text | string, cell: (item: T) => Text | string | null | undefined];

interface Wanted {
  api: Api;
  cluster: Cluster | undefined;
  all: boolean;
  /** Reading more items than this is wasted. */
  most: number;
}

interface List<T> {
  /** The field of the JSON result. */
  key: string;
  read(wanted: Wanted): Promise<T[]>;
  columns: Column<T>[];
  /** A last column, which is left out while all its cells are empty. */
  remark?: Column<T>;
  /** The default of --limit, for a history that only grows. */
  limit?: number;
  /** Says what to do about an empty list. */
  empty: Text;
  /** Says what to do with an item. */
  hint?: Text;
}

export const CLUSTER: Text = { en: 'CLUSTER', zh: '集群' };
export const STATE: Text = { en: 'STATE', zh: '状态' };

export const timeOf = (iso: string): string => zoned(Date.parse(iso));

/** Returns the headings and a row for each item. */
export const rowsOf = <T>(columns: Column<T>[], items: T[]): (Text | string)[][] => [
  columns.map(([heading]) => heading),
  ...items.map((item) => columns.map(([, cell]) => cell(item) || '-')),
];

/** Makes the command `… list [CLUSTER]`. Standard output gets only the table. */
export function listCommand<T>(list: List<T>): ClientCommand {
  return async (argument, { api, out, flags }) => {
    const all = flags.all ?? false;
    const limit = countOf('limit', flags.limit, 1) ?? (all ? undefined : list.limit) ?? Infinity;
    const name = argument || flags.cluster;
    const cluster = name ? await api.cluster(name) : undefined;
    const found = await list.read({ api, cluster, all, most: limit + 1 });
    const items = found.slice(0, limit);
    const more = found.length > limit;
    out.result({ [list.key]: items, more });
    const remark = list.remark && items.some(list.remark[1]) ? [list.remark] : [];
    if (items.length > 0) out.table(rowsOf([...list.columns, ...remark], items));
    if (more)
      out.progress({
        en: `Showing the first ${limit}. For more, use a higher --limit, or --all without --limit.`,
        zh: `仅显示前 ${limit} 条。如需更多，请调大 --limit，或改用 --all。`,
      });
    const advice = items.length > 0 ? list.hint : list.empty;
    if (advice && !out.json) out.progress(advice);
    return EXIT.ok;
  };
}
