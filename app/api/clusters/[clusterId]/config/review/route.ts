import { defineRoute } from '@/lib/auth/route';
import { configure } from '@/lib/operations/configure/operation';
import { ChangeInput } from '@/lib/operations/configure/schemas';
import { review } from '@/lib/operations/operation';
import { requireReach } from '@/lib/operations/reach';

/** What a change would do, asked while it is typed; nothing is stored or written. */
export const POST = defineRoute('operator', ChangeInput, async (change, { user }) => {
  await requireReach(user.access, change);
  return review(configure, change);
});
