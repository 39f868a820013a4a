/**
 * The stamp in an exported Word file: a tag that identifies the plan, and the exported version. The version is
 * encrypted (stampKeys.ts), so that only a writer of the plan can recover text that was deleted in Word.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate'
import { fromBase64, fromBase64UrlEncoded, toBase64, toBase64UrlEncoded } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import type { WordStamp } from '#shared/reading/inputs/docx/stamp.ts'

const NONCE_BYTES = 24
const MAX_INFLATED_BYTES = 64 * 1024 * 1024

const hash = (...parts: unknown[]): Uint8Array => digest(strToU8(JSON.stringify(parts)))

/** A deterministic id that is valid for an event or a block. */
export const hashId = (...parts: unknown[]): string => toBase64UrlEncoded(hash(...parts).slice(0, 16))

export const planTag = (plan: string): string => hashId('word tag', plan)

/** One file's key, and the public half from which the server derives it again. */
export type FileKey = { sender: string; key: string }

export const SEALED_FORMAT = '3'

/** A key seals one message, so the nonce can be constant. */
const cipherOf = (key: string): ReturnType<typeof xchacha20poly1305> =>
  xchacha20poly1305(fromBase64UrlEncoded(key), new Uint8Array(NONCE_BYTES))

export function sealStamp(plan: string, json: string, { sender, key }: FileKey): WordStamp {
  const data = cipherOf(key).encrypt(gzipSync(strToU8(json), { mtime: 0 }))
  return { format: SEALED_FORMAT, tag: planTag(plan), version: sender, data: toBase64(data) }
}

/** Formats 1 and 2 are under a key derived from the plan's id. */
function decrypt(plan: string, { format, version, data }: WordStamp, key: string | null): Uint8Array | null {
  if (format === SEALED_FORMAT) return key === null ? null : cipherOf(key).decrypt(fromBase64(data))
  if (format !== '1' && format !== '2') return null
  return xchacha20poly1305(hash('word key', plan), fromBase64(version)).decrypt(fromBase64(data))
}

/** The sealed JSON; null if the stamp is another plan's, damaged, in a newer format, or not under `key`. */
export function openStamp(plan: string, stamp: WordStamp, key: string | null = null): unknown {
  try {
    const packed = decrypt(plan, stamp, key)
    if (packed === null) return null
    const size = new DataView(packed.slice(-4).buffer).getUint32(0, true)
    if (size > MAX_INFLATED_BYTES) return null
    return JSON.parse(strFromU8(gunzipSync(packed, { out: new Uint8Array(size) })))
  } catch {
    return null
  }
}
