import { z } from 'zod';
import { expecting } from '@/lib/core/input/rule';
import { ENVIRONMENTS, type Environment } from '@/lib/core/names/cluster-environment';
import { DisplayName } from '@/lib/core/names/display-name';
import { ClusterSpec } from '@/lib/core/topology/spec';
import type { DestroyState } from './destroyed';

/** The directory that holds `server/` on every host: absolute, with no spaces, non-ASCII or shell metacharacters. */
export const InstallDir = z
  .string()
  .max(200)
  .regex(
    /^(\/[A-Za-z0-9._-]+)+$/,
    expecting(
      {
        en: 'an absolute path of letters, digits, dots, dashes and underscores',
        zh: '由字母、数字、点、短横线和下划线组成的绝对路径',
      },
      '/opt/dolphindb',
    ),
  )
  .refine(
    (dir) => !dir.split('/').some((part) => part === '.' || part === '..'),
    expecting({ en: 'a path without . or .. in it', zh: '不含 . 或 .. 的路径' }, '/opt/dolphindb'),
  );

export const ClusterName = DisplayName.min(1);

export const ClusterEnvironment = z.enum(ENVIRONMENTS);

/** Identifies the cluster that a request is about. */
export const OfCluster = z.object({ clusterId: z.string().max(100) });

export const CreateDraftInput = z.object({
  name: ClusterName,
  environment: ClusterEnvironment.optional(),
  hostIds: z.array(z.string()).min(1).max(50),
  standalone: z.boolean().optional(),
});
export type CreateDraftInput = z.infer<typeof CreateDraftInput>;

export const UpdateDraftInput = z.object({
  id: z.string(),
  /** The revision that the change is based on. The change is rejected if the database has a newer one. */
  revision: z.number().int(),
  name: ClusterName.optional(),
  environment: ClusterEnvironment.optional().describe('After the deployment, use `setEnvironment`.'),
  installDir: InstallDir.optional(),
  packageId: z.string().nullable().optional(),
  licenceId: z.string().nullable().optional(),
  packageLicence: z
    .boolean()
    .optional()
    .describe('Use the licence inside the package, unless `licenceId` names one.'),
  hostIds: z.array(z.string()).min(1).max(50).optional(),
  spec: ClusterSpec.optional(),
  consoleUser: z.string().min(1).max(30).optional(),
  consolePassword: z.string().min(1).max(100).optional(),
});
export type UpdateDraftInput = z.infer<typeof UpdateDraftInput>;

export interface ClusterSummary {
  id: string;
  name: string;
  environment?: Environment;
  deployed: boolean;
  destroyed?: DestroyState;
  hosts: number;
  nodes: number;
  ha: boolean;
  standalone?: true;
  version?: string;
  updatedAt: string;
  activeRun?: string;
}

export interface ClusterView extends ClusterSummary {
  revision: number;
  spec: ClusterSpec;
  installDir: string;
  packageId?: string;
  /** It runs from an image, which has a licence of its own. */
  image: boolean;
  licenceId?: string;
  consoleUser: string;
  hasConsolePassword: boolean;
  /** Addresses of nodes to which that password may not be sent yet. */
  unconfirmed: string[];
  hostList: { id: string; name: string; address: string }[];
  progress: ClusterProgress;
}

/** Results of the wizard's fifth and sixth step, kept so that the summary can show them again. */
export const ClusterProgress = z.object({
  database: z.object({ at: z.string(), node: z.string(), rows: z.string().optional() }).optional(),
  query: z.object({ at: z.string(), node: z.string(), rows: z.string().optional() }).optional(),
});
export type ClusterProgress = z.infer<typeof ClusterProgress>;
