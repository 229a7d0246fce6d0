// What a check declares if Health lists it, but it is no alert rule.
import type { UnsafeLogin } from '@/lib/cluster/records/safe-logins';
import type { Remedy, Text } from '@/lib/core/text';
import type { LoneMetadata } from '@/lib/operations/metadata-backup/lone-metadata';
import type { Check, Observed, Scene } from '../check';
import type { Related } from '../links';
import type { AlertKind } from '../list';

export interface Coverage {
  /** The enabled channels that get any of the cluster's alerts. */
  channels: { id: string; name: string; failing: boolean }[];
  /** The enabled critical rules that reach no channel. */
  unsent: AlertKind[];
}

/** The facts that no alert rule needs. */
export interface Records {
  /** Saved settings that a node does not run with yet. */
  pendingSettings: { alias: string; name: string }[];
  coverage: Coverage;
  upgrade?: { toVersion: string; state: string };
  hasDefaultPassword: boolean;
  unsafeLogins: UnsafeLogin[];
  loneMetadata?: LoneMetadata;
}

/** There is no alert to clear, so every result is a problem. Its `page` replaces the check's. */
export type Found = Omit<Observed, 'state' | 'seen'> & { seen?: string; page?: string };

/** By default it is a warning and a risk. */
export interface HealthCheck<Name extends string = string>
  extends Related<Name>,
    Pick<Observed, 'severity' | 'nature'> {
  name: Text;
  remedy?: Remedy;
  area: Exclude<Check['source'], 'clocks' | undefined> | 'hosts' | 'notifications';
  /** Where it is fixed: absolute, or relative to the cluster. */
  page: string;
  /** Part of setting up a new cluster. */
  nextStep?: boolean;
  judge(scene: Scene, records: Records): Found[];
}

export type HealthChecks = Record<string, HealthCheck>;

export const when = (isTrue: unknown, found: Found): Found[] => (isTrue ? [found] : []);
