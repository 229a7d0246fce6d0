import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { RoleName } from '@/lib/core/roles';
import type { Exemption } from '@/lib/identity/auth/exemption';

/**
 * Who may use something. The role is needed on the `cluster` that the request is about, on `deck` as a whole, or on `any`
 * cluster. With `any`, the response must leave out the clusters that the user cannot see.
 */
export type Rule = 'public' | `${RoleName} on ${'cluster' | 'deck' | 'any'}`;

/** A test cluster with one row of each common kind. */
export interface ClusterFixture {
  name: string;
  clusterId: string;
  runId: string;
  alertId: string;
  hostId: string;
}

/** The default export of each file in `areas`. */
export interface Area {
  /** Names look like `saveRuleAction`, `GET /api/runs/[runId]`, `page /alerts` and `API GET /runs/{runId}`. */
  rules: Partial<Record<Rule, string[]>>;
  /** The actions and routes other than GET, by their exemption from the lock on direct changes. */
  changes?: Partial<Record<Exemption | 'locked', string[]>>;
  /** Stores the area's rows for a cluster. Put `target.name` in them, so that a leak shows. */
  arrange?(target: ClusterFixture): Promise<unknown>;
  /** Input fields, path and query parameters by name. `clusterId`, `runId` and `hostId` are always given. */
  inputs?: Record<string, (target: ClusterFixture) => object>;
}

/** Returns the tables of all areas. */
export function loadAreas(): Promise<Area[]> {
  const dir = path.join(import.meta.dirname, 'areas');
  return Promise.all(readdirSync(dir).map(async (file) => (await import(path.join(dir, file))).default));
}
