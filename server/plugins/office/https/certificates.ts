/** Makes a local certificate authority and its server certificates. Load it with `import()`: most servers never need it. */
import 'reflect-metadata'
import { KeyObject, randomBytes } from 'node:crypto'
import { isIP } from 'node:net'
import { AsnConvert } from '@peculiar/asn1-schema'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import * as asn1 from '@peculiar/asn1-x509'
import * as x509 from '@peculiar/x509'

/** A certificate and its private key, in PEM. */
export type Credentials = { cert: string; key: string }

const AUTHORITY_MS = 20 * 365 * DAY_MS
/** Long ago, so that a clock that is put back does not invalidate it. */
const AUTHORITY_START = new Date('2020-01-01T00:00:00Z')
/** Apple refuses more than 825 days from a private authority, and 398 from a public one. */
const SERVER_MS = 365 * DAY_MS
/** For devices whose clock is behind. */
const BACKDATE_MS = 30 * DAY_MS
const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

const newKeys = (): Promise<CryptoKeyPair> => crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify'])
const pemOf = (key: CryptoKey): string => KeyObject.from(key).export({ type: 'pkcs8', format: 'pem' })
const serverAuth = (): x509.Extension =>
  new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth])

const subtrees = (names: Partial<asn1.GeneralName>[]): asn1.GeneralSubtrees =>
  new asn1.GeneralSubtrees(names.map((name) => new asn1.GeneralSubtree({ base: new asn1.GeneralName(name) })))

/** A kind of name that no constraint mentions is unrestricted (RFC 5280 §4.2.1.10), so both kinds always appear. */
function nameConstraints(hosts: readonly string[]): x509.Extension {
  const names = hosts.filter((host) => isIP(host) === 0)
  const addresses = hosts.filter((host) => isIP(host) !== 0)
  const constraints = new asn1.NameConstraints({
    permittedSubtrees: subtrees([
      ...(names.length === 0 ? ['gongni.invalid'] : names).map((dNSName) => ({ dNSName })),
      ...addresses.map((address) => ({ iPAddress: `${address}/${isIP(address) === 4 ? 32 : 128}` })),
    ]),
  })
  if (addresses.length === 0)
    constraints.excludedSubtrees = subtrees([{ iPAddress: '0.0.0.0/0' }, { iPAddress: '::/0' }])
  return new x509.Extension(asn1.id_ce_nameConstraints, true, AsnConvert.serialize(constraints))
}

/** An authority that can vouch for these hosts only, and only as web servers. */
export async function createAuthority(hosts: readonly string[], now: number): Promise<Credentials> {
  const keys = await newKeys()
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    // Unique, because devices tell authorities apart by name.
    name: [{ CN: [`Gongni CA ${randomBytes(3).toString('hex').toUpperCase()}`] }],
    notBefore: AUTHORITY_START,
    notAfter: new Date(now + AUTHORITY_MS),
    keys,
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign | x509.KeyUsageFlags.cRLSign, true),
      serverAuth(),
      nameConstraints(hosts),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return { cert: certificate.toString('pem'), key: pemOf(keys.privateKey) }
}

export async function issueCertificate(
  authority: Credentials,
  hosts: readonly string[],
  now: number,
): Promise<Credentials> {
  const keys = await newKeys()
  const issuer = new x509.X509Certificate(authority.cert)
  const certificate = await x509.X509CertificateGenerator.create({
    // With a space, so that no client checks it against the constraints as a host name.
    subject: [{ CN: ['Gongni server'] }],
    issuer: issuer.subjectName,
    notBefore: new Date(now - BACKDATE_MS),
    notAfter: new Date(now + SERVER_MS),
    publicKey: keys.publicKey,
    signingKey: await crypto.subtle.importKey(
      'pkcs8',
      x509.PemConverter.decodeFirst(authority.key),
      ALGORITHM,
      false,
      ['sign'],
    ),
    signingAlgorithm: ALGORITHM,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      serverAuth(),
      new x509.SubjectAlternativeNameExtension(
        hosts.map((value): x509.JsonGeneralName => ({ type: isIP(value) === 0 ? 'dns' : 'ip', value })),
      ),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
      await x509.AuthorityKeyIdentifierExtension.create(issuer.publicKey),
    ],
  })
  return { cert: certificate.toString('pem'), key: pemOf(keys.privateKey) }
}
