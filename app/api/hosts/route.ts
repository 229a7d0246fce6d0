import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { hostsNow } from '@/lib/monitoring/status/hosts';

export const GET = defineRoute('viewer', z.object({}), (_input, { user }) => hostsNow(user.access), {
  on: 'any',
});
