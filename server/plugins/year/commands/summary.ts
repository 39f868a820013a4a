import { writeMarkdown } from '#shared/documents/export/markdown.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { MAX_ANSWER_LENGTH, MAX_HIGHLIGHTS, SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { draftSummaryDoc } from '../progress/summary.ts'
import { localDate } from '../../../lib/localDate.ts'
import { command, withPlan, cliError } from '../../../cli/command.ts'

const LINES = { type: 'string', multiple: true } as const
const OPTIONS = {
  'half-year': { type: 'boolean' },
  photos: { type: 'boolean' },
  highlight: LINES,
  honour: LINES,
  shortcoming: LINES,
  priority: LINES,
} as const

/** `summary PLAN`: prints a fresh draft as Markdown, and stores nothing. A flag replaces the outline's stored answer. */
export const summaryCommand = command(OPTIONS, ({ config, values, positionals }) => {
  const { highlight, honour, shortcoming, priority, photos } = values
  const answers = SummaryAnswers.safeParse({
    ...(highlight && { highlights: highlight }),
    ...(honour && { honours: honour.join('\n') }),
    ...(shortcoming && { shortcomings: shortcoming.join('\n') }),
    ...(priority && { priorities: priority.join('\n') }),
    ...(photos && { photos }),
  }).data
  if (answers === undefined)
    throw cliError(
      `亮点最多 ${MAX_HIGHLIGHTS} 条，每项回答最多 ${MAX_ANSWER_LENGTH} 字。`,
      `Give at most ${MAX_HIGHLIGHTS} highlights, and ${MAX_ANSWER_LENGTH} characters an answer.`,
      2,
    )
  return withPlan(config, positionals, async (store, { id }) => {
    const doc = await draftSummaryDoc(
      store,
      id,
      values['half-year'] ? 'half-year' : 'year-end',
      localDate(new Date()),
      answers,
    )
    if (doc === null)
      throw cliError('只有已通过的计划才能起草总结。', 'Only an adopted plan can be summarised.')
    const document = renderDocument(doc)
    const files = await store.files.findAll(frontOf(doc).summary?.plan ?? id, imageFiles(document.blocks))
    console.log(writeMarkdown(document, files).text.trimEnd())
    return 0
  })
})
