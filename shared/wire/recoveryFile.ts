/** What a device saves when its server is lost. See docs/develop/formats.md. */
import { z } from 'zod'
import { detectType } from '#shared/plan/files/detectType.ts'
import { type FileContent, FileHash, MAX_FILE_BYTES } from '#shared/plan/files/file.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { Seal } from '#shared/record/adoption/seal.ts'
import { RawEvent } from '#shared/record/events.ts'
import type { Sha256 } from '#shared/record/journal.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'
import { Account, MemberRow, PlanRow } from './api.ts'

export const RECOVERY_FORMAT = 'gongni-recovery'
export const RECOVERY_START = `{"format":"${RECOVERY_FORMAT}"`
export const RECOVERY_VERSION = 1
export const RECOVERY_EXTENSION = 'gongni-recovery'

export const MAX_RECOVERY_FILES = 50
/** Of all files together. */
export const MAX_RECOVERY_BYTES = 512 * 1024 * 1024
export const MAX_RECOVERY_LINE_BYTES = 64 * 1024 * 1024
const MAX_RECOVERY_PLANS = 1_000
const MAX_EVENTS = 100_000
const MAX_PEOPLE = 20_000

const base64 = (bytes: number): z.ZodString => z.string().max(Math.ceil(bytes / 3) * 4)

/** The member list and the ids of all plans, and when a writer's device fetched them. */
export const HeldMembers = z.object({
  at: z.int(),
  rows: z.array(MemberRow).max(MAX_PEOPLE),
  plans: z.array(PlanId),
})
export type HeldMembers = z.infer<typeof HeldMembers>

/** What the server knew of a plan besides its text and record. `frozen` is the text that was put to the vote. */
export const HeldFacts = z.object({
  row: PlanRow.pick({ createdBy: true, createdAt: true, amends: true }).optional(),
  seal: Seal.optional(),
  frozen: z.string().optional(),
})
export type HeldFacts = z.infer<typeof HeldFacts>

/** The first line. `format` must be its first key. */
export const RecoveryHeader = z.object({
  format: z.literal(RECOVERY_FORMAT),
  version: z.int().positive(),
  /** The text schema's version. */
  schema: z.int(),
  savedAt: z.int(),
  account: Account,
  /** Only a writer has them. */
  members: HeldMembers.optional(),
  names: z.array(z.tuple([UserId, z.string()])).max(MAX_PEOPLE),
})
export type RecoveryHeader = z.infer<typeof RecoveryHeader>

export const HeldPlan = HeldFacts.extend({
  type: z.literal('plan'),
  id: PlanId,
  title: z.string().nullable(),
  isDeleted: z.boolean(),
  /** A Yjs update: the text as the server had acknowledged it. */
  text: base64(MAX_FRAME_BYTES).optional(),
  /** The whole text with the edits that it had not. */
  unsynced: base64(MAX_FRAME_BYTES).optional(),
  /** As the device got them. */
  events: z.array(RawEvent).max(MAX_EVENTS),
  /** The outbox. Only its author's device can send it. */
  unsent: z.array(z.unknown()).max(MAX_EVENTS),
})
export type HeldPlan = z.infer<typeof HeldPlan>

export const HeldFile = z.object({ type: z.literal('file'), hash: FileHash, base64: base64(MAX_FILE_BYTES) })
export type HeldFile = z.infer<typeof HeldFile>

/** The line that ends a file, given the hex SHA-256s of all others, without their line feeds. */
const recoveryEndLine = (hashes: readonly string[], sha256: Sha256<string>): string =>
  JSON.stringify({ type: 'end', check: sha256(hashes.join('')) })

/** The file's lines, each with its line feed. */
export async function* writeRecoveryFile(
  header: RecoveryHeader,
  content: AsyncIterable<HeldPlan | HeldFile> | Iterable<HeldPlan | HeldFile>,
  sha256: Sha256<string>,
): AsyncGenerator<string> {
  const hashes: string[] = []
  const encode = (value: unknown): string => {
    const line = JSON.stringify(value)
    hashes.push(sha256(line))
    return `${line}\n`
  }
  yield encode(header)
  for await (const value of content) yield encode(value)
  yield `${recoveryEndLine(hashes, sha256)}\n`
}

export type HeldContent<Plan> = RecoveryHeader & { plans: Plan[]; files: Map<FileHash, FileContent> }

/** Parses an untrusted file, given its lines without line feeds. Throws on a line that does not fit its schema. */
export async function readRecoveryLines<Plan extends HeldPlan>(
  lines: AsyncIterable<string> | Iterable<string>,
  Line: z.ZodType<Plan | HeldFile>,
  sha256: Sha256<string>,
  decode: (base64: string) => { bytes: FileContent['bytes']; hash: string },
): Promise<HeldContent<Plan> | 'newer' | 'damaged' | 'too-large'> {
  const hashes: string[] = []
  let file: HeldContent<Plan> | undefined
  let hasEnded = false
  for await (const line of lines) {
    if (hasEnded) return 'damaged'
    if (file === undefined) {
      const json: unknown = JSON.parse(line)
      const { version, schema } = RecoveryHeader.pick({ version: true, schema: true }).parse(json)
      if (version > RECOVERY_VERSION || schema > TEXT_SCHEMA) return 'newer'
      file = { ...failFast(RecoveryHeader).parse(json), plans: [], files: new Map() }
    } else if (line.startsWith('{"type":"end"')) {
      if (line !== recoveryEndLine(hashes, sha256)) return 'damaged'
      hasEnded = true
    } else {
      const held = failFast(Line).parse(JSON.parse(line))
      if (held.type === 'file') {
        const { bytes, hash } = decode(held.base64)
        const type = detectType(bytes)
        if (type === null || hash !== held.hash) return 'damaged'
        file.files.set(held.hash, { type, bytes })
      } else if (file.plans.push(held) > MAX_RECOVERY_PLANS) return 'too-large'
    }
    hashes.push(sha256(line))
  }
  return file !== undefined && hasEnded ? file : 'damaged'
}
