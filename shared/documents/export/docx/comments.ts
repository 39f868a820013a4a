import {
  CommentRangeEnd,
  CommentRangeStart,
  CommentReference,
  type ICommentOptions,
  Paragraph,
  TextRun,
} from 'docx'
import type { RenderedDocument, TextBlock } from '#shared/reading/render/tree.ts'
import { addTo } from '#shared/text/merge/node.ts'
import { printable } from '../characters.ts'
import type { ExportThread, TextPosition } from '../comments.ts'
import { LABELS } from '../labels.ts'
import { printedParagraphs } from '../printedRanges.ts'
import { type RunInsertion, textRuns } from './runs.ts'

/** The library writes the resolved states only if some comment names a parent. It writes no link for this one. */
const NO_PARENT = -1

/** Word shows a comment's time as it is written, so that must be local time. The library only calls `toISOString`. */
const wallClock = (date: Date, clock: Intl.DateTimeFormat): Date =>
  ({ toISOString: () => `${clock.format(date).replace(' ', 'T')}Z` }) as Date

/** Word comments, and the range markers to insert in the body. A thread whose text is gone goes at the top. */
export function wordComments(
  { blocks, lang }: RenderedDocument,
  threads: readonly ExportThread[],
  timeZone?: string,
): { comments: ICommentOptions[]; markers: Map<TextBlock, RunInsertion[]> } {
  const labels = LABELS[lang]
  const clock = new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'medium', timeZone })
  const paragraphs = printedParagraphs(blocks)
  const byId = Map.groupBy(paragraphs, ({ id }) => id)
  const find = (position?: TextPosition): { block: TextBlock; offset: number } | undefined => {
    const found = position && byId.get(position.block)?.[position.paragraph]
    return position && found && { block: found.block, offset: position.offset }
  }
  const comments: ICommentOptions[] = []
  const markers = new Map<TextBlock, RunInsertion[]>()
  const [top] = paragraphs
  if (top === undefined) return { comments, markers }
  for (const thread of threads) {
    const start = find(thread.range?.from)
    const from = start ?? { block: top.block, offset: 0 }
    const to = (start && find(thread.range?.to)) ?? from
    const rootId = comments.length
    const quote =
      start === undefined && thread.quote !== ''
        ? `${labels.deletedText}${labels.colon}${thread.quote}\n`
        : ''
    for (const { author, date, text } of thread.comments) {
      const id = comments.length
      const lines = (id === rootId ? quote + text : text).split('\n')
      comments.push({
        id,
        parentId: id === rootId ? NO_PARENT : rootId,
        author: printable(author) || labels.unknownAuthor,
        date: wallClock(date, clock),
        resolved: thread.resolved,
        children: lines.map((line) => new Paragraph({ style: 'CommentText', children: textRuns(line) })),
      })
      addTo(markers, from.block, { offset: from.offset, children: [new CommentRangeStart(id)] })
      const reference = new TextRun({ children: [new CommentReference(id)] })
      addTo(markers, to.block, { offset: to.offset, children: [new CommentRangeEnd(id), reference] })
    }
  }
  return { comments, markers }
}
