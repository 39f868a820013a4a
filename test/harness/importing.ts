import { strToU8 } from 'fflate'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import type { Omission } from '#shared/reading/inputs/omissions.ts'
import { type ReadPart, readParts } from '#shared/writing/import/readParts.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { testId } from './ids.ts'

type Imported = ReadPart & {
  omitted: readonly Omission[]
  clutter: string[]
  items: string[]
  questions: string[]
}

/** Imports a file as the dialog does. Rejects with the reason for a refusal. */
export async function importOf(file: string | Uint8Array, name = ''): Promise<Imported> {
  const read = await readInput(typeof file === 'string' ? strToU8(file) : file, name, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const {
    parts: [part],
    ...rest
  } = readParts(read.document, testId, false)
  if (part === undefined) throw new Error('no plan')
  return {
    ...part,
    ...rest,
    items: part.plan.monthly.map(({ months, task, owner }) =>
      `${months.join()} ${task} ${owner ?? ''}`.trim(),
    ),
    questions: openQuestions(part).map(({ kind, quote }) => `${kind} ${quote}`),
  }
}
