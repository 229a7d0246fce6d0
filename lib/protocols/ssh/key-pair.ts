import ssh2 from 'ssh2';

/** Returns a new Ed25519 key pair in OpenSSH's formats. */
export function newKeyPair(): { private: string; public: string } {
  return ssh2.utils.generateKeyPairSync('ed25519');
}
