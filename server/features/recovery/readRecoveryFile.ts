/** Parses an untrusted recovery file, and checks all that can be checked without the other files. */
import { getHeapStatistics } from 'node:v8'
import * as Y from 'yjs'
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { sealText } from '#shared/record/adoption/seal.ts'
import { PlanEventBody, type RawEvent } from '#shared/record/events.ts'
import { firstBroken } from '#shared/record/journal.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import {
  type HeldContent,
  HeldFile,
  HeldPlan,
  MAX_RECOVERY_LINE_BYTES,
  readRecoveryLines,
  RECOVERY_START,
} from '#shared/wire/recoveryFile.ts'
import type { RecoveryProblem } from '#shared/wire/routes/recovery.ts'
import { validateAndApply } from '../../relay/validate/validateUpdate.ts'
import { isSignedWith } from '../../store/adoption/ed25519.ts'
import { nativeHash } from '../../store/files/files.ts'
import { planScope, sha256 } from '../../store/record/journal.ts'

export class RecoveryError extends Error {
  readonly file: string
  readonly problem: RecoveryProblem

  constructor(file: string, problem: RecoveryProblem, options?: ErrorOptions) {
    super(`${file}: ${problem}`, options)
    this.file = file
    this.problem = problem
  }
}

export type NamedBytes = { name: string; bytes: Uint8Array }
export type RecoveryFile = HeldContent<HeldPlan> & { name: string }
/** One device's copy of a plan. */
export type Copy = HeldPlan & { from: RecoveryFile }

const LINE_FEED = 0x0a
const START = Buffer.from(RECOVERY_START)
const Line = z.discriminatedUnion('type', [HeldPlan, HeldFile])

export const fromBase64 = (text: string): Buffer => Buffer.from(text, 'base64')

/** Generous bytes of heap for one parsed JSON value, with the copies that validating it makes. */
const VALUE_BYTES = 100
const OPENS_VALUE = Buffer.from('{[,')
const FILE_LINE = Buffer.from('{"type":"file"')

/** The heap that the files of one recovery may still take. A few bytes of JSON can take fifty times as many. */
export type HeapBudget = { bytes: number }
export const heapBudget = (): HeapBudget => ({ bytes: getHeapStatistics().heap_size_limit / 2 })

function heapFor(line: Buffer): number {
  // A file's content is kept outside the heap.
  let bytes = line.subarray(0, FILE_LINE.length).equals(FILE_LINE) ? 0 : line.length
  for (const byte of OPENS_VALUE)
    for (let at = line.indexOf(byte); at >= 0; at = line.indexOf(byte, at + 1)) bytes += VALUE_BYTES
  return bytes
}

const isKnown = (body: unknown): boolean =>
  body === null || body === undefined || z.validate(failFast(PlanEventBody), body)

const isReadable = (event: RawEvent): boolean =>
  [event.body, event.standIn].every(isKnown) &&
  (remainderIn(event)?.events ?? []).every(({ body }) => isKnown(body))

function* splitLines(name: string, bytes: Buffer, budget: HeapBudget): Generator<string> {
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(LINE_FEED, start)
    if (end < 0) throw new RecoveryError(name, 'damaged')
    if (end - start > MAX_RECOVERY_LINE_BYTES) throw new RecoveryError(name, 'too-large')
    budget.bytes -= heapFor(bytes.subarray(start, end))
    if (budget.bytes < 0) throw new RecoveryError(name, 'too-large')
    yield bytes.toString('utf8', start, end)
    start = end + 1
  }
}

/** The relay's own validation, so that a file can store nothing that a member could not. */
const isValidText = (text: string | undefined): boolean =>
  text === undefined || ['new', 'known'].includes(validateAndApply(fromBase64(text), new Y.Doc()).kind)

async function checkPlan(name: string, { id, text, unsynced, events, seal }: HeldPlan): Promise<void> {
  const isValid =
    isValidText(text) &&
    isValidText(unsynced) &&
    events.every(({ at }) => Number.isSafeInteger(at)) &&
    new Set(events.map((event) => event.id)).size === events.length &&
    (await firstBroken(planScope(id), events, sha256)) === null &&
    (seal === undefined || (seal.plan === id && isSignedWith(seal.key, sealText(seal), seal.signature)))
  if (!isValid) throw new RecoveryError(name, 'damaged')
  if (!events.every(isReadable)) throw new RecoveryError(name, 'newer')
}

async function parse(name: string, bytes: Buffer, budget: HeapBudget): Promise<RecoveryFile> {
  const file = await readRecoveryLines<HeldPlan>(splitLines(name, bytes, budget), Line, sha256, (base64) => {
    const content = Buffer.from(base64, 'base64')
    return { bytes: content, hash: nativeHash(content) }
  })
  if (typeof file === 'string') throw new RecoveryError(name, file)
  for (const plan of file.plans) await checkPlan(name, plan)
  return { ...file, name }
}

/** Throws RecoveryError. */
export async function readRecoveryFile(
  { name, bytes }: NamedBytes,
  budget = heapBudget(),
): Promise<RecoveryFile> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (!buffer.subarray(0, START.length).equals(START)) throw new RecoveryError(name, 'not-recovery')
  try {
    return await parse(name, buffer, budget)
  } catch (cause) {
    throw cause instanceof RecoveryError ? cause : new RecoveryError(name, 'damaged', { cause })
  }
}
