import { z } from 'zod';
import { readScreenshot } from '@/lib/entry/manual/read';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute(
  'viewer',
  z.object({ name: z.string().max(100) }),
  async ({ name }) => {
    const screenshot = new Uint8Array(await readScreenshot(name));
    return new Response(screenshot, { headers: { 'Content-Type': 'image/png' } });
  },
  { on: 'any' },
);
