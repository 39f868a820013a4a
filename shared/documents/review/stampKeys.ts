/**
 * The keys of a Word stamp. Anybody seals one with the committee's public key, also offline. The server holds the
 * secret, and gives a writer the key of one file of her plan (docs/develop/formats.md).
 */
import { x25519 } from '@noble/curves/ed25519.js'
import { digest } from 'lib0/hash/sha256'
import { fromBase64UrlEncoded, toBase64UrlEncoded } from 'lib0/buffer'
import { encodeUtf8 } from 'lib0/string'
import type { FileKey } from './stamp.ts'

/** `random` is 32 new bytes for each file. If it followed from the text, the stamp would confirm guesses at deleted words. */
export type Sealing = { publicKey: string; random: Uint8Array }

/** The plan is part of the key, so a writer of one plan cannot have another's file opened. */
function agreeKey(plan: string, sender: string, secret: Uint8Array, publicKey: string): string {
  const shared = toBase64UrlEncoded(x25519.getSharedSecret(secret, fromBase64UrlEncoded(publicKey)))
  return toBase64UrlEncoded(digest(encodeUtf8(JSON.stringify(['word key', plan, sender, shared]))))
}

export const stampPublicKey = (secret: string): string =>
  toBase64UrlEncoded(x25519.getPublicKey(fromBase64UrlEncoded(secret)))

export function newFileKey(plan: string, { publicKey, random }: Sealing): FileKey {
  const sender = toBase64UrlEncoded(x25519.getPublicKey(random))
  return { sender, key: agreeKey(plan, sender, random, publicKey) }
}

/** The key that `newFileKey` made with this `sender`; null if that is no public key. */
export function recoverFileKey(plan: string, secret: string, sender: string): string | null {
  try {
    return agreeKey(plan, sender, fromBase64UrlEncoded(secret), sender)
  } catch {
    return null
  }
}
