import ssh2 from 'ssh2';

/** Returns a new Ed25519 key pair in OpenSSH's formats. */
export function newKeyPair(): { private: string; public: string } {
  const pair = ssh2.utils.generateKeyPairSync('ed25519');
  // ssh2 strips the leading zero bytes of the public key, which spoils one pair in 256.
  return ssh2.utils.parseKey(pair.private) instanceof Error ? newKeyPair() : pair;
}
