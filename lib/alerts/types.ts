import type { Text } from '@/lib/core/text';
import type { Observed, Setting } from './checks/check';
import type { AlertKind } from './checks/list';
import type { Severity } from './severity';

export type Rule = Setting & { kind: AlertKind };

/** The subject is an alias, an address, a job, or empty for the cluster itself. */
export type Observation = Observed & { kind: AlertKind; subject: string };

export type AlertEvent =
  | {
      type: 'raise';
      kind: AlertKind;
      subject: string;
      severity: Severity;
      message: Text;
      seen: string;
      at?: number;
    }
  | {
      type: 'change';
      kind: AlertKind;
      subject: string;
      message: Text;
      seen: string;
      isWorse: boolean;
      severity?: Severity;
    }
  | { type: 'clear'; kind: AlertKind; subject: string };

export type { Scene } from './checks/check';
export type { Clock, EndedRun, Facts, FailedJob, LogHit } from './observe/types';
export { severities } from './severity';
export type { AlertKind, Observed, Severity };
