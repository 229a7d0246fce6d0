// The findings of ShellCheck that the check accepts, each with its reason.

/** Rules that are off everywhere. */
export const EXCLUDED = {
  // Deck writes values into its commands, where ShellCheck takes them for the author's text.
  SC1003: 'A quoted value may end in a backslash.',
  SC2016: 'Values and nested scripts are in single quotes so that `$` does not expand.',
  SC2088: 'A value may begin with a tilde, which must not expand.',
  SC2089: 'A value may contain quotes.',
  SC2090: 'As SC2089.',
  SC2041: 'A list may have one quoted value.',
  SC2066: 'As SC2041.',
  SC2043: 'A list may have one value.',
  SC2050: 'A comparison may have values on both sides.',
  SC2157: 'A test may be of a value.',
  SC2194: 'A `case` may choose by a value.',
  // Commands share fragments, and need not use all of each.
  SC2034: 'A shared fragment may set a variable that this command does not read.',
  SC2317: 'A shared fragment may define a function that this command does not call.',
  SC2030: 'A fragment that sets a variable in its own subshell may occur twice.',
  SC2031: 'As SC2030.',
  // These forms are used on purpose throughout.
  SC1007: '`a= b=` empties several variables.',
  SC2015: '`a && b || c` is meant to run c if either fails.',
  SC2209: '`kind=file` assigns a word that is also the name of a program.',
  SC3013: 'dash, bash and BusyBox all have `-ef` and `-nt`, which POSIX added in 2024.',
  SC1090: 'A sourced file is on the host, or is checked separately.',
  SC1091: 'As SC1090.',
};

/** A dry run writes `<process …>` or `<container>` for what Deck finds only during the run. */
export const PLACEHOLDER = /(?<= )<(process|container)\b[^>]*>/g;

/**
 * A finding is accepted if it starts inside one of the texts in `at`.
 * @type {{ rules: string[], why: string, at: string[] }[]}
 */
export const ACCEPTED = [
  {
    rules: ['SC2086', 'SC2046'],
    why: 'It splits a line into its fields.',
    at: [
      'set -- $said',
      ' $said ;;',
      '$said; echo',
      'set -- ${s',
      'set -- $_m',
      'set -- $(stat',
      '"$d" $SSH_CONNECTION',
    ],
  },
  {
    rules: ['SC2086', 'SC2046'],
    why: 'It is a list of options, container ids, or paths without spaces.',
    at: [
      ' $ids',
      'grep -Ils . $files',
      'head -c 65536 $files',
      ' $kind ! ',
      '$foreign -o',
      '$o --unit',
      '$deck_numa ',
      'rm -f $_x',
      "grep -aHs '' $s ",
      "grep -azHs '' $c ",
      '/ns/pid $l ',
      'find $d -maxdepth',
      ' $_n) 2>',
      '$([ ! -e /proc/net/tcp6 ]',
    ],
  },
  {
    rules: ['SC2046'],
    why: 'The includes of supervisord are a list of patterns.',
    at: ["$(sed -n 's/^files"],
  },
  {
    rules: ['SC2086', 'SC2046', 'SC2155'],
    why: 'It is a number.',
    at: ['exit $status', '/fdinfo/$fd', 'XDG_RUNTIME_DIR=/run/user/$(id -u)', '$(cat /run/sshd.pid)'],
  },
  {
    rules: ['SC2013'],
    why: 'It lists paths in /proc, units or libraries, which have no spaces.',
    at: ['in $(grep -al', 'in $(LC_ALL=C grep -al', 'in $(grep -lxsF', `in $(awk '$7 == "(deleted)"`],
  },
  {
    rules: ['SC2010', 'SC2012'],
    why: 'It reads the errors of ls, links in /proc, or names that it only counts, shows or made itself.',
    at: ['ls -L ', 'ls -Ld ', 'ls -l /proc/', 'ls -l --quoting-style', 'ls -A ', 'ls -1 '],
  },
  {
    rules: ['SC2164'],
    why: 'The command works in any directory.',
    at: ['cd "$2" 2>/dev/null', 'cd /proc/'],
  },
  {
    rules: ['SC2020'],
    why: 'It turns several separators into newlines.',
    at: [String.raw`'\n\n`],
  },
  {
    rules: ['SC2086', 'SC2125'],
    why: 'It keeps a pattern, and expands it later.',
    at: ['set -- $g;', '|| return; g=$'],
  },
  { rules: ['SC2086'], why: 'It joins the lines of a message.', at: ['failed:" $all'] },
  { rules: ['SC2221', 'SC2222'], why: 'The pattern is a value, which may be empty.', at: ["''*) ;; *)"] },
  { rules: ['SC2154'], why: 'The SSH wrapper sets it.', at: ['"-$_g"'] },
  { rules: ['SC2251'], why: 'It is the exit status of the function.', at: ['! grep -aEv'] },
  { rules: ['SC1010'], why: 'It assigns the word.', at: ['result=done'] },
  { rules: ['SC2094'], why: 'Both commands only read the file.', at: ['"$t/in"'] },
  { rules: ['SC2163'], why: 'The variable holds `TZ=…`.', at: ['export "$z"'] },
  { rules: ['SC2174'], why: 'Only the last directory needs the mode.', at: ['mkdir -p -m '] },
  {
    rules: ['SC2097', 'SC2098'],
    why: 'It passes the variable on with the value that it has.',
    at: ['SANDBOX_CACHE=$SANDBOX_CACHE', '"$SANDBOX_CACHE/packages.lock"'],
  },
  { rules: ['SC3043'], why: 'Only bash reads the hook for upgrade.sh.', at: ['local sum'] },
  {
    rules: ['SC3045'],
    why: 'dash, bash and BusyBox all have -H, -S and -n. For processes, Deck tries both -u and -p.',
    at: ['ulimit -'],
  },
];
