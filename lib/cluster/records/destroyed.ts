// A destroyed cluster keeps its row, for its history, its backups and the way back.

import { type AppError, refusalOf } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { destroyed } from '@/lib/state/refusals/unfinished';
import type { StoredInstallation } from './layout';

/** `partial`: its files are being set aside or put back. In the other states it has no nodes, hosts or installations. */
export type DestroyState = 'partial' | 'aside' | 'deleted';

export const destroyStates: Record<DestroyState, Text> = {
  partial: { en: 'partly destroyed', zh: '销毁未完成' },
  aside: { en: 'files set aside', zh: '文件已移开' },
  deleted: { en: 'files deleted', zh: '文件已删除' },
};

export interface Destroyed extends Pick<ClusterSpec, 'nodes' | 'hosts'> {
  state: DestroyState;
  /** Deletion has begun, so there is no way back. */
  isFinal?: true;
  /** A deletion reached no files. The way back stays, but the hosts may be lost, so the record may go. */
  isAbandoned?: true | undefined;
  name: string;
  deployedAt: string | null;
  members: { id: string; address: string }[];
  installations: StoredInstallation[];
  /** The directories in which files were set aside. */
  roots: { hostId: string; address: string; root: string }[];
  /** The users of the removed services, by host id and alias. */
  services: Record<string, { user: string; enabled: boolean }>;
}

export const destroyedOf = ({ progress }: { progress: unknown }): Destroyed | undefined =>
  (progress as { destroyed?: Destroyed } | null)?.destroyed;

/** What is still set aside of a cluster that came back without a host or a disk. */
export const strandedOf = ({ progress }: { progress: unknown }): Destroyed | undefined =>
  (progress as { stranded?: Destroyed } | null)?.stranded;

export const mayRemove = (was: Destroyed): boolean =>
  was.state === 'deleted' || (was.state === 'aside' && was.isAbandoned === true);

export const clusterDestroyed = (): AppError => refusalOf([destroyed]);
