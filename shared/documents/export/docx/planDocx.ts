/** What a plan's Word file has beyond any other document's. */
import { type Unzipped, unzipSync, zipSync } from 'fflate'
import type * as Y from 'yjs'
import type { Block, FieldPlacement, Front } from '#shared/plan/blocks/block.ts'
import { pageField } from '#shared/plan/blocks/layout.ts'
import { MASTHEAD_FIELDS, mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { sealStructure, STRUCTURE_NAMESPACE, writeStructure } from '#shared/reading/inputs/docx/structure.ts'
import { JSON_HEADER } from '#shared/reading/inputs/planJson.ts'
import type { RenderedBlock, RenderedDocument } from '#shared/reading/render/tree.ts'
import { correctionLines } from '#shared/record/adoption/explainCorrections.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { hasFrozenText } from '#shared/record/adoption/freeze.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { exportedBody, exportedFront } from '../exportedText.ts'
import { createBase, exportedText } from '../../review/base.ts'
import { sealStamp } from '../../review/stamp.ts'
import { newFileKey, type Sealing } from '../../review/stampKeys.ts'
import { ADOPTED_NAMESPACE, writeAdoptedPart } from '../../verify/adoptedPart.ts'
import { type Adoption, adoptionNote } from '../adoption.ts'
import { printable } from '../characters.ts'
import { addCustomXml, addStamp, readPart } from './customParts.ts'
import { type DocxOptions, writeDocx } from './writeDocx.ts'

const asPrinted = (text: string): string => printable(text.replace(/\r$/gmu, ''))

/** In a table typed with tabs or bars, the month is a row's first cell and stays on its line. */
function joinTypedRows(rendered: readonly RenderedBlock[], blocks: readonly Block[]): RenderedBlock[] {
  const headings = new Map(blocks.map(({ id, monthHeading }) => [id, monthHeading ?? '']))
  const joined: RenderedBlock[] = []
  for (const block of rendered) {
    const month = joined.at(-1)
    if (block.type === 'monthlyItem' && block.id !== null && month?.type === 'monthHeading') {
      const heading = headings.get(block.id) ?? ''
      if (/[\t|｜] *$/u.test(heading) && !heading.includes('\n')) {
        joined.splice(-1, 1, { ...block, ...pageField(month.page), number: heading + block.number })
        continue
      }
    }
    joined.push(block)
  }
  return joined
}

type Written = { files: Unzipped; printed: RenderedBlock[] }

/** Writes the text, and the structure with which `doc` imports unchanged. Reads `doc` before the first await. */
async function writeText(
  doc: Y.Doc,
  document: RenderedDocument,
  options: DocxOptions,
  front: Front,
): Promise<Written> {
  const planFile = {
    ...JSON_HEADER,
    front: exportedFront(doc, front),
    body: exportedBody(doc),
  }
  const printed = joinTypedRows(document.blocks, blocksOfDoc(doc).blocks)
  const files = unzipSync(await writeDocx({ ...document, blocks: printed }, options))
  const xml = readPart(files, 'word/document.xml')
  const structure = front.fields ? sealStructure(planFile, xml) : writeStructure(planFile, xml, asPrinted)
  addCustomXml(files, 1, STRUCTURE_NAMESPACE, structure)
  return { files, printed }
}

/**
 * A draft, stamped for a Word review if it has a `sealing`. `document` is the rendering of `doc`, with `fields` in place
 * of its setting.
 */
export async function writePlanDocx(
  { id, sealing }: { id: string; sealing?: Sealing | undefined },
  doc: Y.Doc,
  document: RenderedDocument,
  options: DocxOptions,
  fields: FieldPlacement | undefined = frontOf(doc).fields,
): Promise<Uint8Array> {
  const text = exportedText(doc, fields)
  const { files, printed } = await writeText(doc, document, options, { ...frontOf(doc), fields })
  if (sealing === undefined) return zipSync(files)
  const xml = {
    document: readPart(files, 'word/document.xml'),
    comments: readPart(files, 'word/comments.xml') || null,
  }
  const threads = options.threads?.flatMap(({ id, comments }) => comments.map(() => id)) ?? []
  const base = createBase(text, printed, xml, threads)
  addStamp(files, sealStamp(id, JSON.stringify(base), newFileKey(id, sealing)))
  return zipSync(files)
}

type Adopted = { frozen: FrozenPlan; adoption: Adoption }

function withFrozenPlan(
  files: Unzipped,
  { frozen, adoption }: Adopted,
  document: RenderedDocument,
  options: DocxOptions,
): Uint8Array {
  const head = MASTHEAD_FIELDS.flatMap((field) => (document[field] ? [] : options[field] || []))
  const corrections = adoption.corrections && correctionLines(adoption, document.lang, options.locale)
  const part = writeAdoptedPart(frozen, {
    head,
    note: adoptionNote(adoption, document.lang, options.locale),
    corrections,
  })
  addCustomXml(files, 2, ADOPTED_NAMESPACE, part)
  return zipSync(files)
}

/** An adopted plan that can be verified, for a reader who has only its frozen form. */
export async function writeFrozenDocx(
  adopted: Adopted,
  document: RenderedDocument,
  requested: DocxOptions,
): Promise<Uint8Array> {
  const options = { ...requested, ...mastheadOf(document, requested) }
  return withFrozenPlan(unzipSync(await writeDocx(document, options)), adopted, document, options)
}

/** An adopted plan, with its frozen form and nothing that identifies the plan on a server. */
export async function writeAdoptedDocx(
  adopted: Adopted,
  doc: Y.Doc,
  document: RenderedDocument,
  requested: DocxOptions,
): Promise<Uint8Array> {
  // A device may hold edits that missed the freeze, which must not travel with the file.
  if (!hasFrozenText(doc, adopted.frozen)) return writeFrozenDocx(adopted, document, requested)
  // The code covers the plan's own red head and 文号, so an export can only add what is missing.
  const options = { ...requested, ...mastheadOf(document, requested) }
  const { letterhead, documentNumber } = document
  const front = { ...frontOf(doc), letterhead, documentNumber, summary: undefined }
  return withFrozenPlan((await writeText(doc, document, options, front)).files, adopted, document, options)
}
