import { z } from 'zod';
import { defineRoute } from '@/lib/auth/route';
import { readScreenshot } from '@/lib/manual/read';

export const GET = defineRoute(
  'viewer',
  z.object({ name: z.string().max(100) }),
  async ({ name }) => {
    const picture = new Uint8Array(await readScreenshot(name));
    return new Response(picture, { headers: { 'Content-Type': 'image/png' } });
  },
  { on: 'any' },
);
