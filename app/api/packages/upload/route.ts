import { z } from 'zod';
import { defineRoute } from '@/lib/identity/auth/route';
import { uploadPackage } from '@/lib/inventory/packages/upload';

/** Receives a package as the raw request body, streamed to disk; the name comes in the query. */
export const POST = defineRoute(
  'operator',
  z.object({ name: z.string().max(300) }),
  async ({ name }, { request, actor }) => ({ id: await uploadPackage(request, name, actor) }),
  { raw: true, exempt: 'deck-only' },
);
