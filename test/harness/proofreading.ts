import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { readParts } from '#shared/writing/import/readParts.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import type { ProofFinding } from '#shared/reading/proofreading/finding.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { testId } from './ids.ts'

export const TITLE_2027 = '青禾中学工会2027年工作计划'

/** The proofreading findings on a text or Markdown, below a title. */
export const proofsOf = (text: string, title = TITLE_2027): ProofFinding[] =>
  readParts(documentOf(`${title}\n\n${text}`), testId, false).parts.flatMap(({ front, blocks, plan }) =>
    proofread({ plan, blocks, labels: blockLabels(front, blocks) }),
  )

/** Each finding as `kind wrong>right`, with all its places. */
export const faultsOf = (text: string, title?: string): string[] =>
  proofsOf(text, title).map(({ kind, places }) =>
    [
      kind,
      ...places.map(({ text, replacement }) => (replacement === undefined ? text : `${text}>${replacement}`)),
    ].join(' '),
  )
