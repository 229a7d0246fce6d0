import 'server-only';
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { bodyWithin } from '@/lib/core/http/body';
import { atField } from '@/lib/core/input/at-field';
import { addLicence, listLicences } from '@/lib/inventory/licences/licences';
import { damageOf } from '@/lib/inventory/packages/intact';
import {
  deletePackage,
  listPackages,
  registerDownload,
  registerImage,
} from '@/lib/inventory/packages/packages';
import { uploadedFile } from '@/lib/inventory/packages/receive';
import { RegisterDownloadInput, RegisterImageInput } from '@/lib/inventory/packages/schemas';
import { uploadPackage } from '@/lib/inventory/packages/upload';
import { byId } from '../lookups';
import { Paging, pageList, pageNewest, pageOf } from '../paging';
import { request } from '../request';
import { Time } from '../schemas';

/** Above the parser's own limit, whose error says more. */
const MAX_LICENCE_BYTES = 2 ** 20;

const Package = z.object({
  id: z.string(),
  fileName: z.string(),
  version: z.string(),
  variant: z.string(),
  arch: z.string(),
  image: z.boolean().describe('True if the package is a container image instead of a zip file.'),
  source: z.enum(['upload', 'download']),
  sizeBytes: z.number().optional(),
  sha256: z.string().optional(),
  createdAt: Time,
});
export type Package = z.infer<typeof Package>;

const Licence = z.object({
  id: z.string(),
  fileName: z.string(),
  client: z.string(),
  expiration: z.string(),
  maxNodes: z.number(),
  maxMemoryGb: z.number(),
  maxCores: z.number(),
  bundled: z.boolean().optional().describe('Deck took it from a package.'),
  sha256: z.string(),
});

const Stored = z.object({ id: z.string() });

const read = { method: 'GET', tag: 'Inventory', role: 'viewer', on: 'any' } as const;
const list = { ...read, input: Paging } as const;
const deckOnly = { method: 'POST', role: 'operator', exempt: 'deck-only' } as const;
const write = { ...deckOnly, tag: 'Inventory' } as const;
export const upload = {
  ...write,
  upload: true,
  description: 'The body is the file itself. Uploading the same file again returns the same id.',
  output: Stored,
} as const;

export const packages = {
  listPackages: request({
    ...list,
    path: '/packages',
    summary: 'List DolphinDB packages and images, newest first',
    output: pageOf(Package),
    run: async (paging, { access }) => pageNewest(await listPackages(access), paging),
  }),
  listLicences: request({
    ...list,
    path: '/licences',
    summary: 'List licences',
    output: pageOf(Licence),
    run: async (paging, { access }) => pageList(await listLicences(access), paging, ({ id }) => id),
  }),
  getPackage: request({
    ...read,
    path: '/packages/{packageId}',
    summary: 'Get a package',
    output: Package.extend({
      fileMissing: z
        .boolean()
        .describe(
          'The uploaded file is damaged, or Deck no longer has it, for example after a restore. Upload it again.',
        ),
    }),
    async run({ packageId }, { access }) {
      const found = byId(await listPackages(access), packageId);
      const path = found.source === 'upload' && (await uploadedFile(found.sha256 ?? ''));
      return {
        ...found,
        fileMissing: Boolean(path && (!existsSync(path) || (!found.image && (await damageOf(path))))),
      };
    },
  }),
  uploadPackage: request({
    ...upload,
    path: '/packages/upload',
    summary: 'Upload a DolphinDB package or a saved container image',
    input: z.object({
      name: z.string().max(300).describe('The original file name, such as `DolphinDB_Linux64_V3.00.2.zip`.'),
    }),
    audit: 'package.upload',
    run: async ({ name }, actor, { http }) => ({ id: await uploadPackage(http, name, actor) }),
  }),
  registerDownload: request({
    ...write,
    path: '/packages/download',
    summary: 'Add a version that the hosts download themselves',
    input: RegisterDownloadInput,
    output: Stored,
    audit: 'package.register-download',
    run: async (input, actor) => ({ id: await atField('version', () => registerDownload(input, actor)) }),
  }),
  registerImage: request({
    ...write,
    path: '/packages/image',
    summary: 'Add an image that the hosts pull themselves',
    input: RegisterImageInput,
    output: Stored,
    audit: 'package.register-image',
    run: async (input, actor) => ({ id: await atField('image', () => registerImage(input, actor)) }),
  }),
  deletePackage: request({
    ...write,
    path: '/packages/{packageId}/delete',
    summary: 'Delete a package that no cluster uses',
    audit: 'package.delete',
    run: ({ packageId }, actor) => deletePackage(packageId, actor),
  }),
  uploadLicence: request({
    ...upload,
    path: '/licences/upload',
    summary: 'Upload a licence file',
    on: 'any',
    input: z.object({ name: z.string().max(200).default('dolphindb.lic') }),
    audit: 'licence.add',
    async run({ name }, actor, { http }) {
      const bytes = Buffer.from(await new Response(bodyWithin(http, MAX_LICENCE_BYTES)).arrayBuffer());
      return { id: await addLicence({ fileName: name, bytes }, actor) };
    },
  }),
  /** Takes the file as text, because a server action cannot stream it. */
  addLicence: request({
    ...deckOnly,
    on: 'any',
    audit: 'licence.add',
    input: z.object({ name: z.string().max(200), base64: z.string().max(200_000) }),
    run: ({ name, base64 }, actor) =>
      addLicence({ fileName: name, bytes: Buffer.from(base64, 'base64') }, actor),
  }),
};
