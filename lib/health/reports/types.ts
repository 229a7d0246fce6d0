import type { Environment } from '@/lib/core/names/cluster-environment';
import type { Locale, Text } from '@/lib/core/text';
import type { Assessment, HealthEntry, HealthSummary, HealthVerdict } from '../types';

export const changeKinds = ['new', 'worse', 'reopened', 'resolved', 'accepted', 'unverified'] as const;
export type ChangeKind = (typeof changeKinds)[number];

/** A problem without its evidence. */
export type Known = Pick<HealthEntry, 'key' | 'area' | 'level' | 'title' | 'subjects' | 'accepted'>;
export type Change = Known & { kind: ChangeKind };

export type ReportSettings = {
  /** Empty for reports on demand only. */
  cron: string;
  timeZone: string;
  language: Locale;
  channelIds: string[];
};

/** Why a channel gets no reports of a cluster. */
export type Obstacle = 'off' | 'filtered' | 'removed';

export interface ReportChannel {
  id: string;
  name: string;
  obstacle?: Obstacle;
}

export interface Recipient extends ReportChannel {
  announcementId?: string;
}

/** A report as it is stored. */
export interface Report {
  clusterName: string;
  environment?: Environment | undefined;
  /** Absent if the schedule created it. */
  createdBy?: string;
  /** Without settings, the reader's language and time zone apply. */
  language?: Locale;
  timeZone?: string;
  health: Assessment;
  previous?: { at: number; verdict: HealthVerdict };
  changes: Change[];
  recipients: Recipient[];
}

export interface Delivery {
  id: string;
  name: string;
  state: Obstacle | 'waiting' | 'retrying' | 'sent' | 'partly' | 'failed' | 'unrecorded';
}

export interface ReportRow extends Pick<HealthSummary, 'verdict' | 'counts' | 'at'> {
  id: string;
  createdBy?: string;
  changes: Text;
  deliveries: Delivery[];
}
