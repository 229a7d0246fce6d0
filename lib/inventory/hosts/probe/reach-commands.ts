import { quote } from '@/lib/core/commands/quote';

/** A minimal RHEL 8 has only the last. */
const PYTHONS = 'python3 python /usr/libexec/platform-python';

/**
 * Listens on the ports given as arguments until standard input closes or the time limit passes. Prints `listening`,
 * `taken` or `denied` for each port, then `ready`. It exits on its own, so nothing is left behind.
 */
const PYTHON_LISTENER = [
  'import socket,select,signal,sys,errno',
  'signal.alarm(int(sys.argv[1]))',
  'socks=[]',
  'for p in sys.argv[2:]:',
  '  s=socket.socket(socket.AF_INET,socket.SOCK_STREAM)',
  '  s.setsockopt(socket.SOL_SOCKET,socket.SO_REUSEADDR,1)',
  '  try:',
  '    s.bind(("0.0.0.0",int(p))); s.listen(64); socks.append(s); print("listening "+p)',
  '  except (OSError,socket.error) as e:',
  '    print(("taken " if e.errno==errno.EADDRINUSE else "denied ")+p)',
  'print("ready"); sys.stdout.flush()',
  'while socks:',
  '  for s in select.select(socks+[0],[],[])[0]:',
  '    if s==0: sys.exit()',
  '    s.accept()[0].close()',
].join('\n');

const PERL_LISTENER = [
  'use IO::Socket::INET; use IO::Select; use Errno; $|=1; alarm(shift); my $set=IO::Select->new;',
  'for my $p (@ARGV) { my $s=IO::Socket::INET->new(LocalAddr=>"0.0.0.0",LocalPort=>$p,Listen=>64,ReuseAddr=>1);',
  'if ($s) { $set->add($s); print "listening $p\\n" } else { print(($!{EADDRINUSE} ? "taken " : "denied ")."$p\\n") } }',
  'print "ready\\n"; $set->add(\\*STDIN);',
  'while ($set->count > 1) { for my $s ($set->can_read) { exit if fileno($s) == 0; my $c=$s->accept; close $c if $c } }',
].join(' ');

/** Returns the command of a temporary listener; exit 81: the host has neither python3, python nor perl. */
export function listen(ports: number[], seconds: number): string {
  const list = ports.join(' ');
  return [
    `for _y in ${PYTHONS}; do $_y -Sc 'import socket,select' 2>/dev/null && exec $_y -Sc ${quote(PYTHON_LISTENER)} ${seconds} ${list}; done`,
    `perl -MIO::Socket::INET -e 1 2>/dev/null && exec perl -e ${quote(PERL_LISTENER)} ${seconds} ${list}`,
    'exit 81',
  ].join('\n');
}

/** Long enough for a resolver to give up on two dead name servers and ask the third. */
const LOOKUP_SECONDS = 12;

/** Connects to all `address:port` targets at once, and prints the result and the evidence for each. */
const PYTHON_CONNECT = [
  'import socket,sys,threading,errno,os,time',
  'limit=float(sys.argv[1]); out=dict.fromkeys(sys.argv[2:],"unresolved the name lookup timed out")',
  'def go(t):',
  '  a,p=t.rsplit(":",1)',
  '  try:',
  '    to=socket.getaddrinfo(a,int(p),socket.AF_INET,socket.SOCK_STREAM)[0][4]',
  '    out[t]="filtered no answer"',
  '    s=socket.socket(); s.settimeout(limit); s.connect(to); s.close(); out[t]="ok connected"',
  '  except (socket.gaierror,UnicodeError) as e: out[t]="unresolved "+str(e.args[-1])',
  '  except socket.timeout: pass',
  '  except (OSError,socket.error) as e:',
  '    out[t]=("refused " if e.errno==errno.ECONNREFUSED else "filtered ")+(os.strerror(e.errno) if e.errno else str(e))',
  `ts=[threading.Thread(target=go,args=(t,)) for t in sys.argv[2:]]; end=time.time()+limit+${LOOKUP_SECONDS}`,
  '[t.start() for t in ts]; [t.join(max(0,end-time.time())) for t in ts]',
  'for t in sys.argv[2:]: print("reach "+t+" "+out[t])',
  'sys.stdout.flush(); os._exit(0)',
].join('\n');

/** Uses bash's /dev/tcp. A name is resolved first, because a slow lookup would pass for a port that does not respond. */
const BASH_CONNECT = [
  `go() { a=\${2%:*}; p=\${2##*:}`,
  `case $a in *[!0-9.]*) e=$(timeout ${LOOKUP_SECONDS} getent ahostsv4 "$a" 2>&1)`,
  `case $? in 0) a=\${e%% *};; 2) echo "unresolved name not found"; return;; 124) echo "unresolved the name lookup timed out"; return;; esac;; esac`,
  'e=$(LC_ALL=C timeout "$1" bash -c "exec 3<>/dev/tcp/$a/$p" 2>&1)',
  'case $?:$e in 0:*) echo "ok connected";; 124:*) echo "filtered no answer";; *refused*) echo "refused Connection refused";;',
  '*"not known"*|*"name resolution"*|*"No address"*) echo "unresolved name not found";;',
  `*connect:*) echo "filtered \${e##*: }";; *) echo "unknown \${e//$'\\n'/ }";; esac; }`,
  `for t in "\${@:2}"; do printf "reach %s %s\\n" "$t" "$(go "$1" "$t")" & done; wait`,
].join('\n');

/** Returns the command that tries to connect to each target (`address:port`) within `seconds`. Exit 81: no suitable tool. */
export function connectTo(targets: string[], seconds: number): string {
  const list = targets.map(quote).join(' ');
  return [
    `for _y in ${PYTHONS}; do $_y -Sc 'import socket,threading' 2>/dev/null && exec $_y -Sc ${quote(PYTHON_CONNECT)} ${seconds} ${list}; done`,
    `command -v bash >/dev/null 2>&1 && exec bash -c ${quote(BASH_CONNECT)} bash ${seconds} ${list}`,
    'exit 81',
  ].join('\n');
}

export interface Reached {
  /** `address:port`. */
  target: string;
  /** `filtered`: no response, or blocked by the network. `unresolved`: the name lookup failed. `unknown`: not tested. */
  result: 'ok' | 'refused' | 'filtered' | 'unresolved' | 'unknown';
  seen: string;
}

/** Reads what `connectTo` printed. */
export function parseReached(text: string): Reached[] {
  return [...text.matchAll(/^reach (\S+) (ok|refused|filtered|unresolved|unknown) (.*)$/gm)].map(
    ([, target = '', result = '', seen = '']) => ({
      target,
      result: result as Reached['result'],
      seen,
    }),
  );
}
