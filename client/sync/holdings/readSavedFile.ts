/** Parses an untrusted recovery file on the device. The server validates whatever is then sent. */
import { fromBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { detectType } from '#shared/plan/files/detectType.ts'
import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import { hashFile } from '#shared/plan/files/prepareFile.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'
import { hasPendingUpdates } from '#shared/text/yjsInternals.ts'
import {
  recoveryEndLine,
  HeldFile,
  MAX_RECOVERY_BYTES,
  MAX_RECOVERY_LINE_BYTES,
  MAX_RECOVERY_PLANS,
  RECOVERY_FORMAT,
  RECOVERY_VERSION,
  RecoveryHeader,
} from '#shared/wire/recoveryFile.ts'
import type { RecoveryProblem } from '#shared/wire/routes/recovery.ts'
import { docOf } from '../yjs/updates.ts'
import { SavedPlan } from './savedPlan.ts'

export type SavedFile = RecoveryHeader & { plans: SavedPlan[]; files: Map<FileHash, FileContent> }

const START = `{"format":"${RECOVERY_FORMAT}"`
const Versions = RecoveryHeader.pick({ version: true, schema: true })
const Line = z.discriminatedUnion('type', [SavedPlan, HeldFile])

export const isRecoveryFile = async (file: Blob): Promise<boolean> =>
  (await file.slice(0, START.length).text()) === START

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
  const hashes: string[] = []
  let file: SavedFile | undefined
  let hasEnded = false
  for await (const line of linesOf(blob)) {
    if (hasEnded) return 'damaged'
    if (file === undefined) {
      const json: unknown = JSON.parse(line)
      const { version, schema } = Versions.parse(json)
      if (version > RECOVERY_VERSION || schema > TEXT_SCHEMA) return 'newer'
      file = { ...failFast(RecoveryHeader).parse(json), plans: [], files: new Map() }
    } else if (line.startsWith('{"type":"end"')) hasEnded = line === recoveryEndLine(hashes, fingerprintOf)
    else {
      const held = failFast(Line).safeParse(JSON.parse(line)).data
      if (held === undefined) return 'damaged'
      if (held.type === 'file') {
        const bytes = new Uint8Array(fromBase64(held.base64))
        const type = detectType(bytes)
        if (type === null || hashFile(bytes) !== held.hash) return 'damaged'
        file.files.set(held.hash, { type, bytes })
      } else if (file.plans.push(held) > MAX_RECOVERY_PLANS) return 'too-large'
    }
    hashes.push(fingerprintOf(line))
  }
  if (file === undefined || !hasEnded) return 'damaged'
  file.plans.forEach(checkTexts)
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
