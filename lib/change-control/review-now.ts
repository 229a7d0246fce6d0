import 'server-only';
import { isNotVisible } from '@/lib/core/access/access';
import { isAppError } from '@/lib/core/errors/errors';
import { unapproved } from '@/lib/core/findings/consent';
import type { Finding } from '@/lib/core/findings/finding';
import { publicError } from '@/lib/core/http/http';
import { joinTexts, type Remedy, type Text } from '@/lib/core/text';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { ChangeRequest } from '@/lib/platform/db/generated/client';
import type { Presence } from '@/lib/runs/outline-view';
import { planChanged } from './errors';
import { hasFingerprint } from './fingerprint';
import { type ExaminedIntent, examineForCluster, storedReview } from './intent';
import type { RequestRef, StoredReview } from './schemas';
import { sameChange, settingReview } from './setting-requests';
import { isSetting } from './settings';
import { payloadOf, reviewedOf } from './store';

/** A request, reviewed again for its approver. */
interface ReviewNow {
  /** Absent if the request could not be examined. */
  review: StoredReview | undefined;
  /** What differs from the requester's review. */
  changed: Text[];
  /** The error in which an approval would end. */
  obstacle: { code: string; text: Text; remedy?: Remedy } | undefined;
}

/** Returns whether planning failed permanently. An object that is only hidden from the approver still exists. */
const isOutdated = (error: unknown): boolean =>
  isAppError(error) && error.code === 'NOT-FOUND' && !isNotVisible(error);

/** Plans a request again. Throws CHANGE-PLAN-CHANGED if the plan differs, after it has called `seen`. */
export async function samePlan(
  row: ChangeRequest,
  actor: Actor,
  seen?: (subject: ExaminedIntent) => void,
): Promise<ExaminedIntent> {
  const { intent, fingerprint } = payloadOf(row);
  try {
    const subject = await examineForCluster(intent, actor);
    seen?.(subject);
    if (hasFingerprint(subject, fingerprint)) return subject;
  } catch (thrown) {
    if (!isOutdated(thrown)) throw thrown;
  }
  throw planChanged();
}

const presences: Record<Presence, Text> = {
  running: { en: 'up', zh: '运行中' },
  down: { en: 'down', zh: '已停止' },
  unknown: { en: 'in an unknown state', zh: '状态未知' },
  absent: { en: 'not in the cluster', zh: '不在集群中' },
};

function changedNodes(then: StoredReview, now: StoredReview): Text[] {
  const earlier = then.summary?.nodes;
  if (!earlier) return [];
  return (now.summary?.nodes ?? []).flatMap(({ alias, host, before }) => {
    const was =
      presences[earlier.find((each) => each.alias === alias && each.host === host)?.before ?? 'absent'];
    const is = presences[before];
    if (was === is) return [];
    return {
      en: `${alias} was ${was.en}, and is now ${is.en}.`,
      zh: `${alias} 申请时${was.zh}，现在${is.zh}。`,
    };
  });
}

const notAccepted: Text = {
  en: 'The requester has not accepted this, so the run cannot start while it lasts.',
  zh: '申请人未接受此项，因此在其消除之前任务无法开始。',
};

function newFindings({ findings: then }: StoredReview, { findings: now }: StoredReview): Text[] {
  const open: Finding[] = unapproved(now, then);
  const keyOf = ({ rule, severity, host, alias }: Finding): string => [rule, severity, host, alias].join();
  const known = new Set(then.map(keyOf));
  return now.flatMap((each) => {
    if (open.includes(each)) return joinTexts(each.message, notAccepted);
    return each.severity === 'info' || known.has(keyOf(each)) ? [] : each.message;
  });
}

/** Reviews an open request with the cluster as it is now. Changes nothing, because a fault may pass. */
export async function reviewNow({ clusterId, id }: RequestRef, actor: Actor): Promise<ReviewNow> {
  const row = await db().changeRequest.findFirstOrThrow({ where: { id, clusterId } });
  const then = reviewedOf(row);
  const now: ReviewNow = { review: undefined, changed: [], obstacle: undefined };
  try {
    const { intent } = payloadOf(row);
    const stored: { kind: string } = intent;
    if (isSetting(stored)) now.review = settingReview(await sameChange(db(), row, stored));
    else
      await samePlan(row, actor, (subject) => {
        now.review = storedReview(intent, subject, then.estimateMs);
        now.changed = [...changedNodes(then, now.review), ...newFindings(then, now.review)];
      });
  } catch (error) {
    now.obstacle = publicError(error);
  }
  return now;
}
