import { z } from 'zod';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { SetupInput } from '@/lib/operations/scaling/schemas';
import { Numbered } from '../deploy/file/align';
import { type Difference, SIZED_FIELDS } from '../deploy/file/fields';
import { DeployOptions } from '../deploy/options/schema';
import { Id, UpgradeMethod } from '../upgrade/schemas';

const Label = z.string().max(1000);

export const ChangesInput = z.object({
  spec: ClusterSpec,
  fit: z.array(z.enum(SIZED_FIELDS)).max(100).default([]).describe('Settings that stay as they are.'),
  numbered: Numbered.optional(),
  options: DeployOptions.optional().describe('Only those that are given change.'),
  package: z
    .object({ id: Id.optional(), label: Label, version: z.string().max(40).optional() })
    .optional()
    .describe('It has no id until Deck has it.'),
  licence: z
    .object({ id: Id.optional(), label: Label, base64: z.string().max(200_000).optional() })
    .optional(),
  restart: z.enum(['later', 'rolling']).default('rolling'),
  addresses: SetupInput.shape.addresses.describe('The hosts whose nodes have another address in `spec`.'),
  online: z.boolean().optional(),
  method: UpgradeMethod.optional().describe('Default: the method that Deck recommends.'),
  finalize: z.boolean().optional(),
  note: z.string().max(500).optional(),
});
export type ChangesInput = z.infer<typeof ChangesInput>;

/** A finding about one field of the file. */
export type FieldFinding = Finding & { field?: string | undefined };

/** One operation on the way from the cluster to its file. */
export interface Change {
  /** As in a change request: an operation, `resume`, or a setting. */
  operation: string;
  title: Text;
  /** Absent until an earlier change or an upload has provided what it needs. */
  input?: Record<string, unknown> | undefined;
  differences: Difference[];
  /** What it takes away, by the names that --remove needs. */
  removes?: string[] | undefined;
  /** An earlier change may resolve what blocks it now. */
  dependent?: boolean | undefined;
}

export interface Changes {
  changes: Change[];
  findings: FieldFinding[];
  /** A run that must end before the changes can be worked out or started. */
  waitFor?: string | undefined;
}
