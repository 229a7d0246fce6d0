'use server';

import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { CreateTokenInput } from '@/lib/identity/tokens/schemas';
import { createToken, revokeToken } from '@/lib/identity/tokens/tokens';
import { asChange } from '../../change';

const page = '/settings/tokens';

export const createTokenAction = defineAction('viewer', CreateTokenInput, asChange(createToken, page), {
  on: 'any',
  exempt: 'deck-only',
});

export const revokeTokenAction = defineAction(
  'viewer',
  z.object({ id: z.string().max(100) }),
  asChange(revokeToken, page),
  { on: 'any', exempt: 'deck-only' },
);
