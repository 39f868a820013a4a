import type { Plan } from '#shared/plan/plan.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'

type Content = string | Uint8Array | ArrayBuffer

type ReadOptions = {
  /** The file's name. The content decides the format, but only the extension marks CSV. */
  name?: string | undefined
  /** The members’ names. A member whom a row’s line names as doing its work is its owner. */
  people?: readonly string[] | undefined
}

/** A path would otherwise be read as a plan of one line. */
const PATH = /^.{0,500}\.(?:docx?|wps|xlsx?|[ct]sv|txt|md|markdown|html?|json|pdf)$/iu

/** A copy, because the caller may reuse its buffer while the reader loads. */
function bytesOf(content: Content): Uint8Array {
  if (content instanceof Uint8Array) return new Uint8Array(content)
  if (content instanceof ArrayBuffer) return new Uint8Array(content.slice(0))
  if (typeof content === 'string' && !PATH.test(content)) return new TextEncoder().encode(content)
  throw new GongniError(
    'invalid-argument',
    'Expected a text or a file’s bytes, such as await readFile(path).',
  )
}

/** The typed plan of a text or a file, as `gongni read --json` prints it. Rejects with GongniError. */
export async function readPlanOfContent(
  content: Content,
  { name = '', people = [] }: ReadOptions = {},
): Promise<Plan> {
  const bytes = bytesOf(content)
  const { readBytes, plainTypedPlan } = await import('./reading.ts')
  return plainTypedPlan((await readBytes(bytes, name, people)).text)
}

/** Reads a text or a file for changing and exporting it. Rejects with GongniError. */
export async function readDocument(
  content: Content,
  { name = '', people = [] }: ReadOptions = {},
): Promise<PlanDocument> {
  const bytes = bytesOf(content)
  const { documentOfBytes } = await import('./documents.ts')
  return documentOfBytes(bytes, name, people)
}
