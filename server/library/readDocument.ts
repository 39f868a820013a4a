import type { Plan } from '#shared/plan/plan.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import type { Source } from '#shared/reading/inputs/textToBlocks.ts'
import { readAsOnePlan } from '#shared/writing/import/withoutPreview.ts'
import { planOfFile } from '../features/export/planOfFile.ts'
import { WHY_UNREADABLE } from '../lib/unreadable.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'
import { createDocument, typedPlanOf } from './state.ts'

type Content = string | Uint8Array | ArrayBuffer

type ReadOptions = {
  /** The file's name. The content decides the format, but only the extension marks CSV. */
  name?: string | undefined
}

/** A path would otherwise be read as a plan of one line. */
const PATH = /^.{0,500}\.(?:docx?|wps|xlsx?|[ct]sv|txt|md|markdown|html?|json|pdf)$/iu

function bytesOf(content: Content): Uint8Array {
  if (content instanceof Uint8Array) return content
  if (content instanceof ArrayBuffer) return new Uint8Array(content)
  if (typeof content === 'string' && !PATH.test(content)) return new TextEncoder().encode(content)
  throw new GongniError(
    'invalid-argument',
    'Expected a text or a file’s bytes, such as await readFile(path).',
  )
}

async function open(content: Content, name: string): Promise<Source> {
  const read = await readInput(bytesOf(content), name, TextDecoder)
  if (read.ok) return read.document
  const subject = `${name || 'The file'}${read.at ? ` (${read.at})` : ''}`
  throw new GongniError('unreadable', WHY_UNREADABLE[read.why](subject)[1])
}

/** The typed plan of a text or a file, as `gongni read --json` prints it. Rejects with GongniError. */
export async function readPlan(content: Content, { name = '' }: ReadOptions = {}): Promise<Plan> {
  return typedPlanOf(readAsOnePlan(await open(content, name)).content)
}

/** Reads a text or a file for changing and exporting it. Rejects with GongniError. */
export async function readDocument(content: Content, { name = '' }: ReadOptions = {}): Promise<PlanDocument> {
  const source = await open(content, name)
  const { content: text, planCount, unused } = readAsOnePlan(source)
  const omitted = [...(source.omitted ?? []), ...unused]
  return createDocument(planOfFile(name, text), text, { omitted, planCount })
}
