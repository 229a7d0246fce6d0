import { onHost } from '../support/hosts';

/** A node's process as /proc shows it, read without using Deck's code. */
export interface ProcessFacts {
  /** Differs after every restart. */
  instance: string;
  user: string;
  command: string;
  environment: string[];
  limits: string[];
  umask: string;
}

/** Variables that a shell or systemd sets for each single start. */
const PER_START = /^(_|PWD|OLDPWD|SHLVL|INVOCATION_ID|JOURNAL_STREAM|SYSTEMD_EXEC_PID)=/;

const SCAN = `
for e in $(find /proc/[0-9]*/exe -maxdepth 0 -lname '*/server/dolphindb*' 2>/dev/null); do
  p=\${e%/exe}
  echo "$p $(stat -c %U $p) $(awk '/^Umask/{print $2}' $p/status) $(base64 -w0 $p/cmdline) $(base64 -w0 $p/limits) $(base64 -w0 $p/environ)"
done`;

const decode = (base64 = ''): string => Buffer.from(base64, 'base64').toString();

/** Returns the DolphinDB processes of these hosts by their aliases. `numberOf` gives the number in the aliases of a host. */
export async function processesOn(
  hosts: string[],
  numberOf: (host: string) => number,
): Promise<Record<string, ProcessFacts>> {
  const found: Record<string, ProcessFacts> = {};
  for (const host of hosts)
    for (const line of (await onHost(host, SCAN)).split('\n').filter(Boolean)) {
      const [proc, user = '', umask = '', cmdline, limits, environ] = line.split(' ');
      const command = decode(cmdline).replaceAll('\0', ' ').trim();
      const prefix = { controller: 'ctl', agent: 'agent' }[/-mode (\w+)/.exec(command)?.[1] ?? ''] ?? 'data';
      const alias = `${prefix}${numberOf(host)}`;
      if (found[alias]) throw new Error(`${alias} runs twice`);
      found[alias] = {
        ...{ instance: `${host} ${proc}`, user, command, umask },
        environment: decode(environ)
          .split('\0')
          .filter((each) => each && !PER_START.test(each))
          .sort(),
        limits: decode(limits).trim().replace(/ +/g, ' ').split(/ ?\n/),
      };
    }
  return found;
}
