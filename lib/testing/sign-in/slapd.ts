import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Attribute, Change, Client } from 'ldapts';
import { freePort } from '../../../e2e/support/free-port.ts';
import { until } from '../../../e2e/support/poll.ts';
import { privateCa } from './private-ca.ts';

const BASE = 'dc=bank,dc=test';
const ROOT = { dn: `cn=root,${BASE}`, password: 'root-password' };
const READER = { dn: `cn=deck,${BASE}`, password: 'bind-password-of-deck' };
const PEOPLE = `ou=people,${BASE}`;
const GROUPS = `ou=groups,${BASE}`;
const TEXT = 'EQUALITY caseIgnoreMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15';

/** Requires TLS, and accepts an empty password as an anonymous bind, as Active Directory does. */
const configuration = (dir: string, certFile: string, keyFile: string, hidden?: string) => `
${['core', 'cosine', 'nis', 'inetorgperson'].map((name) => `include /etc/ldap/schema/${name}.schema`).join('\n')}
attributetype ( 1.2.840.113556.1.4.221 NAME 'sAMAccountName' ${TEXT} )
attributetype ( 1.2.840.113556.1.4.656 NAME 'userPrincipalName' ${TEXT} )
attributetype ( 1.2.840.113556.1.4.1865 NAME 'msDS-PrincipalName' ${TEXT} )
attributetype ( 1.2.840.113556.1.4.8 NAME 'userAccountControl' ${TEXT} )
attributetype ( 1.2.840.113556.1.4.159 NAME 'accountExpires' ${TEXT} )
attributetype ( 1.2.840.113556.1.4.2 NAME 'objectGUID' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 )
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload memberof
TLSCertificateFile ${certFile}
TLSCertificateKeyFile ${keyFile}
allow bind_anon_dn
security tls=1
database mdb
suffix "${BASE}"
rootdn "${ROOT.dn}"
rootpw ${ROOT.password}
directory ${dir}
dbnosync
overlay memberof
memberof-refint true
access to attrs=userPassword by anonymous auth by * none
${hidden ? `access to attrs=${hidden} by * none` : ''}
access to * by dn.exact="${READER.dn}" read by * none
`;

const escaped = (value: string) => value.replace(/[,+"\\<>;=#]/g, '\\$&');

export type Directory = Awaited<ReturnType<typeof startDirectory>>;

async function withRootClient(
  url: string,
  ca: string,
  work: (client: Client) => Promise<unknown>,
): Promise<void> {
  const client = new Client({ url, tlsOptions: { ca } });
  try {
    await client.bind(ROOT.dn, ROOT.password);
    await work(client);
  } finally {
    await client.unbind();
  }
}

/** Starts Debian's slapd on loopback, with LDAPS and StartTLS under a private CA. Call `remove` at the end. */
export async function startDirectory() {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-slapd-'));
  const { ca, certFile, keyFile } = privateCa(dir);
  const file = path.join(dir, 'slapd.conf');
  writeFileSync(file, configuration(dir, certFile, keyFile));
  const url = `ldaps://127.0.0.1:${await freePort()}`;
  const startTlsUrl = `ldap://127.0.0.1:${await freePort()}`;
  let child: ChildProcess;

  const asRoot = (work: (client: Client) => Promise<unknown>) => withRootClient(url, ca, work);
  const hasEnded = () => child.exitCode !== null || child.signalCode !== null;
  const start = async () => {
    let log = '';
    child = spawn('/usr/sbin/slapd', ['-d', 'none', '-f', file, '-h', `${url} ${startTlsUrl}`]);
    child.stderr?.on('data', (part) => (log += part));
    const responds = () =>
      asRoot(async () => {}).then(
        () => true,
        () => false,
      );
    await until('slapd responds', async () => hasEnded() || (await responds()));
    if (hasEnded()) throw new Error(`slapd exited: ${log}`);
  };
  const stop = async () => {
    if (hasEnded()) return;
    child.kill('SIGCONT');
    child.kill('SIGTERM');
    await once(child, 'exit');
  };
  const add = async (dn: string, attributes: Record<string, string | string[] | Buffer>) => {
    const list = Object.entries(attributes).map(
      ([type, value]) => new Attribute({ type, values: [value].flat() as string[] }),
    );
    await asRoot((client) => client.add(dn, list));
    return dn;
  };
  const modify = (dn: string, operation: Change['operation'], type: string, values: string[]) =>
    asRoot((client) =>
      client.modify(dn, new Change({ operation, modification: new Attribute({ type, values }) })),
    );

  await start();
  await add(BASE, { objectClass: ['dcObject', 'organization'], dc: 'bank', o: 'Bank' });
  await add(PEOPLE, { objectClass: 'organizationalUnit', ou: 'people' });
  await add(GROUPS, { objectClass: 'organizationalUnit', ou: 'groups' });
  await add(READER.dn, { objectClass: 'person', cn: 'deck', sn: 'deck', userPassword: READER.password });

  return {
    url,
    startTlsUrl,
    ca,
    bindDn: READER.dn,
    bindPassword: READER.password,
    userBase: PEOPLE,
    groupBase: GROUPS,
    add,
    modify,
    /** Adds a person whose `uid` is `name`, and returns the DN. */
    addUser: (name: string, password: string, more: Record<string, string | Buffer> = {}) =>
      add(`cn=${escaped(name)},${PEOPLE}`, {
        objectClass: ['inetOrgPerson', 'extensibleObject'],
        cn: name,
        sn: name,
        uid: name,
        userPassword: password,
        ...more,
      }),
    /** Adds a group with these member DNs, and returns its DN. */
    addGroup: (name: string, members: string[]) =>
      // A groupOfNames cannot be empty.
      add(`cn=${escaped(name)},${GROUPS}`, {
        objectClass: 'groupOfNames',
        cn: name,
        member: [ROOT.dn, ...members],
      }),
    delete: (dn: string) => asRoot((client) => client.del(dn)),
    rename: (dn: string, to: string) => asRoot((client) => client.modifyDN(dn, to)),
    start,
    stop,
    /** Restarts the server so that the bind account can read everything except this attribute. */
    hide: async (attribute?: string) => {
      await stop();
      writeFileSync(file, configuration(dir, certFile, keyFile, attribute));
      await start();
    },
    /** The server keeps accepting connections but stops responding, until `thaw`. */
    freeze: () => child.kill('SIGSTOP'),
    thaw: () => child.kill('SIGCONT'),
    remove: async () => {
      await stop();
      rmSync(dir, { recursive: true, force: true });
    },
  };
}
