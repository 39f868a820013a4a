/** Turns an imported file into a plan's update. The route runs this in a worker. */
import * as Y from 'yjs'
import { hasNoText, NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { firstPlacement } from '#shared/plan/fields/fieldPlacement.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isReadPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import type { Unreadable } from '#shared/reading/inputs/decode.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { writePeriod } from '#shared/text/period.ts'
import { BODY, FRONT, NODES } from '#shared/text/schema.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import type { ImportQuery } from '#shared/wire/routes/imports.ts'
import type { ReadPart } from '#shared/writing/import/readParts.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { type OmittedText, plansToImport } from '#shared/writing/import/withoutPreview.ts'
import { withPeriod } from '#shared/writing/period.ts'
import { decode, type EncodedText } from '../../store/text/textJobs.ts'
import type { FirstUpdate } from '../plans/lifecycle.ts'
import { validateFirst } from '../plans/planJobs.ts'

const VERSION_NAMES: Record<Plan['lang'], string> = {
  'zh-Hans': '导入的原文',
  'zh-Hant': '匯入的原文',
  en: 'As imported',
}

/** `vector` is the text's state vector with the update. */
export type EncodedPlan = FirstUpdate & { images: FileContents; vector: Uint8Array; versionName: string }

const isBlank = (doc: Y.Doc): boolean =>
  hasNoText(blocksOfDoc(doc).blocks) && blocksWithImages(doc).every(({ images }) => images === undefined)

/** Replaces a blank body. Its title stays if the import has none, and so does a choice of fields in the sentences. */
function writeImport(doc: Y.Doc, { front, blocks, nodes = nodesOfBlocks(blocks) }: ReadPart): void {
  const hasTitle = blocks.some(({ level }) => level === 0)
  const title = hasTitle ? [] : storedNodes(doc).filter(({ type }) => type === NODES.heading)
  const fields = frontOf(doc).fields === 'inline' ? 'inline' : firstPlacement(front, blocks)
  const body = doc.getXmlFragment(BODY)
  body.delete(0, body.length)
  doc.getMap(FRONT).delete('fields')
  if (isReadPeriod(frontOf(doc).period)) writePeriod(doc, null)
  writeBlocks(doc, { ...front, fields, ...(!front.summary && NEW_ANNEX) }, blocks, [...title, ...nodes])
  const text = blocksOfDoc(doc)
  writePeriod(doc, withPeriod(text.front, text.blocks).period)
}

/** The update that writes a plan into a blank document. Null if the relay would refuse it, as it does a huge one. */
export function encodePlan(part: ReadPart, doc = new Y.Doc()): EncodedPlan | null {
  const before = Y.encodeStateVector(doc)
  writeImport(doc, part)
  const whole = validateFirst(Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64'))
  if (whole.kind !== 'new') return null
  const { files = [], summary } = whole
  return {
    update: Y.encodeStateAsUpdate(doc, before),
    vector: Y.encodeStateVector(doc),
    clients: [doc.clientID],
    files,
    summary,
    images: new Map([...(part.files ?? [])].filter(([hash]) => files.includes(hash))),
    versionName: VERSION_NAMES[part.plan.lang],
  }
}

/** `client` is the Yjs client id to write under, and `idPrefix` starts each block's id. */
export type ImportJob = ImportQuery & {
  bytes: Uint8Array
  client: number
  idPrefix: string
  into: EncodedText | null
  /** The members' names. */
  people: readonly string[]
}

export type ImportJobResult =
  | { kind: 'unreadable'; why: Unreadable }
  | { kind: 'no-such-part'; parts: number }
  | { kind: 'read'; parts: number; omitted: OmittedText[]; plan: EncodedPlan | 'not-blank' }

export async function readImport(job: ImportJob): Promise<ImportJobResult> {
  const file = await readInput(job.bytes, job.name, TextDecoder)
  if (!file.ok) return { kind: 'unreadable', why: file.why }
  let count = 0
  const makeId = (): BlockId => BlockId.parse(`${job.idPrefix}${(count += 1)}`)
  const read = plansToImport(file.document, makeId, job.keepAll ?? false)
  if (read === null) return { kind: 'unreadable', why: 'empty' }
  const { plans, omitted } = read
  const parts = plans.length
  const part = job.part === undefined && parts > 1 ? undefined : plans[(job.part ?? 1) - 1]
  if (part === undefined) return { kind: 'no-such-part', parts }
  const doc = job.into === null ? new Y.Doc() : decode(job.into)
  if (!isBlank(doc)) return { kind: 'read', parts, omitted, plan: 'not-blank' }
  doc.clientID = job.client
  const plan = encodePlan(withOwners(part, job.people), doc)
  return plan === null ? { kind: 'unreadable', why: 'too-large' } : { kind: 'read', parts, omitted, plan }
}
