import type { Actor } from '@/lib/platform/audit/write';

interface Request {
  note: string;
  requester: unknown;
  approver: unknown;
}

/**
 * Returns a user who acts on a change request. Their entries have the request's note and name its parties, so that a
 * search for a ticket finds them all. The user's own note becomes the comment.
 */
export function onRequest({ note, requester, approver }: Request, by: Actor, comment = by.note): Actor {
  const ofRequest = {
    requester: (requester as Actor).userName,
    approver: (approver as Actor | null)?.userName,
    comment: comment || undefined,
  };
  return { ...by, note, ofRequest };
}
