import type { WallTime } from '@/lib/protocols/dolphindb/listing';
import type { RetentionPolicy } from '@/lib/protocols/dolphindb/retention';
import type { Amount, Loss } from '../loss/types';

/** For the dialog. */
export interface RetentionShown {
  database: string;
  /** Absent if the database has no policy yet. */
  before?: RetentionPolicy;
  after: RetentionPolicy;
  /** Data from before this time is past the new retention. */
  limit: WallTime;
  /** It counts as deleting, so it needs an administrator and the database's path. */
  deletes: boolean;
  /** What DolphinDB will delete soon because of the change. */
  loss: Loss;
  /** Past the new retention, but too old for DolphinDB to look at. */
  overlooked: Amount;
}
