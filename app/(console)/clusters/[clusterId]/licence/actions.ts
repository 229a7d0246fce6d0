'use server';

import { z } from 'zod';
import { defineAction } from '@/lib/identity/auth/action';
import { storeKept } from '@/lib/operations/licence/host-files';
import { asChange } from '../../../change';

const Id = z.string().max(64);

/** Stores a licence file that an earlier replacement saved on a host. Returns the licence id. */
export const storeKeptAction = defineAction(
  'operator',
  z.object({ clusterId: Id, hostId: Id, dir: z.string().max(1000), name: z.string().max(100) }),
  asChange(storeKept),
  { exempt: 'deck-only' },
);
