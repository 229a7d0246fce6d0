import 'server-only';
import { z } from 'zod';
import { versionOf } from '@/lib/core/changes/versions';
import { credentialChoices, saveAddresses } from '@/lib/inventory/hosts/allowed-addresses';
import { CredentialInput, SaveAddressesInput } from '@/lib/inventory/hosts/credential-schemas';
import { deleteCredential, listCredentials, markOfCredential } from '@/lib/inventory/hosts/credentials';
import { replaceCredential } from '@/lib/inventory/hosts/replace-credential';
import { type SavedCredential, savedCredential } from '@/lib/inventory/hosts/saved';
import { enterCredential } from '@/lib/inventory/hosts/tried-logins';
import { db } from '@/lib/platform/db/client';
import { Paging, pageList, pageOf } from '../paging';
import { request } from '../request';
import { Version } from '../schemas';

const Credential = z.object({
  id: z.string(),
  name: z.string(),
  addresses: z.string().describe('Where Deck may send its secrets.'),
  username: z.string().optional(),
  kind: z.string().optional(),
  sudo: z.string().optional(),
  workAs: z.string().optional(),
  hosts: z.number().optional().describe('How many hosts use it.'),
  owner: z.string().optional().describe('The operator to whom it is private.'),
  version: Version.optional(),
});

const Login = z
  .object(CredentialInput.shape)
  .describe(
    '`kind: password` needs `password`, and `kind: key` needs the text of `privateKey`. `sudoPassword` defaults to `password`. With `sudo: auto`, Deck finds out on each host whether sudo works without a password, or with that of the login.',
  );

async function stored({ credentialId }: { credentialId: string }): Promise<SavedCredential> {
  const row = await db().credential.findUniqueOrThrow({ where: { id: credentialId } });
  return savedCredential({ ...row, secretMark: markOfCredential(row) });
}

const write = { method: 'POST', tag: 'Inventory', role: 'administrator', exempt: 'deck-only' } as const;

export const credentials = {
  listCredentials: request({
    method: 'GET',
    path: '/credentials',
    tag: 'Inventory',
    summary: 'List SSH credentials, without their secrets',
    description: 'Operators get the id, name and addresses of the credentials that they may use.',
    role: 'operator',
    input: Paging,
    output: pageOf(Credential),
    async run(paging, actor) {
      const all =
        actor.role === 'administrator'
          ? (await listCredentials()).map((row) => ({ ...row, version: versionOf(savedCredential(row)) }))
          : await credentialChoices(actor);
      return pageList<z.infer<typeof Credential>>(all, paging, ({ name }) => name);
    },
  }),
  createCredential: request({
    ...write,
    path: '/credentials',
    summary: 'Store an SSH credential',
    description:
      'An administrator’s credential is shared, and an operator’s is private. Sending the same login and secrets again returns the same id.',
    role: 'operator',
    input: Login,
    output: z.object({ id: z.string() }),
    audit: 'credential.create',
    // Dialogs opened later must offer the new credential too.
    run: async (login, actor) => ({ id: await enterCredential(login, actor) }),
  }),
  updateCredential: request({
    ...write,
    path: '/credentials/{credentialId}',
    summary: 'Replace the login and all secrets of a credential, for the hosts that accept them',
    description:
      'Deck tries a new login on the credential’s hosts first. Those that do not accept it keep the old one, in a copy of the credential. If none accepts it, the request fails with the error of that login. `name` and `workAs` keep their values if you leave them out. To clear `workAs`, set it to `username`. An operator’s private credential becomes a shared one.',
    input: Login,
    output: z.object({
      done: z.literal(true),
      kept: z.array(z.string()).describe('The names of the hosts that keep the old login.'),
    }),
    audit: 'credential.update',
    replaces: stored,
    async run({ credentialId, ...given }, actor) {
      const { name, workAs } = await stored({ credentialId });
      const user = given.workAs ?? workAs ?? given.username;
      const login = { name, ...given, workAs: user === given.username ? undefined : user };
      return { done: true as const, ...(await replaceCredential(credentialId, login, actor)) };
    },
  }),
  saveCredentialAddresses: request({
    ...write,
    path: '/credentials/{credentialId}/addresses',
    summary: 'Set the addresses to which a credential may be sent',
    input: SaveAddressesInput.omit({ id: true }),
    audit: 'credential.tie',
    replaces: stored,
    run: ({ credentialId, addresses }, actor) => saveAddresses({ id: credentialId, addresses }, actor),
  }),
  deleteCredential: request({
    ...write,
    path: '/credentials/{credentialId}/delete',
    summary: 'Delete a credential that no host uses',
    audit: 'credential.delete',
    run: ({ credentialId }, actor) => deleteCredential(credentialId, actor),
  }),
};
