import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { hostsNow } from '@/lib/status/hosts';

export const GET = defineRoute('viewer', z.object({}), (_input, { user }) => hostsNow(user.access), {
  on: 'any',
});
