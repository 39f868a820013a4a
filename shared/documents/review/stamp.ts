/**
 * The stamp in an exported Word file: a tag that identifies the plan, and the exported version. The version is
 * encrypted with a key derived from the plan's id, which the file does not hold, so text deleted in Word cannot be
 * recovered from the file alone.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js'
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate'
import { fromBase64, toBase64, toBase64UrlEncoded } from 'lib0/buffer'
import { digest } from 'lib0/hash/sha256'
import type { Stamp } from '#shared/reading/inputs/docx/stamp.ts'

const NONCE_BYTES = 24
const MAX_INFLATED_BYTES = 64 * 1024 * 1024

const hash = (...parts: unknown[]): Uint8Array => digest(strToU8(JSON.stringify(parts)))

/** A deterministic id that is valid for an event or a block. */
export const hashId = (...parts: unknown[]): string => toBase64UrlEncoded(hash(...parts).slice(0, 16))

export const planTag = (plan: string): string => hashId('word tag', plan)

/** Format 2 is for a paper that differs from its text, which earlier releases would take for a reviewer's edits. */
export function sealStamp(plan: string, json: string, format: '1' | '2'): Stamp {
  // Derived from the content, so a nonce is reused only for an identical message.
  const nonce = hash('word nonce', plan, json).slice(0, NONCE_BYTES)
  const data = xchacha20poly1305(hash('word key', plan), nonce).encrypt(gzipSync(strToU8(json), { mtime: 0 }))
  return { format, tag: planTag(plan), version: toBase64(nonce), data: toBase64(data) }
}

/** The sealed JSON; null if the stamp is another plan's, damaged or in a newer format. */
export function openStamp(plan: string, { format, version, data }: Stamp): unknown {
  if (format !== '1' && format !== '2') return null
  try {
    const packed = xchacha20poly1305(hash('word key', plan), fromBase64(version)).decrypt(fromBase64(data))
    const size = new DataView(packed.slice(-4).buffer).getUint32(0, true)
    if (size > MAX_INFLATED_BYTES) return null
    return JSON.parse(strFromU8(gunzipSync(packed, { out: new Uint8Array(size) })))
  } catch {
    return null
  }
}
