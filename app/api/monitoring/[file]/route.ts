import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { download } from '@/lib/core/http/download';
import { defineRoute } from '@/lib/identity/auth/route';

const Input = z.object({ file: z.enum(['deck-rules.yml', 'deck-dashboard.json']) });

/** The Prometheus alert rules and the Grafana dashboard. The release has `docs` beside the server. */
export const GET = defineRoute(
  'viewer',
  Input,
  async ({ file }) => {
    const text = await readFile(path.join(process.cwd(), 'docs', 'prometheus', file), 'utf8');
    return download(file, file.endsWith('.json') ? 'application/json' : 'application/yaml', text);
  },
  { on: 'any' },
);
