// The catalog names, retention policies, jobs and users of a recovery. Pure.
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { Finding } from '@/lib/core/findings/finding';
import type { PlanStage } from '@/lib/runs/plan';
import { attachStages } from '@/lib/table-backups/restore/surroundings/attach';
import { expiryFindings } from '@/lib/table-backups/restore/surroundings/expiry';
import { gapFindings } from '@/lib/table-backups/restore/surroundings/gaps';
import { afterAttaching, nameState } from '@/lib/table-backups/restore/surroundings/names';
import { attachFindings, unrecordedFindings } from '@/lib/table-backups/restore/surroundings/notes';
import { gapStages } from '@/lib/table-backups/restore/surroundings/result';
import {
  type Restored,
  recordOf,
  type Wanted,
  wantedOf,
} from '@/lib/table-backups/restore/surroundings/wanted';
import { accountSource } from './table-sources';
import type { Recovery } from './types';

/** Sources are newest first, and a database's newest record counts. */
function restoredIn({ sources }: Recovery): Restored[] {
  const all = sources.flatMap(({ manifest, tables }) =>
    [...new Set(tables.map(({ from }) => from))].map((from) => ({ manifest, from, to: from, isNew: true })),
  );
  return all.filter(({ from }, at) => all.findIndex((each) => each.from === from) === at);
}

function wantedBy(recovery: Recovery): Wanted {
  const { after, sources, catalogNames } = recovery;
  const wanted = wantedOf(after.id, restoredIn(recovery), sources[0]?.manifest);
  return { ...wanted, names: [...wanted.names, ...catalogNames] };
}

export function surroundingFindings(recovery: Recovery, at: string): Finding[] {
  const { sources, copy, hasKeys } = recovery;
  const wanted = wantedBy(recovery);
  const databases = restoredIn(recovery);
  const expiring = databases.flatMap((each) => {
    const policy = recordOf(each)?.retention;
    const tables = sources.flatMap((source) => source.tables.filter(({ from }) => from === each.from));
    return policy ? { database: each.to, policy, tables: tables.map(({ table }) => table) } : [];
  });
  const names = afterAttaching(wanted.names, []);
  // Other jobs and users may return with the metadata, which only the run's result can tell.
  const lost = {
    ...wanted,
    policies: [],
    jobs: hasKeys ? [] : wanted.jobs,
    users: copy || accountSource(recovery) ? [] : wanted.users,
  };
  return [
    ...expiryFindings(expiring, Date.parse(at)),
    ...attachFindings(wanted.names.filter((name) => nameState(name, names).state === 'attached')),
    ...gapFindings(lost, { names, policies: {}, users: [] }),
    ...unrecordedFindings(databases, sources[0]?.manifest),
  ];
}

export function surroundingStages(recovery: Recovery): Record<'attach' | 'list', PlanStage[]> {
  const { after, controller } = recovery;
  const wanted = wantedBy(recovery);
  const node = dataHoldersOf(after)[0] ?? controller;
  return {
    attach: attachStages(node, wanted.names),
    list: gapStages(node, wanted),
  };
}
