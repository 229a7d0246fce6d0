import { z } from 'zod';
import { AppError } from '@/lib/core/errors';
import { defineRoute } from '@/lib/identity/auth/route';
import { setVisible } from '@/lib/monitoring/status/live-stream';

const Body = z.object({ stream: z.uuid(), aliases: z.array(z.string().max(200)).max(1000) });

/** Reports which rows a tab shows, so that their metrics are sent first and exactly. */
export const POST = defineRoute(
  'viewer',
  Body,
  ({ stream, aliases }) => {
    if (setVisible(stream, aliases)) return new Response(null, { status: 204 });
    throw new AppError('NOT-FOUND', {
      en: 'The connection that sends live status updates to this page has closed.',
      zh: '该实时状态事件流已结束。',
    });
  },
  { on: 'any', exempt: 'reads' },
);
