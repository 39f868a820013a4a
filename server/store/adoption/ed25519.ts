/** Private keys are PKCS #8 in PEM. Public keys and signatures are raw bytes in hex. */
import { createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto'

export const generatePrivateKey = (): string =>
  generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' })

export const publicKeyOf = (privateKey: string): string =>
  Buffer.from(createPublicKey(privateKey).export({ format: 'jwk' }).x ?? '', 'base64url').toString('hex')

export const signText = (privateKey: string, text: string): string =>
  sign(null, Buffer.from(text), privateKey).toString('hex')

export function isSignedWith(publicKey: string, text: string, signature: string): boolean {
  const key = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(publicKey, 'hex').toString('base64url') }
  return verify(null, Buffer.from(text), { key, format: 'jwk' }, Buffer.from(signature, 'hex'))
}
