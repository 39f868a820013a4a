/** The text as the projector shows it: one section at a time, with the open comments on their words. */
import type { ExportThread } from '#shared/documents/export/comments.ts'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { ANNEX_IDS } from '#shared/reading/render/annex.ts'
import type { RenderedBlock, RenderedRun, TextBlock } from '#shared/reading/render/tree.ts'
import { isBlankParagraph, runsText } from '#shared/reading/render/walk.ts'
import type { Thread } from '#shared/record/threads.ts'
import { drawnEdits } from '#shared/text/suggestion.ts'

export type OpenThread = { thread: Thread; range: ExportThread['range'] }
export type MeetingSection = { blocks: RenderedBlock[]; threads: Thread[] }

/** Splits at the highest headings below the title or, if there are none, at the months. The annex is a section too. */
export function splitSections(all: readonly RenderedBlock[]): RenderedBlock[][] {
  const blocks = all.filter((block) => !isBlankParagraph(block))
  const top = blocks.reduce(
    (least, block) => (block.type === 'heading' && block.level > 0 ? Math.min(least, block.level) : least),
    Infinity,
  )
  const starts = (block: RenderedBlock): boolean =>
    block.type === 'heading' ? block.level === top : block.type === 'monthHeading' && top === Infinity
  return splitRuns(blocks, (block) => !starts(block) && !('id' in block && block.id === ANNEX_IDS.label))
}

/** A stretch of one paragraph. `insert` replaces it; without that it is only highlighted. */
type Mark = { from: number; to: number; insert?: string }

function markRuns(runs: readonly RenderedRun[], marks: readonly Mark[]): RenderedRun[] {
  const edits = marks.filter(({ insert }) => insert !== undefined)
  const inserted = (at: number): RenderedRun[] =>
    edits.flatMap(({ to, insert }) =>
      to === at && insert ? [{ text: insert, highlight: true, underline: true }] : [],
    )
  const cuts = [...new Set(marks.flatMap(({ from, to }) => [from, to]))].toSorted((a, b) => a - b)
  const marked = inserted(0)
  let offset = 0
  for (const run of runs) {
    const [start, end] = [offset, offset + run.text.length]
    for (const next of [...cuts.filter((cut) => cut > start && cut < end), end]) {
      const covers = ({ from, to }: Mark): boolean => from < next && next <= to
      const text = run.text.slice(offset - start, next - start)
      marked.push(
        {
          ...run,
          text,
          ...(marks.some(covers) && { highlight: true }),
          ...(edits.some(covers) && { strike: true }),
        },
        ...inserted(next),
      )
      offset = next
    }
  }
  return marked
}

/** A suggestion is drawn as its edits, unless its words have changed or an older one overlaps it. */
function marksOf({ anchor, suggestion }: Thread, span: Mark, text: string, taken: readonly Mark[]): Mark[] {
  if (suggestion === undefined || text.slice(span.from, span.to) !== anchor?.quote) return [span]
  const drawn = drawnEdits(text, { ...span, insert: suggestion })
  const overlaps = taken.some(
    ({ from, to, insert }) => insert !== undefined && from <= drawn.to && drawn.from <= to,
  )
  return overlaps ? [span] : [span, ...drawn.edits]
}

/** A thread whose text is gone goes with the last section, so that it is still decided. */
export function meetingSectionsOf(
  blocks: readonly RenderedBlock[],
  open: readonly OpenThread[],
): MeetingSection[] {
  const placed = new Set<EventId>()
  const paragraphs = new Map<BlockId, number>()
  /** Threads that began in an earlier paragraph and have not ended. */
  const running = new Set<OpenThread>()

  function markText(block: TextBlock, id: BlockId, threads: Thread[]): TextBlock {
    const paragraph = paragraphs.get(id) ?? 0
    paragraphs.set(id, paragraph + 1)
    const offsetOf = (end: NonNullable<OpenThread['range']>['from'] | undefined): number | undefined =>
      end?.block === id && end.paragraph === paragraph ? end.offset : undefined
    const text = runsText(block.runs)
    const marks: Mark[] = []
    for (const one of open) {
      const [from, to] = [offsetOf(one.range?.from), offsetOf(one.range?.to)]
      if (from !== undefined) {
        placed.add(one.thread.id)
        threads.push(one.thread)
        running.add(one)
      }
      if (running.has(one))
        marks.push(...marksOf(one.thread, { from: from ?? 0, to: to ?? text.length }, text, marks))
      if (to !== undefined) running.delete(one)
    }
    return marks.length === 0 ? block : { ...block, runs: markRuns(block.runs, marks) }
  }

  /** Paragraphs in a list item or a cell go by the id of their `holder`. */
  function mark(block: RenderedBlock, holder: BlockId | null, threads: Thread[]): RenderedBlock {
    const inside = <Holder extends { id: BlockId | null; blocks: RenderedBlock[] }>(one: Holder): Holder => ({
      ...one,
      blocks: one.blocks.map((child) => mark(child, one.id, threads)),
    })
    if (block.type === 'list') return { ...block, items: block.items.map(inside) }
    if (block.type === 'table') return { ...block, rows: block.rows.map((row) => row.map(inside)) }
    if (!('runs' in block)) return block
    const id = holder ?? block.id
    return id === null ? block : markText(block, id, threads)
  }

  const sections = splitSections(blocks).map((own): MeetingSection => {
    const threads: Thread[] = []
    return { blocks: own.map((block) => mark(block, null, threads)), threads }
  })
  const last = sections.pop() ?? { blocks: [], threads: [] }
  const unplaced = open.flatMap(({ thread }) => (placed.has(thread.id) ? [] : [thread]))
  return [...sections, { ...last, threads: [...last.threads, ...unplaced] }]
}
