import { type HandMade, severalServers } from './by-hand.ts';

/** Returns the name by which the sandbox's hosts know one of them. Deck's machine cannot resolve it. */
export const hostNameOf = (address: string): string => `h${address.split('.')[3]}`;

export const VERSION_DIR = '/opt/ddb/2.00.11.3';

/** Returns the multi-server cluster with host names and GBK comments in its files, started by the user ddb through a link. */
export function withNamesAsDdb(hosts: string[]): HandMade {
  const made = severalServers(hosts, { dir: VERSION_DIR });
  const [unpack = [], configure = [], ...starts] = made.rounds;
  const toNames = hosts.map((address) => `s/${address}:/${hostNameOf(address)}:/`).join(';');
  const edit = `for f in ${VERSION_DIR}/server/config/*; do
  sed -i '${toNames}' $f; printf '# \\274\\257\\310\\272\\305\\344\\326\\303\\n' >> $f
done
ln -s 2.00.11.3 /opt/ddb/current; chown -R ddb: /opt/ddb`;
  const asDdb = (lines: string) =>
    lines
      .replace('setsid sh', 'setsid setpriv --reuid=ddb --regid=ddb --init-groups sh')
      .replace(VERSION_DIR, '/opt/ddb/current');
  const started = starts.map((round) => round.map(({ host, lines }) => ({ host, lines: asDdb(lines) })));
  const rounds = [unpack, configure, hosts.map((host) => ({ host, lines: edit })), ...started];
  return { ...made, rounds, directories: ['/opt/ddb'] };
}
