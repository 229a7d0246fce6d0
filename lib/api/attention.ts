import { z } from 'zod';
import { CONDITIONS } from '@/lib/state/condition';
import { VERDICTS } from '@/lib/table-backups/policies/verdict';
import { named, Text, Time } from './schemas';

export const Attention = named(
  'Attention',
  z.object({
    condition: z.enum(CONDITIONS).describe('The state of the nodes, in one word.'),
    cause: Text.optional().describe('What is most broken, or the worst risk of a healthy cluster.'),
    disk: z
      .object({ alias: z.string(), share: z.number().describe('The used part, from 0 to 1.') })
      .optional()
      .describe('The fullest disk that a running node reports.'),
    backup: z.object({
      at: Time.optional().describe('The last table backup of the database that has waited longest.'),
      missing: Text.optional().describe('Why `at` is absent.'),
      verdict: z.enum(VERDICTS).optional().describe('The state of the least protected database.'),
    }),
    restarts: z.number().describe('The number of nodes that must restart to apply a configuration change.'),
    drift: z.number().nullable().describe('The number of entries changed outside Deck. Null if unknown.'),
    incidents: z.number().describe('The number of incidents that were open in the last seven days.'),
    openIncidents: z.number(),
  }),
);
