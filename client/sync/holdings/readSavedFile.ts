/** Parses an untrusted recovery file on the device. The server validates whatever is then sent. */
import { fromBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { z } from 'zod'
import { hashFile } from '#shared/plan/files/prepareFile.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import {
  type HeldContent,
  HeldFile,
  MAX_RECOVERY_BYTES,
  MAX_RECOVERY_LINE_BYTES,
  readRecoveryLines,
  RECOVERY_START,
} from '#shared/wire/recoveryFile.ts'
import type { RecoveryProblem } from '#shared/wire/routes/recovery.ts'
import { docOf } from '../yjs/updates.ts'
import { SavedPlan } from './savedPlan.ts'

export type SavedFile = HeldContent<SavedPlan>

const Line = z.discriminatedUnion('type', [SavedPlan, HeldFile])

export const isRecoveryFile = async (file: Blob): Promise<boolean> =>
  (await file.slice(0, RECOVERY_START.length).text()) === RECOVERY_START

async function* linesOf(file: Blob): AsyncGenerator<string> {
  const reader = file.stream().pipeThrough(new TextDecoderStream()).getReader()
  let line = ''
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const [rest = '', ...starts] = chunk.value.split('\n')
    line += rest
    if (line.length > MAX_RECOVERY_LINE_BYTES) throw new Error('a line is too long')
    for (const start of starts) {
      yield line
      line = start
    }
  }
  if (line !== '') throw new Error('the last line is cut short')
}

/** The document that a file's updates add up to. Throws unless they do. */
export function savedDoc(first: string, ...more: (string | undefined)[]): Y.Doc {
  const doc = docOf(fromBase64(first))
  for (const update of more) if (update !== undefined) Y.applyUpdate(doc, fromBase64(update))
  if (hasPendingUpdates(doc)) throw new Error('an update lacks what it builds on')
  return doc
}

function checkTexts({ text, unsynced, setAside = [], suggesting = [] }: SavedPlan): void {
  if (text !== undefined) savedDoc(text, unsynced)
  for (const { base, edits } of suggesting) savedDoc(base, edits)
  // These may have gaps, like the store that they were taken from.
  for (const { base, mine } of setAside) for (const state of [base ?? mine, mine]) docOf(fromBase64(state))
}

async function parse(blob: Blob): Promise<SavedFile | RecoveryProblem> {
  const file = await readRecoveryLines<SavedPlan>(linesOf(blob), Line, fingerprintOf, (base64) => {
    const bytes = new Uint8Array(fromBase64(base64))
    return { bytes, hash: hashFile(bytes) }
  })
  if (typeof file !== 'string') file.plans.forEach(checkTexts)
  return file
}

export async function readSavedFile(blob: Blob): Promise<SavedFile | RecoveryProblem> {
  if (!(await isRecoveryFile(blob))) return 'not-recovery'
  if (blob.size > MAX_RECOVERY_BYTES) return 'too-large'
  return parse(blob).catch((cause: unknown) => {
    console.warn('recovery file:', cause)
    return 'damaged'
  })
}
