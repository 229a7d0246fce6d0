import { randomUUID } from 'node:crypto';
import { addHosts } from '@/lib/inventory/hosts/add-hosts';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { type SaveCases, SECRET } from '../saves';

const admin = { userName: 'admin', role: 'administrator' } as const;
const login = { username: 'root', kind: 'password', password: SECRET, sudo: 'none' } as const;
let lastPort = 2200;

const newCredential = (): Promise<string> => createCredential({ ...login, name: randomUUID() }, admin);

/** Adds a host without a key, to which Deck never connects. */
async function newHost(): Promise<string> {
  const credentialId = await newCredential();
  const [id = ''] = await addHosts({ addresses: '127.0.0.1', port: ++lastPort, credentialId }, admin);
  return id;
}

export default {
  async updateHost() {
    const hostId = await newHost();
    return {
      first: { hostId, name: `first ${lastPort}` },
      second: { hostId, name: `second ${lastPort}` },
      readAt: `/hosts/${hostId}`,
    };
  },
  async correctHosts() {
    const ids = [await newHost()];
    return { first: { ids, port: ++lastPort }, second: { ids, port: ++lastPort } };
  },
  async updateCredential() {
    const credentialId = await newCredential();
    return {
      first: { credentialId, ...login, username: 'first' },
      second: { credentialId, ...login, username: 'second', password: `${SECRET}-2` },
      readAt: '/credentials',
    };
  },
  async saveCredentialAddresses() {
    const credentialId = await newCredential();
    return {
      first: { credentialId, addresses: '127.0.0.2' },
      second: { credentialId, addresses: '127.0.0.3' },
      readAt: '/credentials',
    };
  },
} satisfies SaveCases;
