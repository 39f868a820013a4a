import { ed25519 } from '@noble/curves/ed25519.js'
import { fromHexString } from 'lib0/buffer'
import { encodeUtf8 } from 'lib0/string'
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { EmbeddedFile, extractFile } from '#shared/plan/files/embeddedFile.ts'
import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { matchesCode } from '#shared/record/adoption/code.ts'
import type { Reopening } from '#shared/record/adoption/corrections.ts'
import { fingerprintOf, FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { currentRound, type Round, roundsOf } from '#shared/record/adoption/rounds.ts'
import { Seal, sealText, transferText } from '#shared/record/adoption/seal.ts'
import { CORRECTION_KINDS, hasSignedCorrections } from '#shared/record/adoption/verifyCorrections.ts'
import { knownEvents, RawEvent } from '#shared/record/events.ts'
import { canonical, firstInvalidEvent } from '#shared/record/journal.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import { type BundleContent, BundleHeader, endText, type LineType } from './format.ts'
import { BundleError, type BundleLine, type LineFault, readBundleLines } from './readBundleLines.ts'

/** Values from a source other than the file, such as the signed minutes. */
export type Expected = { code?: string | undefined; key?: string | undefined }

/** `round` is as corrected, and may be void. */
export type Verified = BundleContent & { round: Round; reopenings: Reopening[]; issuer: string }

export type BundleVerdict =
  | {
      ok: true
      bundle: Verified
      codeChecked: boolean
      keyChecked: boolean
      /** The given key made the seal, but another key signed the file. */
      sealOnly: boolean
    }
  | { ok: false; fault: LineFault; line: number }
  | { ok: false; fault: 'wrong-code' | 'wrong-key'; line: null }

const End = z.strictObject({ signature: Seal.shape.signature, key: Seal.shape.key.optional() })
/** No hash covers a stand-in, so it must not count. */
const BundleEvent = RawEvent.omit({ standIn: true })
const TEXT_LINE = 2

/** Not `crypto.subtle`, which plain http lacks and which has no Ed25519 in older browsers. */
const isSigned = (key: string, text: string, signature: string): boolean =>
  ed25519.verify(fromHexString(signature), encodeUtf8(text), fromHexString(key), { zip215: false })

/** Anyone can recompute the lines' chain, so the content is checked against its own hashes and signatures. */
async function verifyContent(lines: readonly BundleLine[]): Promise<Verified> {
  let number = 0
  const next = <T>(type: LineType, schema: z.ZodType<T>): T => {
    const line = lines[number++]
    const parsed = failFast(schema).safeParse(line?.data)
    if (line?.type !== type || !parsed.success) throw new BundleError('altered', number)
    return parsed.data
  }

  const header = next('header', BundleHeader)
  const { plan, fingerprint } = header
  if (fingerprintOf(canonical(lines[TEXT_LINE - 1]?.data)) !== fingerprint)
    throw new BundleError('altered', TEXT_LINE)
  const text = next('text', FrozenPlan)

  const events: RawEvent[] = []
  while (lines[number]?.type === 'event') events.push(next('event', BundleEvent))
  const withheld = new Set(
    events.flatMap((event) => (header.version >= 3 && event.withheld ? event.seq : [])),
  )
  const broken = await firstInvalidEvent(
    `plan:${plan}`,
    events,
    fingerprintOf,
    header.version === 1,
    withheld,
  )
  if (broken !== null) throw new BundleError('altered', TEXT_LINE + broken)

  const files = new Map<FileHash, FileContent>()
  for (const hash of imageFiles(text.document.blocks)) {
    const embedded = next('file', EmbeddedFile)
    const file = embedded.hash === hash ? extractFile(embedded) : null
    if (file === null) throw new BundleError('altered', number)
    files.set(hash, file)
  }

  const seal = next('seal', Seal)
  const head = events[seal.seq - 1]
  const isBound = seal.plan === plan && seal.fingerprint === fingerprint && seal.head === head?.hash
  if (!isBound || seal.recovered !== undefined || !isSigned(seal.key, sealText(seal), seal.signature))
    throw new BundleError('signature', number)
  const sealed = currentRound(roundsOf(knownEvents(events.slice(0, seal.seq))))
  if (sealed?.status !== 'adopted' || sealed.id !== seal.round || sealed.fingerprint !== fingerprint)
    throw new BundleError('not-adopted', number)
  const known = knownEvents(events)
  // No signature covers a remainder after the seal, so it must not rewrite a correction.
  const later = events.slice(seal.seq).flatMap((event) => remainderIn(event)?.events ?? [])
  if (
    later.some(({ body }) => CORRECTION_KINDS.includes(body.kind)) ||
    !hasSignedCorrections(seal, known, isSigned) ||
    (header.version === 1 && seal.corrections !== undefined)
  )
    throw new BundleError('correction', number)
  const round = currentRound(roundsOf(known)) ?? sealed
  const reopenings = known.flatMap(({ body }) => (body?.kind === 'year-reopened' ? body : []))

  const signed = endText(lines[number - 1]?.check ?? '')
  const { signature, key: issuer = seal.key } = next('end', End)
  const mayIssue =
    issuer === seal.key ||
    (seal.transfer !== undefined && isSigned(seal.key, transferText(seal, events), seal.transfer))
  if (!mayIssue || !isSigned(issuer, signed, signature)) throw new BundleError('signature', number)
  return { header, text, events, files, seal, round, reopenings, issuer }
}

const normalizeKey = (key: string): string =>
  key
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\s\p{Pd}]/gu, '')

export async function verifyBundle(bytes: Uint8Array, { code, key }: Expected = {}): Promise<BundleVerdict> {
  try {
    const bundle = await verifyContent(readBundleLines(bytes))
    const { seal } = bundle
    if (code !== undefined && !matchesCode(seal.fingerprint, code))
      return { ok: false, fault: 'wrong-code', line: null }
    const sealOnly = key !== undefined && normalizeKey(key) !== bundle.issuer
    if (sealOnly && normalizeKey(key) !== seal.key) return { ok: false, fault: 'wrong-key', line: null }
    return { ok: true, bundle, codeChecked: code !== undefined, keyChecked: key !== undefined, sealOnly }
  } catch (cause) {
    if (!(cause instanceof BundleError)) throw cause
    return { ok: false, fault: cause.fault, line: cause.line }
  }
}
