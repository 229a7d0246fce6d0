import { z } from 'zod';
import { NodeSpec } from '@/lib/core/topology/spec';

const reading = <Schema extends z.ZodType>(name: string, args: Schema) => ({ name, args });

const Versioned = z.object({ version: z.string() });
const NewNode = z.object({
  alias: z.string(),
  computeGroup: z.string().optional(),
  zone: z.string().optional(),
});
const ConfigFile = z.object({ name: z.string(), content: z.string() });
const Joining = z.object({ add: z.array(NodeSpec.omit({ settings: true })) });

/**
 * The steps that `lib/cluster` reads from plans, with only the arguments that it reads. Their actions are in
 * `lib/operations`, which it may not import, so a test in `lib/registry` compares the two.
 */
export const knownSteps = {
  addNodes: reading('add-nodes', z.object({ nodes: z.array(NewNode) })),
  disableUnit: reading('disable-unit', z.object({ node: z.object({ alias: z.string() }) })),
  recordSetup: reading('record-setup', z.object({ wish: Joining })),
  verifyCluster: reading('verify-cluster', Versioned),
  verifyUpgrade: reading('verify-upgrade', Versioned),
  recordRevision: reading('record-revision', z.object({ restart: z.array(z.string()) })),
  writeConfig: reading('write-config', z.object({ dir: z.string(), files: z.array(ConfigFile) })),
};
