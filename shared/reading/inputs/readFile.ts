import type { BlockId } from '#shared/plan/ids.ts'
import { printChinese } from '#shared/plan/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { planName } from '#shared/plan/planName.ts'
import { readPlan } from '../reader/read.ts'
import { clutterIn, countedTitle } from './clutter.ts'
import { plansIn, withoutEnd, withoutLines } from './collection.ts'
import { decodeText, type Decoder, strictly } from './decode.ts'
import type { DocumentText } from './docx/document.ts'
import { isOffice, readDocx } from './docx/docx.ts'
import { isTooLarge } from './docx/parts.ts'
import { withoutExportMarks } from './exportMarks.ts'
import type { Omission } from './omissions.ts'
import type { PlanContent } from './planJson.ts'
import { blocksOfDocument, type FileText, type Source, textOfString } from './textToBlocks.ts'

/** Reads a text file or a .docx, identified by its bytes. Never throws for what a file holds. */
export function textOfFile(bytes: Uint8Array, TextDecoder: Decoder): FileText {
  if (isTooLarge(bytes)) return { ok: false, why: 'too-large' }
  if (isOffice(bytes)) {
    const read = readDocx(bytes, strictly(TextDecoder))
    return read.ok ? { ...read, document: withoutExportMarks(read.document) } : read
  }
  const decoded = decodeText(bytes, TextDecoder)
  return decoded.ok ? textOfString(decoded.text) : decoded
}

/** One plan of what was read in. */
export type ReadPart = PlanContent & { plan: Plan; characters: number }
/** What was read in: its plans, mostly one, and the lines, or the end of its title, that look like a web page's. */
export type ReadParts = { parts: ReadPart[]; clutter: string[]; omitted: readonly Omission[] }

/** Reads a document's plans; `withoutClutter` leaves out a web page's lines, and what is read is the same. */
export function readParts(document: Source, makeId: () => BlockId, withoutClutter: boolean): ReadParts {
  const numbers = clutterIn(document.text)
  const lines = document.text.split('\n')
  const counted = countedTitle(document.text, numbers)
  const clean = (): DocumentText =>
    withoutLines(counted === null ? document : withoutEnd(document, counted), numbers)
  const parts = plansIn(
    withoutClutter && document.content === undefined ? clean() : { ...document, passed: numbers },
  )
  return {
    parts: toldApart(
      parts.map((part) => {
        const read = blocksOfDocument(part, makeId)
        const content = parts.length > 1 ? withName(read) : read
        const { front, blocks } = content
        const characters = blocks.reduce((sum, { text }) => sum + text.length, 0)
        return { ...content, plan: readPlan(front, blocks), characters }
      }),
    ),
    omitted: document.omitted ?? [],
    clutter:
      document.content !== undefined
        ? []
        : [
            ...(counted === null ? [] : [counted.words.trim()]),
            ...numbers.map((number) => lines[number]?.trim() ?? ''),
          ],
  }
}

const MAX_NAME_CHARACTERS = 40

/** Names an untitled plan after its first line, such as 篇二. */
function withName(content: PlanContent): PlanContent {
  const { front, blocks } = content
  const line = blocks.find(({ text }) => text.trim() !== '')?.text.trim()
  if (line === undefined || planName(front, blocks) !== null) return content
  return { ...content, front: { ...front, title: Array.from(line).slice(0, MAX_NAME_CHARACTERS).join('') } }
}

/** The parts with their place behind a title that several of them have: 工会工作计划（二）. */
function toldApart(parts: readonly ReadPart[]): ReadPart[] {
  const named = Map.groupBy(parts, ({ plan }) => plan.title ?? '')
  return parts.map((part) => {
    const title = part.plan.title ?? ''
    const alike = named.get(title) ?? []
    if (title === '' || alike.length < 2) return part
    const own = `${title}（${printChinese(alike.indexOf(part) + 1)}）`
    return { ...part, front: { ...part.front, title: own }, plan: { ...part.plan, title: own } }
  })
}
