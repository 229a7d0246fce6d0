const lifetime = 10 * 365 * 86_400;

/** Returns a certificate and its key in PEM: self-signed, or signed by a new authority whose certificate is `ca`. */
export function makeCertificate(
  name: string,
  { signed = false } = {},
): { cert: string; key: string; ca: string } {
  // Loaded here: most nodes never need it, and every start would pay for it.
  const sshpk: typeof import('sshpk') = require('sshpk');
  const key = sshpk.generatePrivateKey('ecdsa');
  const caKey = sshpk.generatePrivateKey('ecdsa');
  const subject = sshpk.identityForHost(name);
  const issuer = sshpk.identityFromDN('CN=Test authority');
  const ca = sshpk.createSelfSignedCertificate(issuer, caKey, { lifetime });
  const cert = signed
    ? sshpk.createCertificate(subject, key, issuer, caKey, { lifetime })
    : sshpk.createSelfSignedCertificate(subject, key, { lifetime });
  return { cert: cert.toString('pem'), key: key.toString('pkcs8'), ca: ca.toString('pem') };
}
