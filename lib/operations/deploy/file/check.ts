import 'server-only';
import { z } from 'zod';
import { lintDraft } from '@/lib/cluster/records/lint-draft';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { InstallDir } from '@/lib/cluster/records/schemas';
import { unseenErrors } from '@/lib/cluster/revisions/findings';
import { inTurns } from '@/lib/core/async/in-turns';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { AppError } from '@/lib/core/errors/errors';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { assuming, unmeasuredIn } from '@/lib/core/lint/advice';
import type { HostFacts } from '@/lib/core/lint/facts';
import { lintSteps } from '@/lib/core/lint/lint';
import { type Claims, freeDirectory, ofClusters, withClaimedMemory } from '@/lib/core/topology/claims';
import { renderFiles } from '@/lib/core/topology/render';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { lintFacts } from '@/lib/inventory/hosts/lint-facts';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { type Licence, parseLicence } from '@/lib/inventory/licences/parse';
import { db } from '@/lib/platform/db/client';
import { DEFAULT_INSTALL_DIR } from '../create-draft';
import { packageLicence } from '../package-licence';
import { unmeasuredText } from '../unmeasured';
import { fitted, SIZED_FIELDS, UNMEASURED_SIZES, withFields } from './fields';

export const Fit = z
  .array(z.enum(SIZED_FIELDS))
  .max(100)
  .default([])
  .describe('The settings that Deck sizes for the hosts and the licence, whatever the spec says.');

export const CheckSpecInput = z.object({
  spec: ClusterSpec,
  fit: Fit,
  draftId: z.string().max(100).optional().describe('The draft that this spec would replace.'),
  installDir: InstallDir.optional(),
  version: z.string().max(40).optional(),
  containers: z.boolean().optional(),
  licenceId: z.string().max(100).optional(),
  licenceBase64: z.string().max(200_000).optional().describe('A licence file that Deck does not have yet.'),
  licencePackageId: z.string().max(100).optional().describe('An uploaded package whose own licence is used.'),
  hostFacts: z.boolean().default(true).describe('False ignores what the last check of each host found.'),
});
type Input = z.infer<typeof CheckSpecInput>;

export interface SpecCheck {
  installDir: string;
  findings: (Finding & { field?: string | undefined })[];
}

export async function licenceOf({
  licenceId,
  licenceBase64,
  licencePackageId,
}: Pick<Input, 'licenceId' | 'licenceBase64' | 'licencePackageId'>): Promise<Licence | undefined> {
  if (licenceBase64) return parseLicence(Buffer.from(licenceBase64, 'base64'));
  if (!licenceId) return licencePackageId ? parseLicence(await packageLicence(licencePackageId)) : undefined;
  return (await db().licence.findUniqueOrThrow({ where: { id: licenceId } })).details as unknown as Licence;
}

async function factsOf(spec: ClusterSpec) {
  const addresses = new Set(spec.hosts.map(({ address }) => address));
  return (await db().host.findMany())
    .filter((host) => addresses.has(forNodes(host).address))
    .flatMap((host) => lintFacts(host) ?? []);
}

/** Returns the spec with the settings of `fit` sized for its hosts and this licence. Throws DEPLOY-UNMEASURED. */
export async function sizedSpec(
  spec: ClusterSpec,
  fit: string[],
  licence: Pick<Input, 'licenceId' | 'licencePackageId'>,
  draftId?: string,
): Promise<ClusterSpec> {
  const facts = withClaimedMemory(await factsOf(spec), await readClaims(draftId));
  const unmeasured = unmeasuredIn(spec, facts);
  if (unmeasured.length > 0 && fit.some((field) => !UNMEASURED_SIZES.includes(field.split('.')[1] ?? '')))
    throw new AppError('DEPLOY-UNMEASURED', unmeasuredText(unmeasured));
  return fitted(spec, fit, facts, await licenceOf(licence));
}

/** Lints a spec as a draft would be linted, without storing anything. Throws SPEC-INVALID and the licence's errors. */
export async function checkSpec(input: Input): Promise<SpecCheck> {
  const [facts, licence, all, deployed] = await Promise.all([
    input.hostFacts ? factsOf(input.spec) : [],
    licenceOf(input),
    readClaims(input.draftId),
    db().cluster.count({ where: { id: input.draftId ?? '', deployedAt: { not: null } } }),
  ]);
  const context = { facts, licence, all, isDraft: deployed === 0 };
  const { installDir, findings } = await inTurns(checkSteps(input, context));
  const inForce =
    input.draftId && deployed > 0 && findings.some(forbids) ? await lintDraft(input.draftId) : [];
  // A setting that the cluster already has must not keep its file from changing something else.
  const added = new Set(unseenErrors(inForce, findings));
  const shown = findings.map((each) =>
    forbids(each) && each.line && !added.has(each) ? { ...each, severity: 'warning' as const } : each,
  );
  return { installDir, findings: hideSecrets(shown) };
}

interface Known {
  facts: HostFacts[];
  licence: Licence | undefined;
  all: Claims;
  isDraft: boolean;
}

/** The computation of `checkSpec`, in short steps. */
function* checkSteps(input: Input, { facts, licence, all, isDraft }: Known): Generator<void, SpecCheck> {
  const { fit, version, containers } = input;
  const claims = all.begun || !input.hostFacts ? ofClusters(all) : all;
  // A file is checked before its hosts are added. Values that Deck will replace must not count against the licence.
  const assumed = assuming(input.spec, withClaimedMemory(facts, all), Number.POSITIVE_INFINITY);
  const spec = fitted(input.spec, fit, assumed, licence);
  yield;
  const files = renderFiles(spec);
  const installDir = input.installDir ?? freeDirectory(DEFAULT_INSTALL_DIR, spec, claims);
  const hosts = containers ? facts.map(({ openFiles: _, ...rest }) => rest) : facts;
  yield;
  const known = { hosts, licence, version, claims, isDraft, containers, installDirs: [installDir] };
  const found = yield* lintSteps({ ...known, spec, now: new Date() });
  // Until the hosts are known, these settings do not have their final values.
  const findings = withFields(found, files).filter(
    ({ field = '' }) => facts.length > 0 || !fit.includes(field),
  );
  return { installDir, findings };
}
