import type { Readable, Writable } from 'node:stream';

/** Where and as whom to connect; holds secrets in memory only and is never logged. */
export interface SshTarget {
  address: string;
  port: number;
  username: string;
  password?: string;
  privateKey?: string;
  passphrase?: string;
  /** How to become root: not at all, without a password, or with this password (given on stdin, never in argv). */
  sudo: 'none' | 'nopasswd' | 'password';
  sudoPassword?: string;
  /** The user for all commands and files except root's, reached through sudo or root's privileges. Defaults to the login user. */
  workAs?: string;
  /**
   * Pinned SHA-256 fingerprint (`SHA256:base64`). Without it, `connectHost` stops before any password is sent and
   * reports the fingerprint it saw.
   */
  hostKey?: string;
  /** The type of key to ask for first, such as `ssh-rsa`. A host usually has several keys. */
  hostKeyType?: string;
  /** The jump host, if any. It sees neither the credentials nor the traffic. */
  via?: SshTarget;
}

export interface ConnectOptions {
  timeoutMs: number;
  signal?: AbortSignal;
}

export interface ExecOptions {
  timeoutMs: number;
  /** For work that grows with the data: `timeoutMs` starts again whenever the command makes progress. */
  untilStalled?: boolean;
  /** Only output counts as progress, not CPU time and I/O. For a command with a polling loop, which never looks idle. */
  printsProgress?: boolean;
  /**
   * The command changes nothing, so it may share a shell with other such commands, and may run twice. `onLine` may
   * be called only at its end. A review runs it once for all its checks. Not for a command that measures time.
   */
  readOnly?: boolean;
  /** Keeps a read-only command out of the shared shell, because it tests sudo or the limits of a new login. */
  newSession?: boolean;
  /** Run as root through sudo where the credential allows; throws SSH-NO-SUDO otherwise. */
  root?: boolean;
  /**
   * Keeps the login's locale and umask, for a command that starts a node. Otherwise programs print messages, dates
   * and numbers as in the C locale, and what root creates is readable by other users (umask 022).
   */
  keepEnvironment?: boolean;
  signal?: AbortSignal;
  /** Given to the command's standard input, then closed. */
  stdin?: string | Buffer | Readable;
  /** Receives the command's standard output as a stream, instead of the result. */
  into?: Writable;
  /** Runs the command in a 200-column terminal, for programs that prompt only there. Called with each chunk of output (both streams, `\r\n` newlines, input echoed) and a function that types. Not for commands as root, or with `stdin`. */
  terminal?: (text: string, type: (keys: string) => void) => void;
  /** Called for each complete line of output. */
  onLine?: (stream: 'out' | 'err', line: string) => void;
  /** With false, any exit code is a result. A command that did not finish still throws: it has given no answer. */
  check?: boolean;
  /** Returns the result however the command ended, also after a timeout or a cancel. */
  partial?: boolean;
  /** What to call the command in errors; default its first line, shortened. */
  label?: string;
}

export interface ExecResult {
  exitCode: number | null;
  signal: string | null;
  stdout: string;
  stderr: string;
  timedOut: boolean;
  cancelled: boolean;
  /** How long ago the host gave this answer, if a review shares it. */
  ageMs?: number;
}

export interface FileOptions extends ConnectOptions {
  /** As root, for a path that the user cannot access. */
  root?: boolean;
}

export interface WriteFileOptions extends FileOptions {
  mode?: number;
  /** For a file that Deck reads back: the limit of that read. Larger content is rejected, and nothing is written. */
  maxBytes?: number;
}

export interface ReadFileOptions extends FileOptions {
  maxBytes?: number;
  /** Reads a small file with a query, which takes one round trip among other queries. SFTP takes seven. */
  asQuery?: boolean | undefined;
}

export interface UploadOptions extends WriteFileOptions {
  /** Hex SHA-256 of the content, compared with what the host computes. */
  sha256: string;
  sizeBytes: number;
  onProgress?: (sentBytes: number) => void;
}

/** One pooled connection to one host; every call has a deadline and rejects when the connection is lost. */
export interface HostConnection {
  readonly address: string;
  /** The same for all connections that reach one host as one user. */
  readonly asker?: string;
  /** False once the connection was closed or lost. */
  readonly alive: boolean;
  /** Runs `sh -c command` in its own process group. A cancel or timeout kills the whole group. */
  exec(command: string, options: ExecOptions): Promise<ExecResult>;
  /** Writes a small file: temporary name, fsync, content compared, renamed; keeps the mode given. */
  writeFile(path: string, content: string | Buffer, options: WriteFileOptions): Promise<void>;
  /** Reads a file; undefined when it does not exist; a file above `maxBytes` is an error. */
  readFile(path: string, options: ReadFileOptions): Promise<Buffer | undefined>;
  /** Sends a large local file: space checked before, temporary name, hash compared, renamed. */
  upload(localPath: string, remotePath: string, options: UploadOptions): Promise<void>;
  /** Closes the connection and stops what still runs on it. For a pooled connection, only releases this use. */
  close(): void;
}
